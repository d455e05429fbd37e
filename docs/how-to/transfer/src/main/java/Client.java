import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketAddress;
import java.net.SocketTimeoutException;

public class Client {
    private static final int TIMEOUT_MILLIS = 100;
    private static final int MAX_TRIES = 5;

    private final DatagramSocket socket;
    private final SocketAddress server;
    private int next;

    /** Takes a socket that nothing else uses. */
    public Client(DatagramSocket socket, SocketAddress server) throws IOException {
        this.socket = socket;
        this.server = server;
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }

    /** Returns once the server has the whole message, which may be empty. */
    public void send(String message) throws IOException {
        String rest = message;
        while (rest.length() > Packet.MAX_TEXT) {
            deliver(new Packet(Packet.Kind.DATA, next++, rest.substring(0, Packet.MAX_TEXT)));
            rest = rest.substring(Packet.MAX_TEXT);
        }
        deliver(new Packet(Packet.Kind.END, next++, rest));
    }

    private void deliver(Packet piece) throws IOException {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            socket.send(piece.to(server));
            if (isAcknowledged(piece)) {
                return;
            }
        }
        throw new IOException("The server has not acknowledged piece " + piece.number());
    }

    private boolean isAcknowledged(Packet piece) throws IOException {
        try {
            while (true) {
                DatagramPacket answer = Packet.buffer();
                socket.receive(answer);
                if (Packet.in(answer).number() == piece.number()) {
                    return true;
                }
            }
        } catch (SocketTimeoutException e) {
            return false;
        }
    }
}
