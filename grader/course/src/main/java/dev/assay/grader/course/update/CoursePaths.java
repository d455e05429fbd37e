package dev.assay.grader.course.update;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.read.submissions.ContentDigest;
import dev.assay.grader.course.read.table.TableFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The files and folders that a course file names. They need not exist, and those of workbooks may name a sheet. */
public record CoursePaths(CourseFile course) {
    /** Everything except the database, the packs and the submissions. */
    public List<Path> settings() {
        List<Path> paths = new ArrayList<>(course.classLists());
        course.courseKey().ifPresent(paths::add);
        for (CourseFile.LabSettings lab : course.labs().values()) {
            paths.addAll(lab.groups());
            paths.addAll(lab.rubric());
            Stream.of(lab.overrides(), lab.notes(), lab.worksheet()).forEach(one -> one.ifPresent(paths::add));
        }
        return paths;
    }

    /** Each download or roster, with the other parts of that download or the uploads in that roster. */
    public Map<Path, List<Path>> submissions() {
        Map<Path, List<Path>> all = new LinkedHashMap<>();
        for (CourseFile.LabSettings lab : course.labs().values()) {
            for (Path place : lab.submissions()) {
                try {
                    all.put(place, TableFile.of(place).exists() ? ContentDigest.files(place) : List.of(place));
                } catch (IOException | UnusableDataException unreadable) {
                    // It names no uploads, and the update that reads it reports why.
                    all.put(place, List.of(place));
                }
            }
        }
        return all;
    }
}
