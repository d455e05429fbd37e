package dev.assay.grader.course;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.calculate.DoubtReason;
import dev.assay.grader.course.calculate.ProblemReason;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.calculate.RepairHistory;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.MarkedWork;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.UploadIdentity;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.update.Imports;
import dev.assay.grader.input.io.Folders;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A small course for each type of problem. The switch has no default, so a new type does not compile without one. */
record ProblemScenarios(FakeCourse course) {
    private static final String ON_TIME = "ada,full,2020-10-09 22:00\nbo,partial,2020-10-09 22:00\n";
    private static final Instant LATE = Instant.parse("2020-10-10T12:00:00Z");
    private static final String DOWNLOAD = "'submissions': 'in'";
    private static final String ROSTER = "'submissions': 'roster.csv'";
    private static final String RUBRIC = ROSTER + ", 'testPoints': 80, 'rubric': 'rubric.csv'";
    private static final String GROUPS = ROSTER + ", 'groups': 'groups.csv'";

    /** The causes that share their reason with another one, by the names under which acceptances are stored. */
    static final Map<String, ProblemReason> FURTHER_CAUSES = Map.ofEntries(
            Map.entry("MIXED_VERSIONS", ProblemType.CHANGED_LAB),
            Map.entry("NO_RUBRIC_POINTS", ProblemType.UNMARKED),
            Map.entry("EMPTY_RUBRIC_CELL", ProblemType.UNMARKED),
            Map.entry("UNFINISHED_RUN", ProblemType.UNLISTED_REPOSITORIES),
            Map.entry("ONLY_OTHER_BRANCH", DoubtReason.OTHER_BRANCH),
            Map.entry("REPAIR_READ_AGAIN", DoubtReason.CHANGED_AFTER_WITHDRAWAL),
            Map.entry("OTHER_TIME_ZONE", ProblemType.DISTANT_TIME),
            Map.entry("LEFTOVER_ATTEMPT", ProblemType.OVERWRITTEN_ATTEMPT),
            Map.entry("LEFTOVER_MEMBER", ProblemType.UNCLEAR_GROUP),
            Map.entry("TWO_GROUPS", ProblemType.UNCLEAR_GROUP),
            Map.entry("SPLIT_GROUP", ProblemType.UNCLEAR_GROUP),
            Map.entry("SIMILAR_GROUPS", ProblemType.UNCLEAR_GROUP),
            Map.entry("IMPLAUSIBLE_TEAM", ProblemType.DOUBTFUL_GROUP),
            Map.entry("MISSING_REPOSITORY", ProblemType.UNREAD_PUSHES),
            Map.entry("NOT_IN_DOWNLOAD", ProblemType.WORKSHEET_MISMATCH),
            Map.entry("REOPENED", ProblemType.NOT_SUBMITTED),
            Map.entry("ERASED_UPLOADER", ProblemType.EARLIER_DOWNLOAD),
            Map.entry("UNTOUCHED_TEMPLATE", ProblemType.UNTOUCHED_STARTER),
            Map.entry("SHALLOW_CLONE", DoubtReason.UNREAD_HISTORY),
            Map.entry("TOO_MANY_ATTEMPTS", DoubtReason.TOO_MANY_COMMITS),
            Map.entry("ACTION_BEFORE_GOALS", DoubtReason.CONTRADICTED_ACTION),
            Map.entry("UNUSED_CORRECTION", DoubtReason.OUTDATED_CORRECTION));

    private interface Scenario {
        void run() throws Exception;
    }

    /** Writes a course without any problem. */
    void prepare() throws Exception {
        course.project("full", 100);
        course.project("partial", 60);
        course.write("class.csv", "student,name\nada,Ada Quill\nbo,\n");
        course.write("roster.csv", "student,path,submitted_at\n" + ON_TIME);
        course.zone = Optional.of(ZoneId.of("Europe/Berlin"));
    }

    /** Changes it so that it has a problem of this type. */
    void cause(ProblemReason type) throws Exception {
        Scenario scenario = switch (type) {
            case ProblemType.UNGRADED ->
                () -> {
                    course.scoresBeforeInterruption = 0;
                    roster(ON_TIME);
                };
            case ProblemType.UPLOAD_MISSING -> () -> roster("ada,typo,2020-10-09 22:00");
            case ProblemType.DOUBTFUL_ROW -> () -> roster("ada,full,2020-10-09 22:00\nbo,partial,yesterday");
            case ProblemType.UNREAD_SUBMISSIONS ->
                () -> {
                    roster(ON_TIME);
                    roster("ada,full,yesterday");
                };
            case ProblemType.UNLISTED_REPOSITORIES ->
                () -> {
                    roster(ON_TIME);
                    course.store
                            .history()
                            .record("kv", ProblemType.UNLISTED_REPOSITORIES.setting(), "school: HTTP 502");
                };
            case ProblemType.UNREAD_PUSHES ->
                () -> push(1, "ada", "commit c0ffee, pushed at 2020-10-10T12:00:00Z", true);
            case ProblemType.RENAMED_REPOSITORY ->
                () -> {
                    push(1, "ada", "", true);
                    push(1, "bo", "", true);
                };
            case DoubtReason.OTHER_BRANCH -> () -> otherBranch("bo");
            case DoubtReason.LATE_MERGE ->
                () -> {
                    update();
                    String digest =
                            course.book.ledger().counted("kv", "ada").getFirst().digest();
                    Optional<Instant> onTime = Optional.of(LATE.minusSeconds(200_000));
                    push(
                            repository("bo", new Push.Branch("work", "beef", digest, onTime, true, false)),
                            LATE,
                            "",
                            true);
                };
            case DoubtReason.STAFF_SUBMISSION, ProblemType.STAFF_PUSH, ProblemType.UNKNOWN_PUSHER ->
                () -> {
                    course.store.history().record("", Setting.GITHUB_TOKEN_OWNERS, "teacher");
                    push(
                            repository("bo"),
                            type == DoubtReason.STAFF_SUBMISSION ? LATE.minusSeconds(200_000) : LATE,
                            type == ProblemType.UNKNOWN_PUSHER ? "tutor" : "teacher",
                            true);
                };
            case DoubtReason.UNREAD_TESTS ->
                () -> {
                    roster(ON_TIME);
                    GradingSettings.recordGoals(course.book, "kv", true);
                    Folders.delete(course.folder.resolve("partial"));
                    update();
                };
            case DoubtReason.UNRECORDED_PUSH -> () -> push(1, "bo", "", false);
            case DoubtReason.SEVERAL_REPOSITORIES ->
                () -> {
                    push(repository("bo"), LATE.minusSeconds(50_400), "", true);
                    push(2, "bo", "", true);
                    edit("best", "last");
                };
            case ProblemType.UNREAD_GROUPS -> () -> update(GROUPS, "");
            case ProblemType.UNREAD_RUBRIC -> () -> rubric("ada,\"report");
            case ProblemType.OTHER_SETTINGS ->
                () -> {
                    roster(ON_TIME);
                    new GradingSettings("other points", "").record(course.book, "kv", "newer");
                };
            case ProblemType.CHANGED_LAB ->
                () -> {
                    roster(ON_TIME);
                    new GradingSettings("", "").record(course.book, "kv", "newer");
                };
            case ProblemType.CHANGED_HINTS ->
                () -> {
                    GradingSettings.recordVersion(course.book, "kv", "lab", () -> "same tests");
                    GradingSettings.recordVersion(course.book, "kv", "newer", () -> "same tests");
                    cause(ProblemType.CHANGED_LAB);
                    rescore("newer", "graded", "passed", "ada");
                };
            case ProblemType.OLD_COPY ->
                () -> {
                    rubric("ada,report,5,x");
                    rubric("ada,report,6,x");
                    Files.setLastModifiedTime(
                            course.write("rubric.csv", "student,item,points,reason\nada,report,5,x"),
                            FileTime.fromMillis(0));
                    Files.setLastModifiedTime(course.folder.resolve("course.json"), FileTime.fromMillis(0));
                    course.update();
                };
            case ProblemType.WORKSHEET_MISMATCH ->
                () -> {
                    moodle("Submitted for grading", 9);
                    moodle("Submitted for grading", 11);
                };
            case ProblemType.NOT_SUBMITTED -> () -> unsubmitted("Draft");
            case ProblemType.LATER_DEADLINE ->
                () -> moodle("Submitted for grading - Extension granted until: 12 October 2020 12:00", 11);
            case ProblemType.ASSUMED_TIME_ZONE ->
                () -> {
                    moodle("Submitted for grading", 9);
                    edit("23:59", "23:59 +02:00");
                    edit("\"Europe/Berlin\"", "null");
                };
            case DoubtReason.NO_TIME -> () -> download("ada", 100);
            case DoubtReason.LATE_IN_CANVAS ->
                () -> {
                    course.write("in/quillada_LATE_4711_5_Solution.java", "package kv; class Solution {} // worth 90");
                    update(DOWNLOAD, "");
                };
            case DoubtReason.CPU_TIME -> () -> rescore("lab", "graded", "spent", "ada");
            case DoubtReason.TRUSTED_METHOD ->
                () -> rescoreWithRule("lab", "graded", "skipped", Scorecard.TRUSTED_METHOD, "ada");
            case DoubtReason.UNSUPPORTED_CALL ->
                () -> rescoreWithRule("lab", "graded", "failed", Scorecard.UNSUPPORTED_CALL, "ada");
            case DoubtReason.FORBIDDEN_CALL -> () -> regradeInStandardRuntime("ada", "FORBIDDEN", "-", "-");
            case DoubtReason.LOWERED_SCORE -> () -> regradeInStandardRuntime("ada", "-", "-", "assertion");
            case ProblemType.UNMARKED -> () -> rubric("ada,report,5,x");
            case ProblemType.UNPUBLISHED, ProblemType.CHANGED_WORK ->
                () -> {
                    rubric("bo,report,5,x");
                    Attempt marked = course.book.ledger().attempts("kv").getFirst();
                    MarkedWork work = new MarkedWork(
                            type == ProblemType.UNPUBLISHED ? marked.digest() : "other-sources", List.of());
                    course.decide(
                            new Decision.ItemPoints("kv", marked.stored().account(), work, "report", Optional.of(500)));
                };
            case ProblemType.ONLY_MANUAL_POINTS ->
                () -> {
                    rubric("ada,report,5,x");
                    course.decide(new Decision.WithdrawRun(
                            course.book.ledger().runs("kv").getLast().number()));
                };
            case ProblemType.INVALID_POINTS -> () -> rubric("ada,report,good,x");
            case ProblemType.DOUBTFUL_ITEM -> () -> declared("'demo': {'max': 10}");
            case ProblemType.OUT_OF_RANGE -> () -> declared("'report': {'max': 4}");
            case ProblemType.DOUBTFUL_GROUP -> () -> groups("ada,solo\nbo,solo");
            case ProblemType.REUSED_RUBRIC ->
                () -> {
                    declared("'report': {'max': 10}");
                    edit("\"labs\": {", "\"labs\": {\"later\": {\"rubric\": \"rubric.csv\"}, ");
                };
            case ProblemType.SET_ON_OTHER_SCALE ->
                () -> {
                    update(ROSTER + ", 'maxPoints': 20", "'bo': {'grade': {'kv': {'points': 18, 'reason': 'x'}}}");
                    edit("\"maxPoints\": 20", "\"maxPoints\": 100");
                };
            case ProblemType.SEVERAL_SUBMITTERS ->
                () -> {
                    course.project("weak", 30);
                    roster("bo,weak,2020-10-09 21:00\nada,full,2020-10-09 22:00");
                    groups("ada,Monday\nbo,Monday");
                };
            case ProblemType.DROPPED_BUT_LISTED -> () -> update(ROSTER, "'bo': {'dropped': 'Left.'}");
            case ProblemType.UNLISTED -> () -> roster("cy,full,2020-10-09 22:00");
            case ProblemType.AMBIGUOUS_ACCOUNTS ->
                () -> {
                    course.write(
                            "class.csv",
                            "student,name,email\nk1,Kim Lee,\nk2,Kim Lee,\nm1,Max Roe,m@example.org\nm2,Eva Poe,m@example.org\n4711,Li Wei,\n");
                    course.write("in/brownalice_4711_5_Solution.java", "package kv; class Solution {} // worth 90");
                    download("Kim Lee", 100);
                };
            case ProblemType.DISPUTED_ACCOUNT -> () -> update(ROSTER, "'ada': {'accounts': ['bo']}");
            case ProblemType.UNCLEAR_GROUP -> () -> furtherCause("TWO_GROUPS");
            case ProblemType.GROUP_OR_STUDENT ->
                () -> {
                    groups("ada,bo");
                    rubric("bo,report,5,x");
                    update(RUBRIC + ", 'groups': 'groups.csv'", "");
                };
            case ProblemType.POINTS_TWICE -> () -> rubric("ada,report,1,x\nada,Report,2.5,x");
            case ProblemType.CONTRADICTORY_RULES -> () -> update(ROSTER, """
                    'bo': {'excused': ['kv'], 'grade': {'kv': {'points': 1, 'reason': 'x'}}},
                    'ada': {'extraDays': {'kv': 1}, 'grade': {'kv': {'points': 1, 'reason': 'x'}}},
                    'Ada Quill': {'extraDays': {'kv': 2}, 'grade': {'kv': {'points': 2, 'reason': 'y'}}}""");
            case DoubtReason.CONTRADICTED_ACTION ->
                () -> {
                    roster(ON_TIME);
                    course.decide(new Decision.Withdraw(course.latest("ada")));
                    roster("ada,full,2020-10-09 21:00");
                };
            case DoubtReason.CHANGED_AFTER_WITHDRAWAL ->
                () -> {
                    roster(ON_TIME);
                    course.decide(new Decision.Withdraw(course.latest("ada")));
                    course.project("full", 90);
                    update();
                };
            case ProblemType.ABOVE_MAXIMUM -> () -> rubric("ada,report,25,x\nbo,report,25.5,x");
            case DoubtReason.BACKDATED_COMMIT ->
                () -> {
                    for (int hour : List.of(12, 13)) {
                        course.project("in/kv-ada", hour);
                        course.commit("in/kv-ada", "2020-10-08T" + hour + ":00:00+02:00");
                        update(DOWNLOAD, "");
                    }
                };
            case ProblemType.OVERWRITTEN_ATTEMPT ->
                () -> {
                    roster(ON_TIME);
                    course.project("partial", 90);
                    roster(ON_TIME + "bo,partial,2020-10-12 22:00");
                };
            case DoubtReason.CHANGED_UPLOAD ->
                () -> {
                    roster(ON_TIME);
                    course.project("partial", 90);
                    roster(ON_TIME);
                };
            case DoubtReason.NOT_TESTED -> () -> receipt(List.of("Calc.rar was left out"), List.of());
            case ProblemType.NOT_WRITTEN -> () -> receipt(List.of(), List.of("kv.Lock"));
            case ProblemType.UNTOUCHED_STARTER -> () -> receipt(List.of(), List.of(), List.of(), true);
            case DoubtReason.DOUBTFUL_COPY ->
                () -> receipt(List.of(), List.of(), List.of(new Receipt.Copy("old/", "old", false)), false);
            case ProblemType.BROKEN_COPY -> this::brokenCopy;
            case ProblemType.UNREAD_REPAIR ->
                () -> {
                    update();
                    course.store.history().record("kv", Setting.UNREAD_REPAIRS, "bo\tedited");
                };
            case ProblemType.WITHHELD_BY_STAFF -> () -> update(ROSTER, "'bo': {'withhold': {'kv': 'Under review.'}}");
            case DoubtReason.LOWERED_GRADE ->
                () -> {
                    update();
                    edit("2020-10-09 23:59", "2020-10-08 23:59");
                };
            case DoubtReason.UNREAD_AT_DEADLINE ->
                () -> {
                    update(ROSTER + ", 'github': {'organization': 'uni'}", "");
                    course.store.history().record("kv", Setting.GITHUB_READ, "2020-10-09T12:00:00Z");
                };
            case DoubtReason.SERVER_OUTAGE ->
                () -> {
                    course.write("roster.csv", "student,path,submitted_at\nada,full,2020-10-09 22:00\n");
                    update(ROSTER + ", 'uploads': {}", "");
                    course.store.uploads().beat(Instant.parse("2020-10-09T12:00:00Z"));
                    course.store.uploads().beat(LATE);
                };
            case ProblemType.UPLOAD_WAITING ->
                () -> {
                    update();
                    byte[] zip = {1};
                    course.store
                            .uploads()
                            .add(
                                    new ServerUpload(
                                            "1",
                                            "kv",
                                            "ada",
                                            LATE,
                                            Sha256.hex(zip),
                                            "",
                                            "",
                                            List.of(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            false,
                                            false,
                                            Optional.empty()),
                                    zip);
                };
            case DoubtReason.BEHIND_UPSTREAM -> () -> finding(CloneFinding.Kind.UPSTREAM, "newer");
            case DoubtReason.UNCOMMITTED_EDITS -> () -> finding(CloneFinding.Kind.UNCOMMITTED, "edited");
            case DoubtReason.TOO_MANY_COMMITS -> () -> finding(CloneFinding.Kind.TOO_MANY_COMMITS, "");
            case DoubtReason.UNREAD_HISTORY -> () -> finding(CloneFinding.Kind.UNREADABLE, "");
            case ProblemType.ATTEMPT_AFTER_REPAIR -> () -> attemptAfterRepairOf("2020-10-08 12:00");
            case ProblemType.CONFLICTING_REPAIRS ->
                () -> {
                    update();
                    String work =
                            course.book.ledger().counted("kv", "bo").getLast().work();
                    course.store
                            .history()
                            .addUndone(Entry.of(Decision.Repair.none("kv", "bo", work), ""), RepairHistory.SET_ASIDE);
                };
            case ProblemType.DISTANT_TIME -> () -> roster("ada,full,2019-10-09 22:00");
            case ProblemType.NOTHING_GRADABLE, ProblemType.UNGRADABLE ->
                () -> {
                    rescore("lab", "ungradable", "ungraded", "ada", "bo");
                    groups("ada,red\nbo,red");
                    course.accept(DoubtReason.NOT_TESTED);
                };
            case DoubtReason.OUTDATED_CORRECTION ->
                () -> {
                    roster(ON_TIME);
                    correct(95_00, 90_50);
                };
            case ProblemType.LEFTOVER_POINTS ->
                () -> {
                    rubric("ada,report,5,x");
                    course.award("demo.csv", "ada", "demo", 2_00, "");
                };
            case ProblemType.UNKNOWN_RECIPIENT -> () -> rubric("adda,report,5,x");
            case ProblemType.UNKNOWN_STUDENT ->
                () -> {
                    course.write("class.csv", "student,name\nada,Kim Lee\nbo,Kim Lee\n");
                    update(ROSTER, "'adda': {'extraDays': {'kv': 1}}, 'Kim Lee': {'excused': ['kv']}");
                };
            case ProblemType.UNKNOWN_LAB ->
                () -> {
                    update(ROSTER, "'bo': {'excused': ['kvv']}");
                    edit("\"labs\": {", "\"labs\": {\"kvs\": {\"due\": \"2020-10-01 12:00\"}, ");
                };
            case ProblemType.UNKNOWN_CAP -> () -> update(ROSTER + ", 'caps': [{'part': 'Z', 'max': 50}]", "");
            case ProblemType.UNKNOWN_SECTION ->
                () -> update(ROSTER + ", 'sectionDue': {'Tue': '2020-10-08 12:00'}", "");
            case DoubtReason.UNDECLARED_SECTION ->
                () -> {
                    cause(DoubtReason.UNCLEAR_SECTION);
                    edit("\"labs\": {", "\"sections\": {\"Tue\": {}}, \"labs\": {");
                    course.write("class.csv", "student,section\nada,Tue and Honors\nbo,Tue\n");
                    course.update();
                };
            case DoubtReason.CHANGED_SECTION ->
                () -> {
                    cause(DoubtReason.UNCLEAR_SECTION);
                    course.write("class.csv", "student,section\nada,Wed\nbo,Tue\ncy,Wed\n");
                    course.update();
                };
            case DoubtReason.UNMOVED_SECTION ->
                () -> {
                    cause(DoubtReason.UNCLEAR_SECTION);
                    edit("2020-10-09", "2020-10-16");
                };
            case DoubtReason.UNCLEAR_EXTENSION ->
                () -> {
                    course.write("class.csv", "student,section\nada,Tue\nbo,Wed\n");
                    update(ROSTER + ", 'sectionDue': {'Tue': '2020-10-08 12:00', 'Wed': '2020-10-10 12:00Z'}", "");
                    Source source = Source.of("kv", Source.Role.COMMAND, "worksheet", course.zone);
                    Fact date = new Fact("ada", Fact.Kind.DEADLINE, LATE.toString());
                    course.store.readings().add(new Reading(source, List.of(date), List.of()), List.of(), List.of());
                };
            case DoubtReason.EARLIER_THAN_CANVAS ->
                () -> {
                    course.write("in/quillada_4711_5_Solution.java", "package kv; class Solution {} // worth 90");
                    update(DOWNLOAD, "");
                    edit("2020-10-09", "2020-10-02");
                };
            case DoubtReason.UNCLEAR_SECTION ->
                () -> {
                    course.write("class.csv", "student,section\nada,Tue\nbo,\ncy,Wed\n");
                    cause(ProblemType.UNKNOWN_SECTION);
                };
            case ProblemType.RENAMED_ASSIGNMENT ->
                () -> {
                    update();
                    edit("\"kv\": {", "\"kv-a\": {\"lab\": \"kv\", ");
                };
            case ProblemType.LAB_NOT_FOUND ->
                () -> {
                    roster(ON_TIME);
                    CourseFolder files = new CourseFolder(
                            CourseJson.read(course.folder.resolve("course.json")), course.book, _ -> {});
                    files.settingFiles("kv").record(Optional.of(course.folder.resolve("gone")));
                    files.checkIsCurrent(List.of());
                };
            case ProblemType.POINTS_WITHOUT_WORK ->
                () -> {
                    roster("ada,full,2020-10-09 22:00");
                    rubric("ada,report,5,x\nbo,report,5,x");
                };
            case ProblemType.DEFAULT_GROUP -> () -> groups("ada,Default group");
            case ProblemType.WEAK_MATCH -> () -> download("Ada Quill", 100);
            case ProblemType.UNLISTED_WITHOUT_WORK -> () -> roster(ON_TIME + "cy,,");
            case ProblemType.LEFT_CLASS_LIST ->
                () -> {
                    roster(ON_TIME);
                    course.write("class.csv", "student\nada\n");
                    course.update();
                };
            case ProblemType.ALL_WITHDRAWN ->
                () -> {
                    download("ada", 100);
                    course.decide(new Decision.WithdrawRun(
                            course.book.ledger().runs("kv").getLast().number()));
                };
            case ProblemType.NO_ZERO_YET, ProblemType.SKIPPED_ENTRY ->
                () -> {
                    course.project("in/ada", 100);
                    course.write("in/bo.java", "class Solution {}");
                    update(DOWNLOAD + ", 'missing': 'zero'", "");
                };
            case ProblemType.REUSED_DOWNLOAD ->
                () -> {
                    download("ada", 100);
                    course.project("copy/ada", 100);
                    edit("\"labs\": {", "\"labs\": {\"later\": {\"lab\": \"kv\", \"submissions\": \"copy\"}, ");
                };
            case ProblemType.EARLIER_DOWNLOAD ->
                () -> {
                    download("ada", 100);
                    Files.move(course.folder.resolve("in/ada"), course.folder.resolve("removed"));
                    download("bo", 60);
                };
            case ProblemType.NO_DEADLINE ->
                () -> {
                    roster(ON_TIME);
                    edit("\"2020-10-09 23:59\"", "null");
                };
            case ProblemType.TOO_LATE -> () -> roster("ada,full,2020-10-20 22:00");
        };
        scenario.run();
    }

    /** Changes it so that it has a problem with one of the {@link #FURTHER_CAUSES}. */
    void furtherCause(String name) throws Exception {
        Scenario scenario = switch (name) {
            case "MIXED_VERSIONS" -> () -> rescore("newer", "graded", "passed", "ada");
            case "NO_RUBRIC_POINTS" -> () -> rubric("ada,report,5,x");
            case "EMPTY_RUBRIC_CELL" -> () -> rubric("ada,report,,x\nbo,report,5,x");
            case "UNFINISHED_RUN" ->
                () -> {
                    roster(ON_TIME);
                    try (Connection connection = course.store.source().getConnection();
                            Statement statement = connection.createStatement()) {
                        statement.execute("update run set finished = 0");
                        // An open store reads a run again only after such a count.
                        statement.execute("insert into change_count values ('REWRITES', 1)");
                        statement.execute("update change_count set changes = changes + 1");
                    }
                };
            case "ONLY_OTHER_BRANCH" -> () -> otherBranch("cy");
            case "REPAIR_READ_AGAIN" -> () -> attemptAfterRepairOf("2020-10-09 22:00");
            case "OTHER_TIME_ZONE" ->
                () -> {
                    course.zone = Optional.of(ZoneId.of("Asia/Tokyo"));
                    gradeEarlier();
                };
            case "LEFTOVER_ATTEMPT" -> this::gradeEarlier;
            case "LEFTOVER_MEMBER" ->
                () -> {
                    course.importGroups(course.write("old.csv", "student,group\nada,red\nbo,red"), "kv");
                    groups("ada,red");
                };
            case "TWO_GROUPS" -> () -> groups("ada,red\nbo,red\nada,blue\nbo,");
            case "SPLIT_GROUP" ->
                () -> {
                    course.write("a.csv", "student,group\nada,red");
                    course.write("b.csv", "student,group\nbo,red");
                    update(ROSTER + ", 'groups': ['a.csv', 'b.csv']", "");
                };
            case "SIMILAR_GROUPS" -> () -> groups("ada,red\nbo,Red");
            case "IMPLAUSIBLE_TEAM" ->
                () -> {
                    course.project("weak", 30);
                    roster(ON_TIME + "cy,weak,2020-10-09 23:00");
                    groups("ada,Monday\nbo,Monday\ncy,Monday");
                };
            case "MISSING_REPOSITORY" -> () -> push(repository("bo").missing(LATE), LATE, "", true);
            case "NOT_IN_DOWNLOAD" ->
                () -> {
                    course.write("class.csv", "student,email\nada,ada@example.org\nbo,bo@example.org\n");
                    moodle("Submitted for grading", 9);
                };
            case "REOPENED" -> () -> unsubmitted("Reopened");
            case "ERASED_UPLOADER" ->
                () -> {
                    groups("ada,red\nbo,red");
                    course.book.erase(course.person("ada"), "On request.");
                };
            case "UNTOUCHED_TEMPLATE" ->
                () -> {
                    push(repository("cy"), LATE, "", true);
                    course.store
                            .history()
                            .record(
                                    "kv",
                                    Setting.GITHUB_TEMPLATES,
                                    course.book
                                            .ledger()
                                            .counted("kv", "ada")
                                            .getFirst()
                                            .digest());
                };
            case "SHALLOW_CLONE" -> () -> finding(CloneFinding.Kind.SHALLOW, "");
            case "TOO_MANY_ATTEMPTS" -> () -> finding(CloneFinding.Kind.TOO_MANY_ATTEMPTS, "older");
            case "ACTION_BEFORE_GOALS" ->
                () -> {
                    roster(ON_TIME);
                    course.decide(new Decision.Retime(course.latest("bo"), LATE));
                    GradingSettings.recordGoals(course.book, "kv", true);
                    course.project("partial", 70);
                    update();
                };
            case "UNUSED_CORRECTION" ->
                () -> {
                    roster("ada,partial,2020-10-08 12:00\n" + ON_TIME);
                    correct(0, 100_00);
                };
            default -> throw new IllegalArgumentException(name);
        };
        scenario.run();
    }

    /** Updates the course without changing a file. */
    void update() throws Exception {
        update(ROSTER, "");
    }

    private void otherBranch(String account) throws Exception {
        update();
        course.store
                .pushes()
                .add(
                        "kv",
                        List.of(repository(
                                account, new Push.Branch("draft", "c0ffee", "other", Optional.empty(), false, false))),
                        List.of(),
                        List.of());
    }

    private void attemptAfterRepairOf(String time) throws Exception {
        roster("ada,partial," + time + "\n" + ON_TIME);
        List<Attempt> attempts = course.book.ledger().counted("kv", "ada");
        course.decide(new Decision.Repair(
                "kv", "ada", attempts.getFirst().work(), attempts.getLast().digest(), 1, "", List.of()));
        course.update();
    }

    private void update(String labFields, String students) throws Exception {
        String json = """
            {'schema': 'assay/course/v1', 'timeZone': 'Europe/Berlin', 'classList': 'class.csv', 'attempts': 'best',
             'late': {'percentPerDay': 10, 'mostDays': 5},
             'labs': {'kv': {'due': '2020-10-09 23:59', %s}}, 'students': {%s}}
            """.formatted(labFields, students).replace('\'', '"');
        course.write("course.json", json);
        course.update();
    }

    private void edit(String old, String now) throws Exception {
        course.write(
                "course.json",
                Files.readString(course.folder.resolve("course.json")).replace(old, now));
        course.update();
    }

    void roster(String rows) throws Exception {
        course.write("roster.csv", "student,path,submitted_at\n" + rows);
        update();
    }

    private void rubric(String rows) throws Exception {
        course.write("rubric.csv", "student,item,points,reason\n" + rows);
        update(RUBRIC + ", 'items': {'report': {'max': 1000}, 'demo': {'max': 5, 'optional': true}}", "");
    }

    private void declared(String items) throws Exception {
        course.write("rubric.csv", "student,item,points\nada,report,5\nbo,report,4");
        update(RUBRIC + ", 'items': {" + items + "}", "");
    }

    private void groups(String rows) throws Exception {
        course.write("groups.csv", "student,group\n" + rows);
        update(GROUPS, "");
    }

    private void download(String student, int points) throws Exception {
        course.project("in/" + student, points);
        update(DOWNLOAD, "");
    }

    private void gradeEarlier() throws Exception {
        course.write("old.csv", "student,path,submitted_at\nbo,full,2020-10-08 22:00");
        course.grade("old.csv");
        update();
    }

    private void unsubmitted(String status) throws Exception {
        moodle(status, 9);
        update(DOWNLOAD + ", 'worksheet': 'sheet.csv'", "'ada': {'grade': {'kv': {'points': 1, 'reason': 'x'}}}");
    }

    /** Both students are in the worksheet, and only Ada is in the download. */
    private void moodle(String status, int day) throws Exception {
        course.project("in/Ada Quill_7_assignsubmission_file", 100);
        course.write("sheet.csv", """
                Identifier,Full name,Email address,Status,Grade,Maximum grade,Last modified (submission)
                Participant 7,Ada Quill,ada@example.org,%1$s,,100.00,%2$d October 2020 12:00
                Participant 8,Bo Lind,bo@example.org,%1$s,,100.00,%2$d October 2020 12:00
                """.formatted(status, day));
        update(DOWNLOAD + ", 'worksheet': 'sheet.csv'", "");
    }

    /** A late push of the code that scores 100. */
    private void push(long repository, String account, String failure, boolean isRecorded) throws Exception {
        push(new Push.Repository(repository, account, "main", failure, List.of()), LATE, "", isRecorded);
    }

    private static Push.Repository repository(String account, Push.Branch... branches) {
        return new Push.Repository(1, account, "main", "", List.of(branches));
    }

    private void push(Push.Repository repository, Instant time, String pusher, boolean isRecorded) throws Exception {
        String account = repository.account();
        update();
        String digest = course.book.ledger().counted("kv", "ada").getFirst().digest();
        course.store
                .pushes()
                .add(
                        "kv",
                        List.of(repository),
                        List.of(new Push(repository.id(), account, "c0ffee", time, isRecorded, 0, digest, pusher, "")),
                        List.of(new Submission(account, digest, Optional.of(time), "kv-" + account, 0, 0)));
        update();
    }

    private void correct(int points, int computed) {
        course.decide(new Decision.Correct(
                course.latest("ada"),
                Optional.empty(),
                Optional.of(points),
                Optional.of(computed),
                Optional.empty(),
                Optional.empty(),
                false));
    }

    /** Reading Bo's clone has found something with the time of his attempt. */
    private void finding(CloneFinding.Kind kind, String sources) throws Exception {
        update();
        Instant time =
                course.book.ledger().counted("kv", "bo").getLast().storedAt().orElseThrow();
        Fact fact = new Fact("bo", Fact.Kind.UNMERGED_BRANCHES, new CloneFinding(kind, sources, time, "").line());
        Source source = Source.of("kv", Source.Role.COMMAND, "clones", course.zone);
        Imports.add(course.book, new Reading(source, List.of(fact), List.of()));
    }

    private void receipt(List<String> doubts, List<String> unwritten) throws Exception {
        receipt(doubts, unwritten, List.of(), false);
    }

    private void receipt(List<String> doubts, List<String> unwritten, List<Receipt.Copy> copies, boolean isStarter)
            throws Exception {
        update();
        Submission row = course.book.ledger().counted("kv", "bo").getLast().stored();
        Fact fact = new Receipt(
                        row.digest(), "", doubts, unwritten, List.of(), "", UploadIdentity.UNKNOWN, copies, isStarter)
                .fact("bo");
        Imports.add(
                course.book,
                new Reading(Source.of("kv", Source.Role.COMMAND, "more", course.zone), List.of(fact), List.of(row)));
    }

    private void brokenCopy() throws Exception {
        Receipt.Copy copy = new Receipt.Copy("old/", "old", false);
        receipt(List.of(), List.of(), List.of(copy), false);
        Attempt attempt = course.book.ledger().counted("kv", "bo").getLast();
        GradeKey key = new GradeKey(copy.sources(), attempt.grade().key().identity());
        byte[] json = new String(FakeCourse.score(0), StandardCharsets.UTF_8)
                .replace("\"graded\"", "\"ungradable\"")
                .getBytes(StandardCharsets.UTF_8);
        course.store.keep(key, json, attempt.grade().cost(), Map.of());
        course.store.note("kv", Submission.ofCopy(attempt.stored(), copy.sources()), key, json);
    }

    /** Gives Bo's attempt a spare copy, and a score in the standard runtime for each of the two. */
    void spareCopyInStandardRuntime(List<String> ownRules, List<String> copyRules) throws Exception {
        Receipt.Copy copy = new Receipt.Copy("old/", "old", false);
        receipt(List.of(), List.of(), List.of(copy), false);
        Submission own = course.book.ledger().counted("kv", "bo").getLast().stored();
        regradeWith("same", own, ownRules.toArray(String[]::new));
        regradeWith("same", Submission.ofCopy(own, copy.sources()), copyRules.toArray(String[]::new));
    }

    private void rescore(String labDigest, String status, String testStatus, String... students) throws Exception {
        rescoreWithRule(labDigest, status, testStatus, Scorecard.CPU_TIME, students);
    }

    /** Ada submits this project on time, and then one that fails after an unsupported call. */
    void failAfter(String project, String time) throws Exception {
        course.project("final", 90);
        roster("ada,%s,2020-10-08 22:00\nada,final,%s\nbo,partial,2020-10-09 22:00".formatted(project, time));
        rescoreWithRule("lab", "graded", "failed", Scorecard.UNSUPPORTED_CALL, "ada");
    }

    /** Replaces the score of a student's last attempt. Its three tests are worth 20, 40 and 40, and pass with "-". */
    void regradeInStandardRuntime(String student, String... rules) throws Exception {
        update();
        regradeInStandardRuntime(
                course.book.ledger().counted("kv", student).getLast().stored(), rules);
    }

    void regradeInStandardRuntime(Submission stored, String... rules) {
        regradeWith("build " + course.store.writes(), stored, rules);
    }

    /** The same grader and rules give the same score again, as after a revert. */
    void regradeWith(String grader, Submission stored, String... rules) {
        regradeWithRefusals(grader, stored, "", rules);
    }

    /** Gives an attempt a score whose last test has reached a forbidden call of this class. */
    void refuseClass(Submission stored, String className) {
        String refusal = """
                {"file": "Store.java", "line": 1, "rule": "forbidden-call", "message": "", "instead": "",
                 "classes": [{"name": "%s", "kind": "allowable"}]}""".formatted(className);
        regradeWithRefusals("refusing", stored, refusal, "-", "-", "FORBIDDEN");
    }

    private void regradeWithRefusals(String grader, Submission stored, String refusals, String... rules) {
        List<String> tests = new ArrayList<>();
        int total = 0;
        for (int i = 0; i < rules.length; i++) {
            int max = i == 0 ? 2000 : 4000;
            boolean passes = rules[i].equals("-");
            total += passes ? max : 0;
            tests.add("""
                    {"id": "A%d", "part": "A", "title": "", "visibility": "hidden", "status": "%s", "score": %d, "max": %d,
                     "schedules": 1, "schedule": null, "line": null, "message": null, "needs": [], "rule": "%s"}""".formatted(i + 1, passes ? "passed" : "failed", passes ? max : 0, max, rules[i]));
        }
        byte[] json =
                """
                {"lab": {"id": "kv", "title": "", "version": "1", "digest": "", "runtime": "standard"},
                 "grader": {"version": "%s", "jdk": ""}, "submission": {"files": []}, "status": "graded", "score": %d,
                 "max": 10000, "parts": [], "tests": [%s], "diagnostics": [], "refusals": [%s]}""".formatted(grader, total, String.join(",", tests), refusals).getBytes(StandardCharsets.UTF_8);
        GradeKey key =
                new GradeKey(stored.digest(), new GradeInputs("lab", grader, "25", Optional.empty(), Optional.empty()));
        course.store.keep(key, json, new StoredGrade.Cost(1, 1), Map.of());
        course.store.note("kv", stored, key, json);
    }

    private void rescoreWithRule(String labDigest, String status, String testStatus, String rule, String... students)
            throws Exception {
        update();
        byte[] json = """
                {"lab": {"id": "kv", "title": "", "version": "1", "digest": ""}, "grader": {"version": "", "jdk": ""},
                 "submission": {"files": []}, "status": "%s", "score": 0, "max": 10000, "parts": [],
                 "tests": [{"id": "A1", "part": "A", "title": "", "visibility": "hidden", "status": "%s", "score": 0,
                            "max": 10000, "schedules": 1, "schedule": null, "line": null, "message": null,
                            "needs": [], "rule": "%s"}],
                 "diagnostics": [], "refusals": []}""".formatted(status, testStatus, rule).getBytes(StandardCharsets.UTF_8);
        for (String student : students) {
            Submission stored =
                    course.book.ledger().counted("kv", student).getLast().stored();
            GradeKey key = new GradeKey(
                    stored.digest(), new GradeInputs(labDigest, "newer", "25", Optional.empty(), Optional.empty()));
            course.store.keep(key, json, new StoredGrade.Cost(1, 1), Map.of());
            course.store.note("kv", stored, key, json);
        }
    }
}
