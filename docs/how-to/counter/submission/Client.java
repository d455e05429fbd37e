import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.net.Socket;

public class Client {
    private final BufferedReader in;
    private final PrintWriter out;

    /** Takes a socket that is connected to a server. */
    public Client(Socket socket) throws IOException {
        in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
        out = new PrintWriter(socket.getOutputStream(), true);
    }

    /** Sends a word, and returns how often the server has seen it. */
    public int count(String word) throws IOException {
        out.println(word);
        return Integer.parseInt(in.readLine());
    }
}
