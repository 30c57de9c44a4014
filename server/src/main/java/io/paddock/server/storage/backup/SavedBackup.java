package io.paddock.server.storage.backup;

import java.time.Instant;

/** A file with a backup. */
public record SavedBackup(String name, Instant time, long bytes) {}
