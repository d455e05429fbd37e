package dev.assay.grader.questions.format;

import dev.assay.grader.publish.Bundle;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.report.html.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Quizzes for Canvas: a package of IMS QTI 1.2, as Canvas itself exports it, with a quiz for each student.
 */
final class CanvasQti {
    private static final String QTI = "http://www.imsglobal.org/xsd/ims_qtiasiv1p2";
    private static final String PACKAGE = "http://www.imsglobal.org/xsd/imsccv1p1/imscp_v1p1";
    private static final String RESPONSE = "response1";

    private CanvasQti() {}

    static Bundle files(List<QuestionSheet> sheets) {
        Bundle files = new Bundle();
        Set<String> ids = new HashSet<>();
        XmlWriter manifest = new XmlWriter();
        manifest.in("manifest", Map.of("identifier", "assay_questions", "xmlns", PACKAGE), () -> {
            manifest.in("metadata", () -> manifest.text("schema", "IMS Content").text("schemaversion", "1.1.3"));
            manifest.text("organizations", "");
            manifest.in("resources", () -> {
                for (QuestionSheet sheet : sheets) {
                    String id = id(sheet, ids);
                    String file = "%s/%s.xml".formatted(id, id);
                    files.add(file, quiz(sheet, id));
                    manifest.in("resource", Map.of("identifier", id, "type", "imsqti_xmlv1p2", "href", file), () ->
                            manifest.text("file", Map.of("href", file), ""));
                }
            });
        });
        return files.add("imsmanifest.xml", manifest.bytes());
    }

    /** Two students can have handed in the same code. */
    private static String id(QuestionSheet sheet, Set<String> taken) {
        String id = "assay_%s_%s".formatted(sheet.labId().replace('-', '_'), sheet.submissionMark());
        String free = id;
        for (int i = 2; !taken.add(free); i++) {
            free = id + "_" + i;
        }
        return free;
    }

    private static byte[] quiz(QuestionSheet sheet, String id) {
        XmlWriter xml = new XmlWriter();
        xml.in("questestinterop", Map.of("xmlns", QTI), () ->
                xml.in("assessment", Map.of("ident", id, "title", sheet.title()), () -> {
                    xml.in("qtimetadata", () -> field(xml, "cc_maxattempts", "1"));
                    xml.in("section", Map.of("ident", "root_section"), () -> {
                        for (int i = 0; i < sheet.questions().size(); i++) {
                            item(xml, sheet.questions().get(i), id, i + 1);
                        }
                    });
                }));
        return xml.bytes();
    }

    private static void field(XmlWriter xml, String label, String entry) {
        xml.in("qtimetadatafield", () -> xml.text("fieldlabel", label).text("fieldentry", entry));
    }

    private static void item(XmlWriter xml, Question question, String quiz, int number) {
        String id = "%s_q%d".formatted(quiz, number);
        xml.in("item", Map.of("ident", id, "title", "Question " + number), () -> {
            xml.in("itemmetadata", () -> xml.in("qtimetadata", () -> {
                field(xml, "question_type", "multiple_choice_question");
                field(xml, "points_possible", "1");
            }));
            xml.in("presentation", () -> {
                material(xml, HtmlParts.alone(question));
                xml.in("response_lid", Map.of("ident", RESPONSE, "rcardinality", "Single"), () ->
                        xml.in("render_choice", () -> {
                            for (int i = 0; i < question.answers().size(); i++) {
                                Element answer = HtmlParts.answer(question.answers().get(i));
                                xml.in("response_label", Map.of("ident", answerId(number, i)), () -> material(xml, answer));
                            }
                        }));
            });
            xml.in("resprocessing", () -> {
                xml.in("outcomes", () -> xml.text("decvar", Map.of(
                        "maxvalue", "100", "minvalue", "0", "varname", "SCORE", "vartype", "Decimal"), ""));
                xml.in("respcondition", Map.of("continue", "Yes"), () -> {
                    xml.in("conditionvar", () -> xml.text("other", ""));
                    xml.text("displayfeedback", Map.of("feedbacktype", "Response", "linkrefid", "general_fb"), "");
                });
                xml.in("respcondition", Map.of("continue", "No"), () -> {
                    xml.in("conditionvar", () -> xml.text(
                            "varequal", Map.of("respident", RESPONSE), answerId(number, question.right())));
                    xml.text("setvar", Map.of("action", "Set", "varname", "SCORE"), "100");
                });
            });
            xml.in("itemfeedback", Map.of("ident", "general_fb"), () ->
                    xml.in("flow_mat", () -> material(xml, MoodleXml.feedback(question))));
        });
    }

    /** Canvas takes whole numbers for these. */
    private static String answerId(int question, int answer) {
        return Integer.toString(1_000 * question + answer);
    }

    private static void material(XmlWriter xml, Element content) {
        xml.in("material", () -> xml.text("mattext", Map.of("texttype", "text/html"), content.toString()));
    }
}
