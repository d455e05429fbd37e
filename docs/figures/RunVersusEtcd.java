import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The client of docs/figures/etcd. Each client has a connection to the leader and a key of its own, and repeats a
 * linearizable read followed by a conditional write. Both systems are called in their native protocols (RESP and gRPC)
 * by equally thin blocking clients, so that the client's cost favours neither.
 *
 * <p>Arguments: the port of Assay's leader, the port of etcd's leader, seconds for each measurement, rounds.
 */
final class RunVersusEtcd {
    private static final String VALUE = "v".repeat(64);
    private static final AtomicInteger KEYS = new AtomicInteger();

    private interface Client extends AutoCloseable {
        long readVersion(String key) throws IOException;

        boolean writeIf(String key, long version) throws IOException;

        @Override
        void close() throws IOException;
    }

    private record Result(double perSecond, double medianMillis) {}

    public static void main(String[] arguments) throws Exception {
        Callable<Client> assay = () -> new RespClient(connect(arguments[0]));
        Callable<Client> etcd = () -> new GrpcClient(connect(arguments[1]));
        int seconds = Integer.parseInt(arguments[2]);
        measure(assay, 16, seconds); // warms up the JVMs
        measure(etcd, 16, 1);
        for (int clients : List.of(1, 16)) {
            List<Double> ratios = new ArrayList<>();
            for (int round = 0; round < Integer.parseInt(arguments[3]); round++) {
                Result ours = measure(assay, clients, seconds);
                Result theirs = measure(etcd, clients, seconds);
                ratios.add(ours.perSecond() / theirs.perSecond());
                System.out.printf(
                        "%2d clients: Assay %6.0f ops/s, median %.2f ms; etcd %6.0f ops/s, median %.2f ms%n",
                        clients, ours.perSecond(), ours.medianMillis(), theirs.perSecond(), theirs.medianMillis());
            }
            ratios.sort(null);
            System.out.printf(
                    "%2d clients: median throughput ratio %.2f (%.2f to %.2f)%n",
                    clients, ratios.get(ratios.size() / 2), ratios.getFirst(), ratios.getLast());
        }
    }

    private static Socket connect(String port) throws IOException {
        Socket socket = new Socket("127.0.0.1", Integer.parseInt(port));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(30_000);
        return socket;
    }

    /** Reads and successful writes each count as one operation. */
    private static Result measure(Callable<Client> system, int clients, int seconds) throws Exception {
        long start = System.nanoTime();
        List<Callable<List<Long>>> tasks = new ArrayList<>();
        for (int i = 0; i < clients; i++) {
            tasks.add(() -> work(system, start + seconds * 1_000_000_000L));
        }
        List<Long> latencies = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            for (Future<List<Long>> done : threads.invokeAll(tasks)) {
                latencies.addAll(done.get());
            }
        }
        double elapsedSeconds = (System.nanoTime() - start) / 1e9;
        latencies.sort(null);
        return new Result(latencies.size() / elapsedSeconds, latencies.get(latencies.size() / 2) / 1e6);
    }

    private static List<Long> work(Callable<Client> system, long endNanos) throws Exception {
        String key = "key-" + KEYS.incrementAndGet();
        List<Long> latencies = new ArrayList<>();
        try (Client client = system.call()) {
            long writes = 0;
            do {
                long began = System.nanoTime();
                long version = client.readVersion(key);
                long read = System.nanoTime();
                if (version < writes) {
                    throw new IllegalStateException(key + " has version " + version + " after " + writes + " writes");
                }
                latencies.add(read - began);
                if (client.writeIf(key, version)) {
                    latencies.add(System.nanoTime() - read);
                    writes++;
                }
            } while (System.nanoTime() < endNanos);
        }
        return latencies;
    }

    private static final class RespClient implements Client {
        private final Socket socket;
        private final BufferedInputStream in;

        RespClient(Socket socket) throws IOException {
            this.socket = socket;
            this.in = new BufferedInputStream(socket.getInputStream());
        }

        @Override
        public long readVersion(String key) throws IOException {
            ask("VGET " + key);
            long version = Long.parseLong(line().substring(1));
            line(); // the value's length
            line(); // the value
            return version;
        }

        @Override
        public boolean writeIf(String key, long version) throws IOException {
            return ask("VSET " + key + " " + VALUE + " " + version).equals("+DONE");
        }

        private String ask(String command) throws IOException {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.US_ASCII));
            String reply = line();
            if (reply.startsWith("-")) {
                throw new IOException(reply);
            }
            return reply;
        }

        private String line() throws IOException {
            StringBuilder line = new StringBuilder();
            for (int next = in.read(); next != '\n'; next = in.read()) {
                if (next < 0) {
                    throw new IOException("the server has closed the connection");
                }
                line.append((char) next);
            }
            return line.toString().strip();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    /** As much of HTTP/2 (RFC 9113) and of Protocol Buffers as one unary call at a time needs. */
    private static final class GrpcClient implements Client {
        private static final int DATA = 0;
        private static final int HEADERS = 1;
        private static final int RST_STREAM = 3;
        private static final int SETTINGS = 4;
        private static final int PING = 6;
        private static final int GOAWAY = 7;
        private static final int WINDOW_UPDATE = 8;
        private static final int END_STREAM = 1;
        private static final int ACK = 1;
        private static final int END_HEADERS = 4;

        private final Socket socket;
        private final DataInputStream in;
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        private int stream = -1;

        GrpcClient(Socket socket) throws IOException {
            this.socket = socket;
            this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            out.writeBytes(ascii("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
            frame(SETTINGS, 0, 0, new byte[0]);
            frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(4).putInt(2_000_000_000).array());
        }

        /** RangeRequest.key is field 1. The version is field 4 of RangeResponse.kvs, which is field 2. */
        @Override
        public long readVersion(String key) throws IOException {
            Object found = field(call("Range", bytes(1, ascii(key))), 2);
            return found == null ? 0 : (Long) field((ByteBuffer) found, 4);
        }

        /** A TxnRequest that compares the key's version and puts on success. TxnResponse.succeeded is field 2. */
        @Override
        public boolean writeIf(String key, long version) throws IOException {
            byte[] compare = join(bytes(3, ascii(key)), varint(4 << 3), varint(version));
            byte[] put = bytes(2, join(bytes(1, ascii(key)), bytes(2, ascii(VALUE))));
            return field(call("Txn", join(bytes(1, compare), bytes(2, put))), 2) != null;
        }

        private ByteBuffer call(String method, byte[] request) throws IOException {
            stream += 2;
            // HPACK: the static entries ":method POST" and ":scheme http", then literals with the indexed names.
            byte[] headers = join(
                    new byte[] {(byte) 0x83, (byte) 0x86, 4},
                    sized(ascii("/etcdserverpb.KV/" + method)),
                    new byte[] {1},
                    sized(ascii("etcd")),
                    new byte[] {15, 16},
                    sized(ascii("application/grpc")));
            frame(HEADERS, END_HEADERS, stream, headers);
            frame(DATA, END_STREAM, stream, join(ByteBuffer.allocate(5).putInt(1, request.length).array(), request));
            out.writeTo(socket.getOutputStream());
            out.reset();
            ByteBuffer response = null;
            while (true) {
                int lengthAndType = in.readInt();
                int type = lengthAndType & 0xff;
                int flags = in.readByte();
                in.readInt(); // the stream
                byte[] payload = in.readNBytes(lengthAndType >>> 8);
                if (type == DATA) {
                    response = ByteBuffer.wrap(payload).position(5);
                } else if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
                    frame(type, ACK, 0, type == PING ? payload : new byte[0]);
                } else if (type == RST_STREAM || type == GOAWAY || (type == HEADERS && (flags & END_STREAM) != 0)) {
                    if (response == null) {
                        throw new IOException("etcd has refused a call of " + method);
                    }
                    return response;
                }
            }
        }

        private void frame(int type, int flags, int id, byte[] payload) {
            out.writeBytes(ByteBuffer.allocate(9).putInt(payload.length << 8 | type).put((byte) flags).putInt(id).array());
            out.writeBytes(payload);
        }

        /** A field of a message, as a Long or a ByteBuffer; null if it is absent. */
        private static Object field(ByteBuffer message, int number) {
            while (message.hasRemaining()) {
                long tag = readVarint(message);
                long valueOrLength = readVarint(message);
                Object value = valueOrLength;
                if ((tag & 7) == 2) {
                    value = message.slice(message.position(), (int) valueOrLength);
                    message.position(message.position() + (int) valueOrLength);
                }
                if (tag >> 3 == number) {
                    return value;
                }
            }
            return null;
        }

        private static long readVarint(ByteBuffer bytes) {
            byte next = bytes.get();
            return next >= 0 ? next : (next & 0x7f) | readVarint(bytes) << 7;
        }

        private static byte[] varint(long value) {
            return value < 0x80 ? new byte[] {(byte) value} : join(new byte[] {(byte) (value | 0x80)}, varint(value >> 7));
        }

        private static byte[] sized(byte[] bytes) {
            return join(varint(bytes.length), bytes);
        }

        private static byte[] bytes(int number, byte[] value) {
            return join(varint(number << 3 | 2), sized(value));
        }

        private static byte[] ascii(String text) {
            return text.getBytes(StandardCharsets.US_ASCII);
        }

        private static byte[] join(byte[]... parts) {
            ByteArrayOutputStream joined = new ByteArrayOutputStream();
            for (byte[] part : parts) {
                joined.writeBytes(part);
            }
            return joined.toByteArray();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
