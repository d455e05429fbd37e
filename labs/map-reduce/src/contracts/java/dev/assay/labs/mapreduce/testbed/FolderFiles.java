package dev.assay.labs.mapreduce.testbed;

import dev.assay.labs.mapreduce.Pair;
import dev.assay.labs.mapreduce.SharedFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** Shared files in a real folder, a pair a line: the counterpart that the simulation is compared with. */
record FolderFiles(Path folder) implements SharedFiles {
    @Override
    public List<Pair> read(String file) {
        try {
            return Files.readAllLines(path(file)).stream()
                    .map(line -> line.split("=", -1))
                    .map(halves -> new Pair(decoded(halves[0]), decoded(halves[1])))
                    .toList();
        } catch (IOException e) {
            throw translated(e);
        }
    }

    @Override
    public void append(String file, List<Pair> pairs) {
        if (pairs.size() > MOST_PAIRS) {
            throw new IllegalArgumentException("too many pairs for one append: " + pairs.size());
        }
        List<String> lines = pairs.stream().map(pair -> encoded(pair.key()) + "=" + encoded(pair.value())).toList();
        try {
            Files.write(path(file), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw translated(e);
        }
    }

    /** A hard link refuses a taken name in one step; POSIX's rename would replace the file. */
    @Override
    public boolean rename(String file, String name) {
        try {
            Files.createLink(path(name), path(file));
            Files.delete(path(file));
            return true;
        } catch (FileAlreadyExistsException taken) {
            return false;
        } catch (IOException e) {
            throw translated(e);
        }
    }

    private Path path(String file) {
        return folder.resolve("file-" + encoded(file));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    private static RuntimeException translated(IOException e) {
        return e instanceof NoSuchFileException ? new IllegalArgumentException(e) : new UncheckedIOException(e);
    }
}
