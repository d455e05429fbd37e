/** The repositories with which a course runs on GitHub: a template for each lab, and one that grades. */
package dev.assay.grader.publish.github;
