package dev.assay.grader.questions.format;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.questions.Question;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Sheets;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.SAXParserFactory;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;
import org.jsoup.Jsoup;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import org.xml.sax.SAXParseException;
import org.xml.sax.helpers.DefaultHandler;

/** Every format is read as those read it that it is for, with texts in it that mean something there. */
class QuestionFormatTest {
    /** A question as a platform has understood it. */
    private record Read(String question, List<String> answers, int right) {}

    @Test
    void whatStudentsGetHasNoAnswersInIt() {
        for (String text : Sheets.HOSTILE) {
            for (QuestionFormat format : List.of(QuestionFormat.HTML, QuestionFormat.MARKDOWN)) {
                String page = new String(format.questions(Sheets.with(text)), StandardCharsets.UTF_8);
                assertFalse(page.contains("secret"), page);
                assertFalse(page.contains("class=\"right\""), page);
                String key = new String(format.key(Sheets.with(text)), StandardCharsets.UTF_8);
                assertTrue(key.contains("secret because") && key.contains("secret aloud"), key);
            }
        }
    }

    @Test
    void whatPlatformsShowAfterAQuizQuotesNoHiddenTest() throws Exception {
        List<QuestionSheet> sheets = List.of(Sheets.with("x"));
        List<byte[]> files = new ArrayList<>(unzipped(QuestionFormat.CANVAS.quiz(sheets)).values());
        files.add(QuestionFormat.MOODLE.quiz(sheets));
        files.add(QuestionFormat.GIFT.quiz(sheets));
        for (byte[] file : files) {
            assertFalse(new String(file, StandardCharsets.UTF_8).contains("secret because"));
        }
    }

    @Test
    void aPageShowsTextsAsTheyAre() {
        for (String text : Sheets.HOSTILE) {
            QuestionSheet sheet = Sheets.with(text);
            org.jsoup.nodes.Document page =
                    Jsoup.parse(new String(QuestionFormat.HTML.questions(sheet), StandardCharsets.UTF_8));
            assertEquals(0, page.select("script, img").size());
            assertEquals(sheet.questions().size(), page.select("article").size());
            assertEquals(normal(sheet.questions().getFirst().text()), page.select(".asked").first().text());
        }
    }

    @Test
    void markdownHasNoMarkupOfOthers() {
        for (String text : Sheets.HOSTILE) {
            String source = new String(QuestionFormat.MARKDOWN.key(Sheets.with(text)), StandardCharsets.UTF_8);
            org.jsoup.nodes.Document page =
                    Jsoup.parse(HtmlRenderer.builder().build().render(Parser.builder().build().parse(source)));
            assertEquals(0, page.select("img, a, em, script").size(), source);
            assertEquals(2, page.select("h2").size(), source);
            assertEquals(1, page.select("pre").size(), source);
            assertTrue(page.text().contains(normal(Sheets.with(text).questions().getFirst().text())), page.text());
        }
    }

    @Test
    void moodleReadsItsXml() throws Exception {
        for (String text : Sheets.HOSTILE) {
            QuestionSheet sheet = Sheets.with(text);
            Document quiz = xml(QuestionFormat.MOODLE.quiz(List.of(sheet)));
            assertEquals("quiz", quiz.getDocumentElement().getTagName());
            List<Read> read = new ArrayList<>();
            for (Element question : all(quiz.getDocumentElement(), "question")) {
                if (question.getAttribute("type").equals("category")) {
                    assertTrue(question.getTextContent().strip().startsWith("$course$/top/Raft/"));
                    continue;
                }
                assertEquals("multichoice", question.getAttribute("type"));
                assertEquals("true", all(question, "single").getFirst().getTextContent());
                List<Element> answers = all(question, "answer");
                List<String> fractions = answers.stream().map(answer -> answer.getAttribute("fraction")).toList();
                assertEquals(1, fractions.stream().filter("100"::equals).count());
                read.add(new Read(
                        shown(all(all(question, "questiontext").getFirst(), "text").getFirst().getTextContent()),
                        answers.stream().map(answer -> shown(all(answer, "text").getFirst().getTextContent())).toList(),
                        fractions.indexOf("100")));
            }
            assertReads(sheet, read);
        }
    }

    @Test
    void moodleReadsGift() {
        for (String text : Sheets.HOSTILE) {
            QuestionSheet sheet = Sheets.with(text);
            List<Read> read = new ArrayList<>();
            String file = new String(QuestionFormat.GIFT.quiz(List.of(sheet, sheet)), StandardCharsets.UTF_8);
            for (String block : file.split("\n\n")) {
                if (!block.startsWith("$CATEGORY:")) {
                    read.add(gift(block));
                }
            }
            assertEquals(2 * sheet.questions().size(), read.size(), file);
            assertReads(sheet, read.subList(0, sheet.questions().size()));
        }
    }

    /** Reads a question as Moodle's importer does: what is escaped is put aside first, then signs are looked for. */
    private static Read gift(String block) {
        String text = block;
        Map<String, String> escapes = new TreeMap<>(Map.of(
                ":", "\uE001", "#", "\uE002", "=", "\uE003", "{", "\uE004", "}", "\uE005", "~", "\uE006", "n", "\uE007"));
        text = text.replace("\\\\", "\uE000");
        for (Map.Entry<String, String> escape : escapes.entrySet()) {
            text = text.replace("\\" + escape.getKey(), escape.getValue());
        }
        int open = text.indexOf('{');
        int close = text.indexOf('}');
        assertEquals(text.length() - 1, close, block);
        String asked = text.substring(text.indexOf("::", 2) + 2, open);
        assertTrue(asked.startsWith("[html]"), asked);
        String inside = text.substring(open + 1, close);
        String[] answers = inside.substring(0, inside.lastIndexOf("####")).replace("=", "~=").split("~");
        List<String> shown = new ArrayList<>();
        int right = -1;
        for (String answer : answers) {
            if (!answer.isBlank()) {
                right = answer.startsWith("=") ? shown.size() : right;
                shown.add(shown(unescaped(answer.replaceFirst("^=", "").replaceFirst("#.*", ""), escapes)));
            }
        }
        return new Read(shown(unescaped(asked.substring("[html]".length()), escapes)), shown, right);
    }

    private static String unescaped(String text, Map<String, String> escapes) {
        String plain = text;
        for (Map.Entry<String, String> escape : escapes.entrySet()) {
            plain = plain.replace(escape.getValue(), escape.getKey().equals("n") ? "\n" : escape.getKey());
        }
        return plain.replace("\uE000", "\\");
    }

    @Test
    void canvasReadsItsPackage() throws Exception {
        for (String text : Sheets.HOSTILE) {
            QuestionSheet sheet = Sheets.with(text);
            Map<String, byte[]> files = unzipped(QuestionFormat.CANVAS.quiz(List.of(sheet, sheet)));
            List<Element> resources = all(xml(files.get("imsmanifest.xml")).getDocumentElement(), "resource");
            assertEquals(2, resources.size());
            for (Element resource : resources) {
                assertEquals("imsqti_xmlv1p2", resource.getAttribute("type"));
                Document quiz = xml(files.get(resource.getAttribute("href")));
                assertEquals("questestinterop", quiz.getDocumentElement().getTagName());
                assertReads(sheet, all(quiz.getDocumentElement(), "item").stream().map(QuestionFormatTest::item).toList());
            }
        }
    }

    @Test
    void aQuizForCanvasIsValidQti() throws Exception {
        for (String text : Sheets.HOSTILE) {
            Map<String, byte[]> files = unzipped(QuestionFormat.CANVAS.quiz(List.of(Sheets.with(text))));
            files.remove("imsmanifest.xml");
            String quiz = new String(files.values().iterator().next(), StandardCharsets.UTF_8);
            assertEquals(List.of(), qtiErrors(quiz));
            assertFalse(qtiErrors(quiz.replace("respident=", "ident=")).isEmpty());
        }
    }

    private static List<String> qtiErrors(String quiz) throws Exception {
        String typed = quiz.replace("<questestinterop", "<!DOCTYPE questestinterop SYSTEM \"%s\"><questestinterop"
                .formatted(QuestionFormatTest.class.getResource("qti-choice.dtd")));
        SAXParserFactory parsers = SAXParserFactory.newInstance();
        parsers.setValidating(true);
        List<String> errors = new ArrayList<>();
        parsers.newSAXParser().parse(new InputSource(new StringReader(typed)), new DefaultHandler() {
            @Override
            public void error(SAXParseException invalid) {
                errors.add(invalid.getMessage());
            }
        });
        return errors;
    }

    private static Read item(Element item) {
        List<Element> labels = all(item, "response_label");
        List<String> ids = labels.stream().map(label -> label.getAttribute("ident")).toList();
        Element condition = all(item, "varequal").getFirst();
        assertEquals(all(item, "response_lid").getFirst().getAttribute("ident"), condition.getAttribute("respident"));
        assertEquals(
                all(item, "itemfeedback").getFirst().getAttribute("ident"),
                all(item, "displayfeedback").getFirst().getAttribute("linkrefid"));
        return new Read(
                shown(all(item, "mattext").getFirst().getTextContent()),
                labels.stream().map(label -> shown(label.getTextContent())).toList(),
                ids.indexOf(condition.getTextContent()));
    }

    @Test
    void theSameSheetGivesTheSameBytes() {
        QuestionSheet sheet = Sheets.with("x");
        for (QuestionFormat format : QuestionFormat.values()) {
            if (format.isForPeople()) {
                assertArrayEquals(format.key(sheet), format.key(Sheets.with("x")));
            } else {
                assertArrayEquals(format.quiz(List.of(sheet)), format.quiz(List.of(Sheets.with("x"))));
            }
        }
    }

    // ------------------------------------------------------------------------------------------------------- in common

    private static void assertReads(QuestionSheet sheet, List<Read> read) {
        assertEquals(sheet.questions().size(), read.size());
        for (int i = 0; i < read.size(); i++) {
            Question question = sheet.questions().get(i);
            assertEquals(question.right(), read.get(i).right());
            assertTrue(read.get(i).question().startsWith(normal(question.text())), read.get(i).question());
            assertEquals(question.answers().stream().map(answer -> normal(answer.line())).toList(), read.get(i).answers());
        }
    }

    /** What a browser shows of a piece of HTML; there is no element in it but ours. */
    private static String shown(String html) {
        org.jsoup.nodes.Document part = Jsoup.parseBodyFragment(html);
        assertEquals(0, part.select("script, img, answer").size(), html);
        return part.text();
    }

    private static String normal(String text) {
        return PrintableText.line(text, 2_000).replaceAll("\\s+", " ").strip();
    }

    private static Document xml(byte[] bytes) throws Exception {
        DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
        factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
        return factory.newDocumentBuilder().parse(new ByteArrayInputStream(bytes));
    }

    private static List<Element> all(Element in, String name) {
        NodeList nodes = in.getElementsByTagName(name);
        List<Element> all = new ArrayList<>();
        for (int i = 0; i < nodes.getLength(); i++) {
            all.add((Element) nodes.item(i));
        }
        return all;
    }

    private static Map<String, byte[]> unzipped(byte[] zip) throws Exception {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(zip))) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                files.put(entry.getName(), in.readAllBytes());
            }
        }
        return files;
    }
}
