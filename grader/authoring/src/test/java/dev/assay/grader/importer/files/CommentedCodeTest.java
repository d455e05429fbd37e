package dev.assay.grader.importer.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommentedCodeTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "// int find(int key) {\n//     // look at each of them\n//     return secret(key);\n// }",
                "/*\n * public int find(int key)\n * {\n *   return secret;\n * }\n */",
                "/* return secret[0]; */",
                "// total = secret\n//     + 1;",
                "// secret++; // one more of them",
                "/** int find() { return secret; } */",
                "/// int twice(int n) {\n///     return secret;\n/// }",
                "// was: return secret * secret;",
                "// @Override public String toString() { return secret; }",
                "// @SuppressWarnings(\"all\") private Secret secret;",
                "/* TODO remove the old version: public int f(int n) { return n; } */",
                "// it used to be int f(int n) throws Oops {\n//     return n;\n// }",
                "// TODO remove the old version: return n * n;",
                "//// List<String> secret;",
                "///**\n// * Finds the {@link Secret} of it.\n// */\n//class Old {\n//    /** Its {@code n}. */\n//    int n = secret;\n//}",
                "/// /** Finds the {@link Secret} of it. */\n/// class Old {\n///     int n = secret;\n/// }",
                "////////////\n// class Old {\n//     /** The {@code n}. */\n//     int n = secret;\n// }",
                "///\n// class Old {\n//     String n = \"```\" + secret;\n// }",
                "//@ pure\n// int f() {\n//     return secret;\n// }",
                "/**********\n * class Old {\n *     int n = secret;\n * }\n **********/"
            })
    void codeIsRemoved(String comment) {
        String source = "class A {\n    int a;\n    %s\n    int b;\n}\n".formatted(comment);

        CommentedCode cleaned = CommentedCode.in(source);

        assertEquals("class A {\n    int a;\n    int b;\n}\n", cleaned.rest());
        assertEquals(1, cleaned.linesIn(source).size());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/**\n * For example:\n * <pre>\n * int sum = add(1, 2);\n * </pre>\n */",
                "/** Use it like add(1, 2); */",
                "/// Adds, as in {@link Sum}:\n///\n///     add(1, 2);",
                "/// Adds.\n/// ```\n/// add(1, 2);\n/// ```",
                "// Returns the sum of both numbers;\n// for an empty list, it returns zero.",
                "/* Licensed under the Apache License, Version 2.0 (the \"License\"); */",
                "// one of {1, 2}",
                "// Remember to add @Override to it;",
                "// A hint for you: call sort(a);",
                "// precondition: a != null;",
                "// Invariant:\n// size == items.length;\n// TODO implement;\n// Hint: use Math.abs(n);",
                "//@ requires n >= 0;",
                "// TODO Implement this method.",
                "String text = \"// return secret;\";"
            })
    void proseAndExamplesStay(String comment) {
        String source = "class A {\n    %s\n    int b;\n}\n".formatted(comment);

        assertEquals(new CommentedCode(source, List.of()), CommentedCode.in(source));
    }

    @Test
    void proseBetweenTwoStatementsStaysAndJavadocIsNotReported() {
        String source = "class A {\n/** a = f(); */\nint a;\n// a = f();\n// It must be fast.\n// a++;\nint b;\n}";

        CommentedCode cleaned = CommentedCode.in(source);

        assertEquals(source.replace("// a = f();\n", "").replace("// a++;\n", ""), cleaned.rest());
        assertEquals(List.of(4), cleaned.linesIn(source));
    }

    @Test
    void aClassThatWasCommentedOutTwiceIsRemoved() {
        String source =
                "class A {}\n// // /** Old. */\n// // class Old {\n// //     int f() { return secret(); }\n// // }\n";

        assertEquals("class A {}", CommentedCode.in(source).rest().strip());
    }

    @Test
    void aClassInsideItsOwnJavadocIsRemovedButAnExampleStays() {
        String example =
                "/** Use {@code f}:\n * {@snippet :\n * class B {\n *   int g() { return f(); }\n * }\n * }\n */\nclass A {}\n";
        String disabled = "/** An older {@link A}.\nclass Old {\n  int f() { return secret(); }\n}\n*/\n";

        assertEquals(example, CommentedCode.in(example).rest());
        assertEquals(-1, CommentedCode.in("class A {}\n" + disabled).rest().indexOf("secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {" // end size", "\n// old version", "\nold version", "\n\nToo slow.\n// see size2();"})
    void aMethodInsideJavadocMarksIsRemovedWhateverRemarkFollowsIt(String remark) {
        for (String brace : List.of(" {", "\n{")) {
            String source =
                    "class A {\n/**\nint size()%s\n  return secret();\n}%s\n*/\nint b;\n}".formatted(brace, remark);

            assertEquals(-1, CommentedCode.in(source).rest().indexOf("secret"), source);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "int[] a = {1, 2}; // two",
                "int[] a = {1, 2};\n * The result is 3.",
                "<pre>\n * int g() { return f(); }\n * </pre>\n * The result is 3.",
                "{@code\n * int g() { return f(); }\n * }\n * The result is 3.",
                "int g() { return f(); }\n * @return the sum"
            })
    void javadocWithAnExampleAndARemarkStays(String example) {
        String source = "class A {\n/**\n * Adds.\n * %s\n */\nint b;\n}".formatted(example);

        assertEquals(source, CommentedCode.in(source).rest());
    }

    @Test
    void proseAroundCodeStays() {
        String source = "class A {\n// Finds the first match.\n// return secret();\n// It must be fast.\nint b;\n}";

        CommentedCode cleaned = CommentedCode.in(source);

        assertEquals(source.replace("// return secret();\n", ""), cleaned.rest());
        assertEquals(List.of(3), cleaned.linesIn(source));
    }
}
