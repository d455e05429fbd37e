import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CounterTest {
    private static final int PORT = 4040;

    private ServerSocket listener;

    @BeforeEach
    void startServer() throws IOException {
        listener = new ServerSocket(PORT);
        new Thread(new FutureTask<Void>(() -> {
            new Server().serve(listener);
            return null;
        })).start();
    }

    @AfterEach
    void stopServer() throws IOException {
        listener.close();
    }

    @Test
    void countsEachWord() throws IOException {
        try (Socket socket = connect()) {
            Client client = new Client(socket);
            assertEquals(1, client.count("tea"));
            assertEquals(1, client.count("milk"));
            assertEquals(2, client.count("tea"));
        }
    }

    @Test
    void servesTwoClients() throws IOException {
        try (Socket first = connect(); Socket second = connect()) {
            assertEquals(1, new Client(first).count("tea"));
            assertEquals(2, new Client(second).count("tea"));
        }
    }

    private static Socket connect() throws IOException {
        Socket socket = new Socket("localhost", PORT);
        socket.setSoTimeout(3_000);
        return socket;
    }
}
