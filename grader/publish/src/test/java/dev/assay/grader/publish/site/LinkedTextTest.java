package dev.assay.grader.publish.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.jsoup.nodes.Element;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which parts of an instructor's text become links. */
class LinkedTextTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Upload it to https://example.edu/a?b=1&c=2.       | https://example.edu/a?b=1&c=2
            (See www.example.edu/labs), or ask ta@example.edu | https://www.example.edu/labs mailto:ta@example.edu
            Push to git@example.edu:course/lab.git            | ''
            javascript://example.edu/%0aalert(1)              | ''
            <b>Zip</b> *your* [src](folder)                   | ''
            https://example.edu/"onclick="x                   | https://example.edu/
            """)
    void onlyWebAndEmailAddressesBecomeLinksAndTheTextStaysAsTyped(String text, String links) {
        Element element = new Element("dd");
        LinkedText.append(element, text);
        assertEquals(links, String.join(" ", element.children().eachAttr("href")));
        assertEquals(text, element.wholeText());
    }
}
