package dev.assay.grader.course.read.table;

import java.util.List;
import java.util.stream.Stream;

/** The titles of the columns that say who a row is about, in every kind of table. The preferred title comes first. */
public final class Columns {
    /** The ids that version 0.2.0 recognized. */
    public static final List<String> OLDER_IDS = titles("student, id, student id, sid, sis user id, id number,"
            + " id-nummer, matrikelnummer, user id, identifier, login, username, anmeldename, sis login id, login id");

    public static final List<String> IDS = Stream.concat(
                    OLDER_IDS.stream(),
                    titles("netid, sis id, student number, student no, matriculation number, org defined id").stream())
            .toList();
    public static final List<String> EMAIL = titles("email, email address, mail, e-mail-adresse");
    public static final List<String> NAME = titles("name, full name, student name, display name, vollständiger name");
    public static final List<String> FIRST_NAME = titles("first name, given name, vorname");
    public static final List<String> LAST_NAME = titles("last name, surname, family name, nachname");
    public static final List<String> GROUP = titles("group, group name, team, team name, groups, gruppe, gruppen");

    private Columns() {}

    private static List<String> titles(String list) {
        return List.of(list.split(", ", -1));
    }
}
