package dev.assay.labs.music;

/** A change to a playlist, expressed so that it keeps its meaning whatever other devices have done in the meantime. */
public sealed interface Edit permits Add, Remove, Move {}
