package io.paddock.server.launch;

import io.paddock.server.config.ConfigEnvironment;
import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import java.util.List;

/** The machine or container as the launcher sees it. No method changes it. */
interface Host extends ConfigEnvironment.TextFiles {

    /** Returns the names in a directory; none if it is not a directory that this process may read. */
    List<String> list(Path directory) throws ConfigException;

    boolean isDirectory(Path path);

    /** Returns whether the path exists, and this process can write to it. */
    boolean isWritable(Path path);

    /** Returns whether the path exists, and this process can write to it after it has become that user. */
    boolean isWritableBy(User user, Path path) throws ConfigException;

    User owner(Path path) throws ConfigException;

    Path workingDirectory();

    /** Resolves the links in the part of an absolute path that exists. */
    Path realPath(Path path) throws ConfigException;

    /** Returns the number of CPUs, within a container's quota. */
    int cpuCount();

    /** Returns the memory within a container's limit. Java finds that wherever it is mounted, but may miss those of parents. */
    long memoryBytes();

    boolean isLinux();

    /** The ids of a user and its primary group. */
    record User(long id, long groupId) {
        @Override
        public String toString() {
            return id + ":" + groupId;
        }
    }
}
