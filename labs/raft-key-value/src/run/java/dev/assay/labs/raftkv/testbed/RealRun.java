package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftkv.GroupMember;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.ServerReply;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.runner.Deployment;
import dev.assay.runner.Environment;
import dev.assay.runner.Host;
import dev.assay.runner.Workload;
import dev.assay.runner.node.Peers;
import dev.assay.runner.resp.KeyValueWorkload;
import dev.assay.runner.resp.RespServer;
import java.io.IOException;
import java.util.List;

/** Three servers. Each runs Raft, a replica and a store, and a clerk for every Redis client that connects to it. */
public final class RealRun implements Deployment<RaftKeyValueSolution> {
    private static final List<Integer> SERVERS = List.of(0, 1, 2);

    @Override
    public List<String> processes() {
        return SERVERS.stream().map(id -> "S" + id).toList();
    }

    @Override
    public void start(RaftKeyValueSolution solution, Host host) throws IOException {
        RaftSolution raft = host.earlier(RaftSolution.class).orElse(RaftServer::new);
        RealServer server = new RealServer(host, raft.server(), solution.replica(), solution.keyValues());
        server.start();
        List<GroupMember> group =
                SERVERS.stream().map(id -> member(server.peers(), id)).toList();
        RespServer.start(host, () -> solution.clerk(group, host.time()));
    }

    private static GroupMember member(Peers peers, int id) {
        return command -> {
            ServerReply<?> reply = (ServerReply<?>) peers.call(id, command);
            return new ServerReply<>(reply.status(), (KeyAnswer) reply.answer());
        };
    }

    @Override
    public List<String> examples(Environment environment) {
        return RespServer.examples(environment, 0);
    }

    @Override
    public Workload workload(Environment environment) {
        return new KeyValueWorkload(environment, SERVERS);
    }
}
