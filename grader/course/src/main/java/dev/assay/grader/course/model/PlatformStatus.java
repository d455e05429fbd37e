package dev.assay.grader.course.model;

/** Why a platform's download has no submission to grade for a student who has worked on the lab. */
public enum PlatformStatus {
    DRAFT(
            "The submission is a draft and was never submitted.",
            "a draft that was never submitted, so it is not graded"),
    REOPENED(
            "The submission was reopened, and no new attempt was submitted.",
            "the submission was reopened; Moodle's download omits the earlier attempt, so grade an earlier"
                    + " download or list it in a submission list"),
    ABSENT(
            "The submitted files were not in the download.",
            "submitted according to the worksheet, but not in the download; download all submissions again");

    private final String forStudent;
    private final String forInstructor;

    PlatformStatus(String forStudent, String forInstructor) {
        this.forStudent = forStudent;
        this.forInstructor = forInstructor;
    }

    /** The remark for a student who has no grade for this reason. */
    public String forStudent() {
        return forStudent;
    }

    /** The reason and the remedy, to follow the names of students. */
    public String forInstructor() {
        return forInstructor;
    }
}
