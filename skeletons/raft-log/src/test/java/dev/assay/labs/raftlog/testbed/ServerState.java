package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import java.util.Comparator;
import java.util.List;
import java.util.StringJoiner;

/**
 * What a recording shows of a server: what it says of itself, and the log on its disk.
 *
 * @param role its role
 * @param term its term
 * @param log the terms of its entries, in order, and how many of them it takes for committed
 */
public record ServerState(Role role, long term, Terms log) {
    static ServerState of(RaftStatus status, Disk disk, List<Disk> all) {
        return new ServerState(status.role(), status.term(), new Terms(disk, status.commitIndex(), all));
    }

    /**
     * The terms of a log's entries, put into words only if somebody records: {@code 1 1 | 3} has three entries, of
     * which two are committed; without a bar all are. {@code ..20 4} has one behind a snapshot of entry 20. The same
     * terms in a row are counted when there are many: {@code 1x50}. {@code 1!} is an entry that differs: the most
     * up-to-date log of the cluster (Raft paper, section 5.4.1) has another term at its index.
     *
     * @param disk where the log is
     * @param commitIndex how much of it is committed
     * @param all the disks of the cluster, with which it is compared
     */
    public record Terms(Disk disk, long commitIndex, List<Disk> all) {
        private static final int MANY = 4;
        private static final Comparator<Disk> UP_TO_DATE = Comparator
                .comparingLong((Disk one) -> one.termAt(one.lastLogIndex()))
                .thenComparingLong(Disk::lastLogIndex);

        /** A log that is compared with no other. */
        public Terms(Disk disk, long commitIndex) {
            this(disk, commitIndex, List.of());
        }

        @Override
        public String toString() {
            Disk newest = all.stream().max(UP_TO_DATE).orElse(disk);
            StringJoiner words = new StringJoiner(" ");
            if (disk.snapshot().index() > 0) {
                words.add(".." + disk.snapshot().index());
            }
            long first = disk.firstLogIndex();
            if (commitIndex < first && first <= disk.lastLogIndex()) {
                words.add("|");
            }
            while (first <= disk.lastLogIndex()) {
                long end = first;
                while (end < disk.lastLogIndex()
                        && end != commitIndex
                        && disk.termAt(end + 1) == disk.termAt(first)
                        && differs(end + 1, newest) == differs(first, newest)) {
                    end++;
                }
                String term = Long.toString(disk.termAt(first));
                long count = end - first + 1;
                String mark = differs(first, newest) ? "!" : "";
                words.add(count > MANY ? term + "x" + count + mark : (term + mark + " ").repeat((int) count).strip());
                if (end == commitIndex && end < disk.lastLogIndex()) {
                    words.add("|");
                }
                first = end + 1;
            }
            return words.length() == 0 ? "empty" : words.toString();
        }

        private boolean differs(long index, Disk other) {
            return index >= other.snapshot().index()
                    && index <= other.lastLogIndex()
                    && other.termAt(index) != disk.termAt(index);
        }
    }
}
