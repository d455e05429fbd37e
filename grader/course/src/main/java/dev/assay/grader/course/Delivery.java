package dev.assay.grader.course;

/**
 * A submission as a download or roster delivers it.
 *
 * @param handin its student's id is the key of an account
 * @param origin the file or path as the source names it
 * @param sequence the platform's upload number, which orders submissions without a time; 0 if there is none
 */
public record Delivery(Handin handin, String origin, long sequence) {}
