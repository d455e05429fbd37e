package dev.assay.grader.questions.repair;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import dev.assay.grader.bytecode.compile.ParsedSource;
import dev.assay.grader.input.intake.SourceFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The methods, fields and initializers of a program, under keys that do not depend on their order, layout or file. A
 * lambda, or a local or anonymous class, is part of the member that contains it.
 *
 * @param frames by the type's qualified name, the tokens that belong to none of its members, such as its header and
 *     its enum constants
 */
record Declarations(Map<Key, Member> members, Map<String, List<String>> frames) {
    /** @param signature all that other code can depend on, apart from modifiers */
    record Key(String type, String signature) {}

    /**
     * One declaration.
     *
     * @param label what messages call it, such as {@code Desk.fee}
     * @param start the offset of its text in the file, in characters from 0
     */
    record Member(Key key, String label, String file, int start, String text) {
        int end() {
            return start + text.length();
        }
    }

    /** A file with syntax errors declares nothing. */
    static Declarations of(List<SourceFile> program) {
        Declarations all = new Declarations(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (SourceFile file : program) {
            ParsedSource.of(file.text()).ifPresent(parsed -> new Reader(file, parsed, all).read());
        }
        return all;
    }

    /** The member from which a removal was cut, if this is the original program. */
    Optional<Key> around(Removal removal) {
        return members.values().stream()
                .filter(member -> member.file.equals(removal.file()))
                .filter(member -> member.start <= removal.start() && removal.start() < member.end())
                .map(Member::key)
                .findFirst();
    }

    private record Reader(SourceFile file, ParsedSource parsed, Declarations all) {
        void read() {
            String prefix = Objects.toString(parsed.unit().getPackageName(), "") + ".";
            for (Tree tree : parsed.unit().getTypeDecls()) {
                if (tree instanceof ClassTree type) {
                    String fileName = file.path().replaceAll(".*/|\\.java$", "");
                    read(type, prefix + (isImplied(type) ? fileName : type.getSimpleName()));
                }
            }
        }

        private void read(ClassTree type, String name) {
            List<Tree> parts = new ArrayList<>();
            for (Tree tree : type.getMembers()) {
                if (!isImplied(tree)) {
                    readMember(tree, type, name).ifPresent(parts::add);
                }
            }
            StringBuilder frame = new StringBuilder();
            if (!isImplied(type)) {
                frame.append(text(type));
                parts.reversed().forEach(part -> frame.delete(start(part) - start(type), end(part) - start(type)));
            }
            all.frames.put(name, Words.tokens(frame.toString()));
        }

        /** Returns the part of the tree that does not belong to its type's frame. */
        private Optional<Tree> readMember(Tree tree, ClassTree type, String typeName) {
            switch (tree) {
                case ClassTree nested -> read(nested, typeName + "." + nested.getSimpleName());
                case MethodTree method -> add(method, typeName, method.getName().toString(), signature(method));
                case BlockTree block -> {
                    int position = type.getMembers().stream()
                            .filter(BlockTree.class::isInstance)
                            .toList()
                            .indexOf(block);
                    add(block, typeName, "initializer", "#" + position);
                }
                // The text of b in `int a, b;` is the whole declaration.
                case VariableTree field
                when text(field).endsWith(";") ->
                    add(field, typeName, field.getName().toString(), ": " + field.getType());
                case VariableTree constant
                when type.getKind() == Tree.Kind.ENUM && body(constant).isPresent() -> {
                    read(body(constant).orElseThrow(), typeName + "." + constant.getName());
                    return body(constant).map(Tree.class::cast);
                }
                default -> {
                    return Optional.empty();
                }
            }
            return Optional.of(tree);
        }

        private static Optional<ClassTree> body(VariableTree constant) {
            return constant.getInitializer() instanceof NewClassTree creation
                    ? Optional.ofNullable(creation.getClassBody())
                    : Optional.empty();
        }

        private static String signature(MethodTree method) {
            List<Tree> parameters =
                    method.getParameters().stream().map(VariableTree::getType).toList();
            return "%s: %s throws %s".formatted(parameters, method.getReturnType(), method.getThrows());
        }

        private void add(Tree tree, String type, String name, String details) {
            Key key = new Key(type, name + details);
            String label = type.substring(type.lastIndexOf('.') + 1) + "." + name;
            all.members.put(key, new Member(key, label, file.path(), start(tree), text(tree)));
        }

        /** The parser gives no end to what has no text, such as the class of a compact source file. */
        private boolean isImplied(Tree tree) {
            return end(tree) < 0;
        }

        private String text(Tree tree) {
            return file.text().substring(start(tree), end(tree));
        }

        private int start(Tree tree) {
            return (int) parsed.positions().getStartPosition(parsed.unit(), tree);
        }

        private int end(Tree tree) {
            return (int) parsed.positions().getEndPosition(parsed.unit(), tree);
        }
    }
}
