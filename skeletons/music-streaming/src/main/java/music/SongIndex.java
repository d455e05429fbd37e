package music;

import dev.assay.labs.music.CatalogSearch;
import dev.assay.labs.music.Letters;
import dev.assay.labs.music.Song;
import java.util.List;

/** An index of songs. */
final class SongIndex implements CatalogSearch {
    private final Letters letters;

    SongIndex(Letters letters) {
        this.letters = letters;
    }

    @Override
    public void upsert(Song song) {
        require(song != null, "a song is null");
        // TODO Remove the old song with this id, if there is one. Then index the song under each normalized
        // word of its title and artist.
        throw new UnsupportedOperationException("SongIndex.upsert");
    }

    @Override
    public void remove(String id) {
        require(id != null, "an id is null");
        // TODO Remove the song from the index, along with the words that no other song has.
        throw new UnsupportedOperationException("SongIndex.remove");
    }

    @Override
    public List<Song> search(String query, int limit, int offset) {
        require(query != null && limit >= 1 && offset >= 0, "a query of " + query + ", " + limit + ", " + offset);
        // TODO Take the songs of the query's rarest word, keep those that match the other words, sort them,
        // and apply offset and limit. The last word is a prefix.
        throw new UnsupportedOperationException("SongIndex.search");
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("invalid argument: " + what);
        }
    }
}
