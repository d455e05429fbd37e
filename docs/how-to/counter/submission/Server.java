import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

public class Server {
    private final Map<String, Integer> counts = new ConcurrentHashMap<>();

    /** Serves the clients of a listener until it is closed. */
    public void serve(ServerSocket listener) throws IOException {
        while (true) {
            answer(listener.accept());
        }
    }

    private void answer(Socket client) {
        try (client) {
            BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream()));
            PrintWriter out = new PrintWriter(client.getOutputStream(), true);
            for (String word = in.readLine(); word != null; word = in.readLine()) {
                out.println(counts.merge(word, 1, Integer::sum));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
