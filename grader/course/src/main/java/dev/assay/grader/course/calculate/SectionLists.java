package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.people.Person;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Tells who is in a section. It reads the class list's cells in the same way as the sections' deadlines do. */
public final class SectionLists {
    private final Ledger ledger;
    private final Sections sections;

    /** The ledger must have a course file. */
    public SectionLists(Ledger ledger) {
        this.ledger = ledger;
        sections = new Sections(ledger, ledger.course().orElseThrow().policy());
    }

    /** Whether a person is in one of the sections with these names, ignoring case. */
    public boolean isInAny(Person person, Collection<String> names) {
        List<String> cells = ledger.sections(person);
        Set<String> own = sections.names(cells);
        // A name such as "Mon, 10:00" contains a separator.
        own.addAll(cells);
        return names.stream().anyMatch(own::contains);
    }
}
