package dev.assay.labs.mapreduce.testbed;

import dev.assay.exam.Returned;
import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.SharedFiles;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** The shared files, in memory. Some are frozen: once they exist, changing them breaks a rule. */
final class SimulatedFiles implements SharedFiles {
    /** Longer than any round trip: the files always answer. */
    private static final long TIMEOUT_MILLIS = 60_000;

    private final World world;
    private final RunLimits limits;
    private final Service service = new Service("files").reliable();
    private final Map<String, List<Pair>> contents = new HashMap<>();
    private final Set<String> frozen = new HashSet<>();

    /** A worker may catch this to find out whether a file exists; one that does not is told what has happened. */
    static final class MissingFile extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        final String file;

        MissingFile(String file) {
            super("there is no file " + file);
            this.file = file;
        }
    }

    SimulatedFiles(World world, RunLimits limits) {
        this.world = world;
        this.limits = limits;
    }

    @Override
    public List<Pair> read(String file) {
        return call("read " + named(file), () -> List.copyOf(existing(file)));
    }

    @Override
    public void append(String file, List<Pair> pairs) {
        List<Pair> added = Returned.list("The list of pairs to append", Pair.class, pairs);
        if (added.size() > MOST_PAIRS) {
            throw new IllegalArgumentException(
                    "one append takes at most " + MOST_PAIRS + " pairs, not " + added.size());
        }
        call("append " + named(file) + " +" + added.size(), () -> {
            boolean existed = exists(file);
            if (existed && frozen.contains(file) && !added.isEmpty()) {
                throw limits.broken("files",
                        "A worker appended to an input, a reported file or an existing output. These must never "
                                + "change.",
                        "A worker called append on " + file + ", but inputs, reported files and existing outputs "
                                + "must never change.", file);
            }
            List<Pair> content = contents.computeIfAbsent(file, _ -> new ArrayList<>());
            Integer before = existed ? content.size() : null;
            content.addAll(added);
            world.writes("pairs", file, before, content.size());
            return null;
        });
    }

    @Override
    public boolean rename(String file, String name) {
        return call("rename " + named(file) + " to " + named(name), () -> {
            List<Pair> content = existing(file);
            if (exists(name)) {
                Situation.OUTPUT_EXISTS.reachedIf(frozen.contains(name));
                return false;
            }
            if (frozen.contains(file)) {
                throw limits.broken("files",
                        "A worker renamed an input, a reported file or an existing output. These must keep their "
                                + "names.",
                        "A worker called rename on " + file + ", but inputs, reported files and outputs must keep "
                                + "their names.", file);
            }
            contents.put(name, contents.remove(file));
            world.writes("pairs", file, content.size(), null);
            world.writes("pairs", name, null, content.size());
            return true;
        });
    }

    /** Puts a file there, without a call. */
    void create(String file, List<Pair> pairs) {
        contents.put(file, new ArrayList<>(pairs));
    }

    /** From now on files with these names do not change once they exist. */
    void freeze(List<String> files) {
        frozen.addAll(files);
    }

    boolean exists(String file) {
        world.reads("pairs", file);
        return contents.containsKey(file);
    }

    /** The pairs of a file, without a call. */
    List<Pair> existing(String file) {
        if (!exists(file)) {
            throw new MissingFile(file);
        }
        return contents.get(file);
    }

    private <R> R call(String operation, Supplier<R> effect) {
        limits.countCall();
        return world.call(service, operation, TIMEOUT_MILLIS, effect);
    }

    private static String named(String file) {
        return Objects.requireNonNull(file, "the name of a file is null");
    }
}
