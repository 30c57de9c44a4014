package io.paddock.cluster.ensemble;

import java.nio.file.Path;
import java.util.List;

/** Runs the servers of {@link EnsembleSettings#embedded}. A module that knows the product provides it as a service. */
public interface Embedding {
    /**
     * Starts a server in this JVM without waiting for it. The result has the exit statuses of a real process, but no id.
     *
     * @param log an existing file, to which the server appends its messages
     * @throws IllegalArgumentException if an argument for the JVM needs a process
     */
    Process start(Path config, Path log, List<String> jvmArguments);
}
