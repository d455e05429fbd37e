package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The differences between a group's answer and the specified one that graded tests tolerate. */
public final class GroupAnswers {
    private GroupAnswers() {}

    /**
     * Whether the answer is the expected one, or differs in a way that misleads no controller.
     *
     * @param isUnchanged checks that an operation that should have been refused has left its shard as it was
     */
    public static boolean isAccepted(
            GroupOperation operation, GroupAnswer expected, GroupAnswer answer, BooleanSupplier isUnchanged) {
        if (expected.equals(answer)) {
            return true;
        }
        if (expected instanceof Frozen wanted && answer instanceof Frozen given) {
            // Entries for unwritten keys cost only memory, which has its own test.
            Map<String, Versioned<String>> written = new TreeMap<>(given.data());
            written.values().removeIf(new Versioned<>(0, "")::equals);
            return written.equals(wanted.data()) && !Conventions.areEnforced();
        }
        boolean isHarmless = switch (operation) {
            case Install _, Delete _ -> answer instanceof Applied || answer instanceof NotHere;
            case Freeze _ -> answer instanceof NotHere;
            case Get _, Put _ -> false;
        };
        return expected instanceof Refused && isHarmless && !Conventions.areEnforced() && isUnchanged.getAsBoolean();
    }
}
