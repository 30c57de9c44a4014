package io.paddock.cluster.embedded;

import io.paddock.cluster.ensemble.Embedding;
import java.nio.file.Path;
import java.util.List;

/** Starts an {@link EmbeddedServer} for the kit. */
public final class PaddockEmbedding implements Embedding {
    @Override
    public Process start(Path config, Path log, List<String> jvmArguments) {
        return EmbeddedServer.start(config, log, jvmArguments);
    }
}
