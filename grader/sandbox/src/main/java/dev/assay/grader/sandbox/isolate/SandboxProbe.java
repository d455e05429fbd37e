package dev.assay.grader.sandbox.isolate;

import dev.assay.grader.input.io.JarLocation;
import dev.assay.grader.sandbox.isolate.SandboxStatus.State;
import dev.assay.grader.sandbox.isolate.SandboxStatus.Wall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the layers under which a child still comes up, as many as possible, and what a canary can do under them. One
 * start is enough where all is well; where it is not, it tries without the layer that is to blame.
 */
final class SandboxProbe {
    /** Whom to suspect first when Java does not come up and nobody says why. */
    private static final List<SandboxLayer> SUSPECTS = List.of(
            SandboxLayer.NAMESPACES, SandboxLayer.USER, SandboxLayer.CAPABILITIES, SandboxLayer.CALLS, SandboxLayer.PROGRAMS, SandboxLayer.LIMITS, SandboxLayer.FILES);

    private final SandboxPlatform ground;
    private final List<Path> readable;
    private final Set<SandboxLayer> standing = EnumSet.noneOf(SandboxLayer.class);
    private final Map<SandboxLayer, Wall> missing = new EnumMap<>(SandboxLayer.class);

    SandboxProbe(SandboxPlatform ground, List<Path> readable, Set<SandboxLayer> wanted) throws IOException {
        this.ground = ground;
        this.readable = new ArrayList<>(readable);
        this.readable.add(JarLocation.of(SandboxProbeMain.class));
        missing.putAll(ground.ruledOut(this.readable));
        for (SandboxLayer layer : SandboxLayer.values()) {
            if (!wanted.contains(layer)) {
                missing.put(layer, new Wall(layer, State.OFF, "switched off"));
            }
        }
        standing.addAll(EnumSet.allOf(SandboxLayer.class));
        standing.removeAll(missing.keySet());
    }

    Sandbox find() throws IOException {
        List<ForbiddenOperation> fired = List.of();
        if (ground instanceof NoSandbox) {
            // There is nothing to try, and much of what a canary does is peculiar to Unix.
            return new Sandbox(ground, missing, walls(), fired);
        }
        List<SandboxLayer> suspected = new ArrayList<>();
        while (true) {
            try {
                fired = release(standing);
                break;
            } catch (IOException e) {
                if (e instanceof ConfinedStart.Refused refused && refused.layer().filter(standing::contains).isPresent()) {
                    drop(refused.layer().get(), e.getCause().getMessage());
                    continue;
                }
                SandboxLayer suspect = SUSPECTS.stream().filter(standing::contains).findFirst().orElse(null);
                if (suspect == null) {
                    throw e;
                }
                suspected.add(suspect);
                drop(suspect, "Java does not start with this layer: " + e.getMessage());
            }
        }
        // The last one was to blame, the ones before it perhaps not.
        for (SandboxLayer suspect : suspected.subList(0, Math.max(0, suspected.size() - 1))) {
            Set<SandboxLayer> more = EnumSet.of(suspect);
            more.addAll(standing);
            try {
                fired = release(more);
                standing.add(suspect);
                missing.remove(suspect);
            } catch (IOException guilty) {
                // It stays away, for the reason that is written down.
            }
        }
        return new Sandbox(ground, missing, walls(), fired);
    }

    private void drop(SandboxLayer layer, String reason) {
        standing.remove(layer);
        missing.put(layer, new Wall(layer, State.OFF, reason));
    }

    private List<ForbiddenOperation> release(Set<SandboxLayer> layers) throws IOException {
        Path home = Path.of(System.getProperty("java.home"));
        Path classPath = JarLocation.of(SandboxProbeMain.class);
        List<String> command = new ArrayList<>(List.of(
                ReadableFiles.java(home).toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xshare:auto", "-Xmx64m",
                "-XX:CompileThresholdScaling=10", "-XX:-UsePerfData", SandboxProbeMain.OPENS,
                "-cp", classPath.toString(), SandboxProbeMain.class.getName()));
        try (ProbeTargets traps = new ProbeTargets()) {
            command.addAll(traps.arguments());
            return traps.watch(ground.start(layers, command, readable, ProcessLimits.STANDARD));
        }
    }

    private List<Wall> walls() {
        List<Wall> all = new ArrayList<>();
        for (SandboxLayer layer : SandboxLayer.values()) {
            if (layer == SandboxLayer.FILES && standing.contains(SandboxLayer.NAMESPACES)) {
                all.add(new Wall(layer, State.NOT_NEEDED, "bubblewrap mounts only the files that may be read"));
            } else {
                all.add(Optional.ofNullable(missing.get(layer)).orElse(new Wall(layer, State.ON, layer.title())));
            }
        }
        return all;
    }
}
