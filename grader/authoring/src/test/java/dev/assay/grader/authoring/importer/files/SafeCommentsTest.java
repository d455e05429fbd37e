package dev.assay.grader.authoring.importer.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which comments of a solution reach its skeleton. */
class SafeCommentsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "// int find(int key) {\n//     // look at each of them\n//     return secret(key);\n// }",
                "/*\n * public int find(int key)\n * {\n *   return secret;\n * }\n */",
                "/* return secret[0]; */",
                "// The trick is to sort by the end time first.",
                "/* Greedy: always take the interval that ends first. */",
                "//@ ensures result == n * n;",
                "/** Sorts by the end time. */\n// void old() {}",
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
    void otherCommentsAndDisabledCodeAreRemoved(String comment) {
        String source = "class A {\n    int a;\n    %s\n    int b;\n}\n".formatted(comment);

        SafeComments cleaned = SafeComments.in(source);

        assertEquals("class A {\n    int a;\n    int b;\n}\n", cleaned.rest());
        assertEquals(3, cleaned.linesIn(source).getFirst());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/**\n * For example:\n * <pre>\n * int sum = add(1, 2);\n * </pre>\n */",
                "/** Use it like add(1, 2); */",
                "/// Adds, as in {@link Sum}:\n///\n///     add(1, 2);",
                "/// Adds.\n/// ```\n/// add(1, 2);\n/// ```",
                "/** The sum. */\n// TODO Implement this method.",
                "/* TODO: handle\n * negative numbers */",
                "String text = \"// return secret;\";"
            })
    void javadocAndTodosStay(String comment) {
        String source = "class A {\n    %s\n    int b;\n}\n".formatted(comment);

        assertEquals(new SafeComments(source, List.of()), SafeComments.in(source));
    }

    @Test
    void aHeaderStaysUnlessItIsCode() {
        String header = "/* Copyright(c) 2020. Licensed under the Apache License (the \"License\"); */\n// Lab 3\n";
        String rest = "package a;\nclass A {}\n";

        assertEquals(header + rest, SafeComments.in(header + rest).rest());
        assertEquals(
                rest,
                SafeComments.in("// class A {\n//   int n = 1;\n// }\n" + rest).rest());
        assertEquals(
                "// Lab 3\nclass A {}",
                SafeComments.in("// Lab 3\n\n// Uses a heap.\nclass A {}").rest());
    }

    @Test
    void theNeighboursOfATodoAndJavadocWithoutADeclarationAreRemoved() {
        String source = "class A {\n// TODO sort.\n// by the end time\nint a; // a heap\nint/* n */b;\n/** Old. */\n}";

        SafeComments cleaned = SafeComments.in(source);

        assertEquals("class A {\n// TODO sort.\nint a;\nint b;\n}", cleaned.rest());
        assertEquals(List.of(3, 4, 5, 6), cleaned.linesIn(source));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "// TODO: charge 25 cents for each day, but not\n// more than five euros in all.",
                "// TODO: charge for each day,\r\n// except on\r\n// Sundays and\r\n// public holidays",
                "// TODO: reject a negative number of days with a new\n// IllegalArgumentException.",
                "// TODO: return the fee, which is\n// never negative; round it down.",
                "// TODO: skip holidays, e.g.\n// Christmas.",
                "// TODO\n// Add up the fees of\n// all size() day(s) in O(n) time, or\n// return -1 if days < 0.",
                "// TODO: accept only numbers that are\n// non-negative"
            })
    void aTodoKeepsItsWholeSentence(String todo) {
        String source = "class A {\n%s\nint b;\n}".formatted(todo);

        assertEquals(new SafeComments(source, List.of()), SafeComments.in(source));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return Math.min(25 * days, 500);",
                "return Math.min(25 * days,\n// 500);",
                "use Math.min(25 * days, 500) for this",
                "return 25 * days",
                "int fee = 25\n// and so on",
                "int fee;",
                "if (days > 20)\n// return 500;",
                "fees.stream().sorted()",
                "days > 20 ? 500 : fee",
                "}",
                "The trick is to take the minimum.",
                "Hint: take the minimum",
                "\n// take the minimum"
            })
    void aTodoEndsBeforeCodeOrAnotherSentence(String rest) {
        String todo = "class A {\n// TODO: charge for each day,\n// up to a limit";
        String source = "%s\n// %s\nint b;\n}".formatted(todo, rest);

        SafeComments cleaned = SafeComments.in(source);

        assertEquals(todo + "\nint b;\n}", cleaned.rest());
        assertEquals(List.of(4), cleaned.linesIn(source));
    }

    @ParameterizedTest
    @ValueSource(strings = {"return 25 * days;\n */", "Math.min(25 * days, 500)\n * will do. */"})
    void aTodoInABlockCommentLosesOnlyItsCode(String rest) {
        String todo = "class A {\n/*\n * TODO: charge for each day,\n * up to a limit.";
        String source = "%s\n * %s\nint b;\n}".formatted(todo, rest);

        SafeComments cleaned = SafeComments.in(source);

        assertEquals(todo + " */\nint b;\n}", cleaned.rest());
        assertEquals(List.of(2), cleaned.linesIn(source));
    }

    @Test
    void aClassThatWasCommentedOutTwiceIsRemoved() {
        String source =
                "class A {}\n// // /** Old. */\n// // class Old {\n// //     int f() { return secret(); }\n// // }\n";

        assertEquals("class A {}", SafeComments.in(source).rest().strip());
    }

    @Test
    void aClassInsideItsOwnJavadocIsRemovedButAnExampleStays() {
        String example =
                "/** Use {@code f}:\n * {@snippet :\n * class B {\n *   int g() { return f(); }\n * }\n * }\n */\nclass A {}\n";
        String disabled = "/** An older {@link A}.\nclass Old {\n  int f() { return secret(); }\n}\n*/\n";

        assertEquals(example, SafeComments.in(example).rest());
        assertEquals(-1, SafeComments.in("class A {}\n" + disabled).rest().indexOf("secret"));
    }

    @ParameterizedTest
    @ValueSource(strings = {" // end size", "\n// old version", "\nold version", "\n\nToo slow.\n// see size2();"})
    void aMethodInsideJavadocMarksIsRemovedWhateverRemarkFollowsIt(String remark) {
        for (String brace : List.of(" {", "\n{")) {
            String source =
                    "class A {\n/**\nint size()%s\n  return secret();\n}%s\n*/\nint b;\n}".formatted(brace, remark);

            assertEquals(-1, SafeComments.in(source).rest().indexOf("secret"), source);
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

        assertEquals(source, SafeComments.in(source).rest());
    }
}
