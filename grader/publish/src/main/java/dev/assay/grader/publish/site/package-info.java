/**
 * The handouts as a site: pages that open from a folder, without a server and without asking anybody for anything.
 * Texts come from Markdown, the API reference from Javadoc, and both pass through the same template.
 *
 * <p>Internal: not part of the supported API.
 */
package dev.assay.grader.publish.site;
