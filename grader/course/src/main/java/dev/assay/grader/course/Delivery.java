package dev.assay.grader.course;

/**
 * A submission as a download or roster delivers it.
 *
 * @param handin its student's id is the key of an account
 * @param origin the file or path as the source names it
 * @param sequence the platform's upload number, which orders submissions without a time; 0 if there is none
 * @param line its row in a roster; 0 in a download
 */
public record Delivery(Handin handin, String origin, long sequence, long line) {}
