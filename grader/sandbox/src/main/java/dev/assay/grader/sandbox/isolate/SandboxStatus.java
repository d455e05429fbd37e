package dev.assay.grader.sandbox.isolate;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * How well children are confined on this machine, as found by trying; for run.json, {@code assay doctor} and a line of
 * standard error.
 *
 * @param level the highest level up to which everything holds: 0 none of the system's own, only what the grader itself
 *     does (admission and metering); 1 a user of its own, where root starts it, and limits; 2 no files, no network, no
 *     further programs (Landlock and seccomp); 3 mounts, processes and network of its own (bubblewrap)
 * @param walls every layer, in the order of {@link SandboxLayer}
 * @param breaches forbidden acts that a child could do nevertheless, a sentence each; empty when all layers hold
 */
public record SandboxStatus(int level, List<Wall> walls, List<String> breaches) {
    /** The highest level that there is. */
    public static final int HIGHEST = 3;

    /** The highest level that does not need a program that has to be installed. */
    public static final int HIGHEST_WITHOUT_PACKAGES = 2;

    /** Copies the lists. */
    public SandboxStatus {
        walls = List.copyOf(walls);
        breaches = List.copyOf(breaches);
    }

    /**
     * One layer as it is here.
     *
     * @param layer which one
     * @param state whether it stands
     * @param reason why it does not, or what it is; a few words, never empty
     */
    public record Wall(SandboxLayer layer, State state, String reason) {}

    /** Whether a layer stands. */
    public enum State {
        /** It stands around every child. */
        ON,
        /** It does not, though it would be better if it did. */
        OFF,
        /** It does not, and nothing is missing: there is nothing for it to do here. */
        NOT_NEEDED
    }

    static SandboxStatus of(List<Wall> walls, List<ForbiddenOperation> fired) {
        Set<SandboxLayer> on = EnumSet.noneOf(SandboxLayer.class);
        Set<SandboxLayer> missing = EnumSet.noneOf(SandboxLayer.class);
        for (Wall wall : walls) {
            switch (wall.state) {
                case ON -> on.add(wall.layer);
                case OFF -> missing.add(wall.layer);
                case NOT_NEEDED -> { }
            }
        }
        int lowestMissing = missing.stream().mapToInt(SandboxLayer::level).min().orElse(Integer.MAX_VALUE);
        // An act that a layer should have refused and did not: whatever that layer claims, its level does not hold.
        int lowestBroken = fired.stream()
                .flatMap(act -> act.guards().stream()).filter(on::contains).mapToInt(SandboxLayer::level).min()
                .orElse(Integer.MAX_VALUE);
        int highest = on.stream().mapToInt(SandboxLayer::level).max().orElse(0);
        int level = Math.min(highest, Math.min(lowestMissing, lowestBroken) - 1);
        return new SandboxStatus(level, walls, fired.stream().map(act -> "the"
                + " test process " + act.sentence()).toList());
    }

    /** Layers that stand. */
    public Set<SandboxLayer> layersOn() {
        return walls.stream().filter(wall -> wall.state == State.ON).map(Wall::layer)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(SandboxLayer.class)));
    }

    /**
     * Why a run that demands a level must not go on, or nothing when it is reached.
     *
     * @param required 0 to 3
     */
    public Optional<String> shortOf(int required) {
        return level >= required
                ? Optional.empty()
                : Optional.of("sandbox level %d is required, but this machine has %s. Run `assay doctor` for details."
                        .formatted(required, summary()));
    }

    /** One line: the level, and what is missing up to level 2, with reasons. */
    public String summary() {
        StringBuilder line = new StringBuilder("sandbox level ").append(level).append(" of 3");
        Map<String, List<String>> titlesByReason = walls.stream()
                .filter(wall -> wall.state == State.OFF && wall.layer.level() <= HIGHEST_WITHOUT_PACKAGES)
                .collect(Collectors.groupingBy(Wall::reason, LinkedHashMap::new,
                        Collectors.mapping(wall -> wall.layer.title(), Collectors.toList())));
        String missing = titlesByReason.entrySet().stream()
                .map(entry -> "%s (%s)".formatted(String.join(", ", entry.getValue()), entry.getKey()))
                .collect(Collectors.joining(", "));
        if (!missing.isEmpty()) {
            line.append("; missing: ").append(missing);
        }
        if (!breaches.isEmpty()) {
            line.append("; ").append(String.join(", ", breaches));
        }
        return line.toString();
    }

    /** The {@link #summary} if files or system calls are not confined, or the level is below this one; otherwise empty. */
    public Optional<String> whyUnconfined(int minLevel) {
        Set<SandboxLayer> layers = layersOn();
        boolean confinesFiles = layers.contains(SandboxLayer.FILES) || layers.contains(SandboxLayer.NAMESPACES);
        boolean isEnough = confinesFiles && layers.contains(SandboxLayer.CALLS) && level >= minLevel;
        return isEnough ? Optional.empty() : Optional.of(summary());
    }
}
