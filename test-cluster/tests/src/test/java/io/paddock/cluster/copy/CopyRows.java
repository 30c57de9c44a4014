package io.paddock.cluster.copy;

import java.nio.file.Path;
import java.util.List;

/**
 * The rows that a family of tools contributes to {@link CopyPairsTest}. Each exporter is paired with each importer of
 * its format. Tools log in with {@link AwkwardTrees#LOGIN}; the parent of a target exists, the target does not.
 */
public record CopyRows(List<Copier> copiers, List<Exporter> exporters, List<Importer> importers) {
    /** Transfers a tree between two places, which are paths of znodes or of files. Fails if the tool does. */
    public interface Transfer<F, T> {
        /** Leaves the original as it is. */
        void run(F from, T to) throws Exception;
    }

    /** A tool that copies from znodes to znodes. */
    public record Copier(String tool, Transfer<String, String> transfer) {}

    /** A tool that writes a file, whose name ends with a dot and the format. */
    public record Exporter(String tool, String format, Transfer<String, Path> transfer) {}

    /** A tool that reads such a file. */
    public record Importer(String tool, String format, Transfer<Path, String> transfer) {}
}
