package music;

import dev.assay.labs.music.CatalogSearch;
import dev.assay.labs.music.Letters;
import dev.assay.labs.music.Song;
import java.util.List;
import java.util.Map;

/** An index of songs. */
final class SongIndex implements CatalogSearch {
    private final Letters letters;

    SongIndex(Letters letters) {
        this.letters = letters;
    }

    @Override
    public void upsert(Song song) {
        // TODO Map words to songs. What if the song had a different title before?
        throw new UnsupportedOperationException("SongIndex.upsert");
    }

    @Override
    public void remove(String id) {
        // TODO Searches must no longer find it.
        throw new UnsupportedOperationException("SongIndex.remove");
    }

    @Override
    public List<Song> search(String query, int limit, int offset) {
        // TODO Start with the word that occurs in the fewest songs.
        throw new UnsupportedOperationException("SongIndex.search");
    }
}
