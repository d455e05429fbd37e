package dev.assay.labs.primarybackup.testbed;

import dev.assay.kit.StateMachine;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.simulator.Machine;
import dev.assay.simulator.NodeContext;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** A server's context, with an application whose changes appear in traces. */
final class SimulatedServerContext extends NodeContext<Record> implements ServerContext {
    private final Application application = new Application();
    private final Runnable onSnapshot;

    SimulatedServerContext(Machine<Record> machine, Runnable onSnapshot) {
        super(machine);
        this.onSnapshot = onSnapshot;
    }

    @Override
    public StateMachine<Operation, String> application() {
        life().require();
        return application;
    }

    private final class Application implements StateMachine<Operation, String> {
        private Map<String, String> values = new TreeMap<>();

        @Override
        public String apply(Operation operation) {
            if (operation == null) {
                throw misuse("passed null to its application; an operation is never null.");
            }
            life().require();
            if (operation instanceof Operation.Append(String key, String text)) {
                effect(new TraceEntry.Appended(key, text), () -> values.merge(key, text, String::concat));
            }
            return values.getOrDefault(operation.key(), "");
        }

        @Override
        public Record snapshot() {
            life().require();
            onSnapshot.run();
            return new StoreSnapshot(Collections.unmodifiableMap(new TreeMap<>(values)));
        }

        @Override
        public void restore(Record snapshot) {
            if (!(snapshot instanceof StoreSnapshot store)) {
                throw misuse("passed restore() something that snapshot() did not return.");
            }
            effect(new TraceEntry.Restored(store.values()), () -> values = new TreeMap<>(store.values()));
        }
    }
}
