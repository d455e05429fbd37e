import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransferTest {
    private final InetSocketAddress address = new InetSocketAddress("localhost", 4040);
    private final List<String> inbox = new CopyOnWriteArrayList<>();
    private DatagramSocket serverSocket;

    @BeforeEach
    void bind() throws IOException {
        serverSocket = new DatagramSocket(address);
    }

    @AfterEach
    void close() {
        serverSocket.close();
    }

    @Test
    void sendsAShortMessage() throws IOException {
        startServer();
        send("Hello");
        assertEquals(List.of("Hello"), inbox);
    }

    @Test
    void sendsSeveralLongMessages() throws IOException {
        startServer();
        send("Datagrams may be lost,", "", "or arrive twice.");
        assertEquals(List.of("Datagrams may be lost,", "", "or arrive twice."), inbox);
    }

    @Test
    void servesTwoClients() throws Exception {
        startServer();
        FutureTask<Void> other = new FutureTask<>(() -> {
            send("Bob writes this.");
            return null;
        });
        new Thread(other, "bob").start();
        send("Alice writes that.");
        other.get();
        assertEquals(List.of("Alice writes that.", "Bob writes this."), inbox.stream().sorted().toList());
    }

    @Test
    void givesUpOnASilentServer() throws IOException {
        assertThrows(IOException.class, () -> send("Is anyone there?"));
        DatagramPacket first = Packet.buffer();
        serverSocket.setSoTimeout(1_000);
        serverSocket.receive(first);
        assertEquals(new Packet(Packet.Kind.DATA, 0, "Is anyon"), Packet.in(first));
    }

    private void startServer() {
        Server server = new Server(inbox::add);
        new Thread(() -> {
            try {
                server.serve(serverSocket);
            } catch (IOException closed) {
                // The test has ended.
            }
        }, "server").start();
    }

    private void send(String... messages) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            Client client = new Client(socket, address);
            for (String message : messages) {
                client.send(message);
            }
        }
    }
}
