package music;

import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Replica;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Store;
import dev.assay.labs.music.Add;
import dev.assay.labs.music.Edit;
import dev.assay.labs.music.Item;
import dev.assay.labs.music.Move;
import dev.assay.labs.music.Playlist;
import dev.assay.labs.music.PlaylistService;
import dev.assay.labs.music.Remove;
import dev.assay.labs.music.Session;
import dev.assay.labs.music.Tables;
import java.util.List;

/** An instance of the playlist service. */
final class Playlists implements PlaylistService {
    private final Playlist empty = new Playlist(0, List.of(), List.of());
    private final Store primary;
    private final List<Replica> replicas;

    Playlists(Store primary, List<Replica> replicas) {
        this.primary = primary;
        this.replicas = List.copyOf(replicas);
    }

    @Override
    public long edit(Session session, String playlistId, String opId, List<Edit> edits) {
        require(
                session != null
                        && playlistId != null
                        && opId != null
                        && !opId.isBlank()
                        && edits != null
                        && !edits.isEmpty(),
                "an edit");
        // TODO Read the row from the primary. Unless it remembers opId, apply the edits and write the next
        // revision with compare-and-set. If that fails, start again. Record the revision in the session.
        throw new UnsupportedOperationException("Playlists.edit");
    }

    @Override
    public Playlist read(Session session, String playlistId) {
        require(session != null && playlistId != null, "a read");
        // TODO Read from the next replica in turn. Use the primary if that replica fails, lacks the playlist,
        // or is behind the session. Record the revision in the session.
        throw new UnsupportedOperationException("Playlists.read");
    }

    private static void require(boolean holds, String what) {
        if (!holds) {
            throw new IllegalArgumentException("invalid argument: " + what);
        }
    }
}
