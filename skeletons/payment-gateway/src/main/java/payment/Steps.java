package payment;

import dev.assay.kit.port.PortException;
import dev.assay.kit.port.TxAborted;
import java.util.List;
import java.util.function.Consumer;

/** Runs steps so that one failure does not prevent the others. Complete as it is. */
final class Steps {
    private Steps() {}

    /** Runs every step, and then throws the first failure, if there was one. */
    static <T> void each(List<T> pieces, Consumer<T> work) {
        RuntimeException failure = null;
        for (T piece : pieces) {
            try {
                work.accept(piece);
            } catch (PortException | TxAborted failed) {
                failure = failure == null ? failed : failure;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }
}
