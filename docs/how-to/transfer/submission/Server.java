import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

public class Server {
    private final Map<SocketAddress, Transfer> transfers = new HashMap<>();
    private final Consumer<String> inbox;

    private static class Transfer {
        int expected;
        String text = "";
    }

    public Server(Consumer<String> inbox) {
        this.inbox = inbox;
    }

    /** Serves all clients until the socket is closed, which throws an exception. */
    public void serve(DatagramSocket socket) throws IOException {
        while (true) {
            DatagramPacket datagram = Packet.buffer();
            socket.receive(datagram);
            answer(socket, datagram.getSocketAddress(), Packet.in(datagram));
        }
    }

    private void answer(DatagramSocket socket, SocketAddress client, Packet piece) throws IOException {
        Transfer transfer = transfers.computeIfAbsent(client, key -> new Transfer());
        if (piece.number() == transfer.expected) {
            append(transfer, piece);
            socket.send(Packet.ack(piece.number()).to(client));
        }
    }

    private void append(Transfer transfer, Packet piece) {
        transfer.expected = piece.number() + 1;
        transfer.text += piece.text();
        if (piece.kind() == Packet.Kind.END) {
            inbox.accept(transfer.text);
            transfer.text = "";
        }
    }
}
