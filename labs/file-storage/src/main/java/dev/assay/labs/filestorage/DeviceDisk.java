package dev.assay.labs.filestorage;

import java.util.Optional;

/** What a device remembers across a crash: one record of plain data. Each method is a port call, and never fails. */
public interface DeviceDisk {
    /** Returns the record that was saved last, or empty if there is none. */
    <S extends Record> Optional<S> load(Class<S> type);

    /** Replaces the saved record atomically. */
    void save(Record state);
}
