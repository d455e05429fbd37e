package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.runner.Deployment;
import dev.assay.runner.Environment;
import dev.assay.runner.Host;
import dev.assay.runner.Workload;
import dev.assay.runner.node.Journal;
import dev.assay.runner.node.NodeHost;
import dev.assay.runner.node.Peers;
import dev.assay.runner.resp.KeyValueWorkload;
import dev.assay.runner.resp.RespServer;
import java.io.IOException;
import java.util.List;

/**
 * The store in one process, and clerks for Redis clients in both. The student's server never crashes in the tests, so it
 * saves nothing. Here its successful writes go to a journal, and are repeated after a restart.
 */
public final class RealRun implements Deployment<KeyValueSolution> {
    private static final int GATEWAY = 0;
    private static final int SERVER = 1;

    private record Get(String key) {}

    private record Put(String key, String value, long version) {}

    @Override
    public List<String> processes() {
        return List.of("gateway", "server");
    }

    @Override
    public void start(KeyValueSolution solution, Host host) throws IOException {
        Peers peers;
        if (host.self() == SERVER) {
            ServerNode node = new ServerNode(host, solution.server());
            node.run(node.journal);
            peers = node.peers();
            host.setRole("stores the data", true);
        } else {
            peers = new Peers(host);
            peers.listen();
            host.setRole("runs clerks only", false);
        }
        RespServer.start(host, () -> solution.clerk(new RemoteServer(peers), host.time()));
    }

    @Override
    public List<String> examples(Environment environment) {
        return RespServer.examples(environment, GATEWAY);
    }

    @Override
    public Workload workload(Environment environment) {
        return new KeyValueWorkload(environment, List.of(GATEWAY));
    }

    private record RemoteServer(Peers peers) implements KeyValueServer {
        @Override
        public Versioned<String> get(String key) {
            Versioned<?> found = (Versioned<?>) peers.call(SERVER, new Get(key));
            return found == null ? null : new Versioned<>(found.version(), (String) found.value());
        }

        @Override
        public boolean put(String key, String value, long version) {
            return (Boolean) peers.call(SERVER, new Put(key, value, version));
        }
    }

    private static final class ServerNode extends NodeHost<Void> {
        private final KeyValueServer server;
        private final Journal journal;

        ServerNode(Host host, KeyValueServer server) throws IOException {
            super(host, Void.class);
            this.server = server;
            this.journal = new Journal(host.dataFolder().resolve("journal"), host.codec(), this::execute, host::notice);
        }

        private Object execute(Object request) {
            return request instanceof Put put
                    ? server.put(put.key(), put.value(), put.version())
                    : server.get(((Get) request).key());
        }

        @Override
        protected void onRequest(int from, long id, Object request) {
            Object response = execute(request);
            if (response instanceof Boolean isWritten && isWritten) {
                journal.append((Put) request);
            }
            // A read waits too, because it may have seen a write that is not durable yet.
            afterSync(() -> peers().respond(from, id, response));
        }
    }
}
