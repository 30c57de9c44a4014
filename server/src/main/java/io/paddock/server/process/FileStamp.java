package io.paddock.server.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** The attributes that reveal a changed or replaced file. They follow links, which Kubernetes changes in its volumes. */
public record FileStamp(Path path, FileTime modified, long bytes, String file) {

    /** Returns the current attributes, which are also defined for a missing file. Waits for the disk. */
    public static FileStamp of(Path path) {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            return new FileStamp(path, found.lastModifiedTime(), found.size(), String.valueOf(found.fileKey()));
        } catch (IOException gone) {
            return new FileStamp(path, FileTime.fromMillis(0), -1, gone.toString());
        }
    }
}
