package dev.assay.labs.music;

import java.util.List;

/**
 * Finds songs by words of title and artist. A text is normalized first: convert it to lower case, {@linkplain Letters
 * decompose} it, remove the marks, and replace d with stroke (U+0111) by d. Its words are then the longest runs of
 * letters and digits, including those beyond U+FFFF.
 *
 * <p>A song is found if each word of the query but the last is a word of its title or artist, and the last one is the
 * beginning of such a word. A query without words finds nothing. The cost of a search depends on how many songs have
 * its rarest word, not on the total number of songs or on those that were removed. The rarest word may be the last one.
 */
public interface CatalogSearch {
    /**
     * Adds a song, or replaces the song with the same id.
     *
     * @throws IllegalArgumentException if it is {@code null}
     */
    void upsert(Song song);

    /**
     * Removes a song, if it is there.
     *
     * @throws IllegalArgumentException if the id is {@code null}
     */
    void remove(String id);

    /**
     * Searches.
     *
     * @param limit the maximum number of results, at least 1
     * @param offset how many of the first results are skipped, at least 0
     * @return songs, descending by popularity, those of the same popularity ascending by id
     * @throws IllegalArgumentException if the query is {@code null} or a number is out of its range
     */
    List<Song> search(String query, int limit, int offset);
}
