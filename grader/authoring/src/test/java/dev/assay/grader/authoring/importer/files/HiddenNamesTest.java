package dev.assay.grader.authoring.importer.files;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which names say that a file is hidden. */
class HiddenNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            test/FeeHiddenTest.java          | class Fee {}                      | true
            test/XMLSecretTests.java         | class Fee {}                      | true
            test/fee_HIDDEN_2.java           | class Fee {}                      | true
            test/AutogradingTest.java        | class Fee {}                      | true
            test/hiddentests/FeeTest.java    | class Fee {}                      | true
            test/FeePrivateTest.java         | class Fee {}                      | true
            test/private_tests/FeeTest.java  | class Fee {}                      | true
            test/PrivateFieldsTest.java      | class Fee {}                      | false
            test/PrivateTesterTest.java      | class Fee {}                      | false
            private/test/FeeTest.java        | class Fee {}                      | false
            test/SecretaryTest.java          | class Fee {}                      | false
            test/UpgradingTest.java          | class Fee {}                      | false
            test/SecretTest.java             | class Secretary {}                | true
            test/SecretSantaTest.java        | class SecretSanta {}              | false
            test/SecretSantaHiddenTest.java  | class SecretSanta {}              | true
            test/HiddenLayerTest.java        | class Net { class HiddenLayer {} } | false
            test/HiddenTest.java             | class Fee { int hidden; }         | true
            test/grading/FeeTest.java        | package grading; class Fee {}     | false
            test/grading/FeeGradingTest.java | package grading; class Fee {}     | true
            """)
    void aWholeWordCountsUnlessTheSolutionHasIt(String path, String solution, boolean isHidden) {
        assertEquals(isHidden, new HiddenNames(List.of(new JavaFile("src/Main.java", solution))).select(path));
    }
}
