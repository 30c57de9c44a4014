package io.paddock.simulation.disk;

/** A file or a directory. */
sealed interface Node permits Directory, StoredFile {}
