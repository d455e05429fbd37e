import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.DatagramPacket;
import java.net.SocketAddress;

/** The contents of one datagram, which are sent as text such as "DATA 0 Reliable". */
public record Packet(Kind kind, int number, String text) {
    public static final int MAX_TEXT = 8;
    private static final int MAX_BYTES = 64;

    public enum Kind { DATA, END, ACK }

    public static Packet ack(int number) {
        return new Packet(Kind.ACK, number, "");
    }

    /** An empty datagram that is large enough to receive any packet. */
    public static DatagramPacket buffer() {
        return new DatagramPacket(new byte[MAX_BYTES], MAX_BYTES);
    }

    public static Packet in(DatagramPacket datagram) {
        String[] fields = new String(datagram.getData(), 0, datagram.getLength(), UTF_8).split(" ", 3);
        return new Packet(Kind.valueOf(fields[0]), Integer.parseInt(fields[1]), fields.length > 2 ? fields[2] : "");
    }

    public DatagramPacket to(SocketAddress address) {
        byte[] bytes = (kind + " " + number + (text.isEmpty() ? "" : " " + text)).getBytes(UTF_8);
        return new DatagramPacket(bytes, bytes.length, address);
    }
}
