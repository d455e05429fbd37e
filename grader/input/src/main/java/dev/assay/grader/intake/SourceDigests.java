package dev.assay.grader.intake;

import dev.assay.grader.io.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;

/** What identifies sources: the same program has the same digest, whatever machine and archive it comes from. */
final class SourceDigests {
    private SourceDigests() {}

    /** Over path and text of all files in their order; lengths go in too, so that nothing can slide between them. */
    static String of(List<SourceFile> files) {
        MessageDigest digest = Sha256.newDigest();
        for (SourceFile file : files) {
            for (String part : List.of(file.path(), file.text())) {
                byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
                digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
                digest.update(bytes);
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }
}
