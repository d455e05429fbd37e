package dev.assay.labs.filestorage;

/** The names of conflict copies. */
public final class ConflictNames {
    private static final int SHOWN = 12;
    private static final int LONGEST = 150;

    private ConflictNames() {}

    /**
     * The path of a copy, {@code notes (conflict laptop 2cf24dba5fb0).txt}. It is the same for the same path and
     * content, and different otherwise. If it would have more than 150 characters, the part before the brackets is
     * shortened and a hash of the whole path is added, because long paths often share a prefix.
     *
     * @param contentHash of the content that is kept, at least 12 digits
     */
    public static String of(String path, String deviceId, String contentHash) {
        int dot = path.lastIndexOf('.');
        int end = dot > path.lastIndexOf('/') + 1 ? dot : path.length();
        String mark = " (conflict " + deviceId + " " + contentHash.substring(0, SHOWN) + ")";
        if (path.length() + mark.length() <= LONGEST) {
            return path.substring(0, end) + mark + path.substring(end);
        }
        mark = "~" + Integer.toHexString(path.hashCode()) + mark;
        int room = LONGEST - mark.length();
        String type = path.length() - end < room ? path.substring(end) : "";
        int kept = Math.min(end, room - type.length());
        boolean isTorn = Character.isHighSurrogate(path.charAt(kept - 1));
        return path.substring(0, isTorn ? kept - 1 : kept) + mark + type;
    }
}
