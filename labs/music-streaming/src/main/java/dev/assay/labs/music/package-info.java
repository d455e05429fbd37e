/**
 * The contract of the lab "music streaming": the interfaces that students implement, from playlists of segments to
 * caches at the edge. It is published to students, so it must contain no tests or solutions. Times are milliseconds
 * unless a name says Micros; kbps are 1,000 bits a second.
 */
package dev.assay.labs.music;
