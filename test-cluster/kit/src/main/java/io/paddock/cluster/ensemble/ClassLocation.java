package io.paddock.cluster.ensemble;

import java.net.URI;
import java.nio.file.Path;

/** Finds a module of this build, for the class path of another process. */
public final class ClassLocation {
    private ClassLocation() {}

    /** Returns the jar or the folder from which a class was loaded. */
    public static Path of(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }
}
