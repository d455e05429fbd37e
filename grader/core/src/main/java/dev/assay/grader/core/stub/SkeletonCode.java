package dev.assay.grader.core.stub;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.io.JavaLexer;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Tells which blocks of a submission still have the skeleton's code. Comments and spacing do not count, because students
 * often keep a TODO beside their answer. An instance serves one submission on one thread.
 */
public final class SkeletonCode {
    private static final Set<String> BEFORE_HEADER = Set.of(";", "{", "}");
    private static final int MAX_SOURCE_BYTES = 1 << 20;

    private final Supplier<List<SourceFile>> read;

    /** The skeleton's sources; null until they are needed, which is rare. */
    private List<SourceFile> skeleton;

    /** For each file of the submission, whether the first block that ends in a line is unchanged. */
    private final Map<String, NavigableMap<Integer, Boolean>> compared = new HashMap<>();

    /** @param code the tokens of its header, such as a method's signature, and of its body */
    private record Block(List<String> code, int lastLine) {}

    private SkeletonCode(Supplier<List<SourceFile>> read) {
        this.read = read;
    }

    /** Compares with these sources. */
    public static SkeletonCode of(List<SourceFile> skeleton) {
        return new SkeletonCode(() -> skeleton);
    }

    /** Compares with a built lab's skeleton. Without one, no block counts as unchanged. */
    public static SkeletonCode of(Lab lab) {
        return new SkeletonCode(() -> {
            List<SourceFile> own = lab.skeleton().entrySet().stream()
                    .map(file -> SourceFile.of(file.getKey(), file.getValue()))
                    .toList();
            return own.isEmpty() ? originalsAround(lab) : own;
        });
    }

    /** A student's project has its skeleton only among the originals of its files. */
    private static List<SourceFile> originalsAround(Lab lab) {
        List<SourceFile> sources = new ArrayList<>();
        try (ZipFile zip = new ZipFile(
                lab.folder().resolve("../../" + Installation.ORIGINALS).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                if (entry.getName().startsWith("src/main/java/")) {
                    byte[] text = zip.getInputStream(entry).readNBytes(MAX_SOURCE_BYTES);
                    sources.add(SourceFile.of(entry.getName(), new String(text, UTF_8)));
                }
            }
            return List.copyOf(sources);
        } catch (IOException _) {
            // Only projects have the archive, and check reports a damaged one when it compares the contract.
            return List.of();
        }
    }

    /** Whether the first block that ends in or after this line, counted from 1, is in the skeleton's file of that name. */
    boolean isUnchanged(SourceFile file, int line) {
        Map.Entry<Integer, Boolean> block =
                compared.computeIfAbsent(file.path(), _ -> compare(file)).ceilingEntry(line);
        return block != null && block.getValue();
    }

    private NavigableMap<Integer, Boolean> compare(SourceFile file) {
        if (skeleton == null) {
            skeleton = read.get();
        }
        Set<List<String>> original = skeleton.stream()
                .filter(other -> name(other).equals(name(file)))
                .flatMap(other -> blocks(other).stream())
                .map(Block::code)
                .collect(Collectors.toSet());
        NavigableMap<Integer, Boolean> byLastLine = new TreeMap<>();
        blocks(file)
                .forEach(block -> byLastLine.computeIfAbsent(block.lastLine(), _ -> original.contains(block.code())));
        return byLastLine;
    }

    private static String name(SourceFile file) {
        return file.path().substring(file.path().lastIndexOf('/') + 1);
    }

    /** In the order of their closing braces. */
    private static List<Block> blocks(SourceFile file) {
        List<JavaLexer.Token> tokens =
                JavaLexer.tokens(file.text()).filter(JavaLexer.Token::isCode).toList();
        List<String> code = tokens.stream().map(JavaLexer.Token::decoded).toList();
        List<Block> blocks = new ArrayList<>();
        Deque<Integer> openHeaders = new ArrayDeque<>();
        int header = 0;
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i).equals("{")) {
                openHeaders.push(header);
            } else if (code.get(i).equals("}") && !openHeaders.isEmpty()) {
                blocks.add(new Block(
                        code.subList(openHeaders.pop(), i + 1), tokens.get(i).line()));
            }
            if (BEFORE_HEADER.contains(code.get(i))) {
                header = i + 1;
            }
        }
        return blocks;
    }
}
