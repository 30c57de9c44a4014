package io.paddock.cluster.faults.planted;

import io.paddock.cluster.ensemble.ReleasedBuild;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Compiles a server with a {@link PlantedBug}. */
public final class ChangedServer {
    private ChangedServer() {}

    /**
     * Compiles the changed source files.
     *
     * @param repository the folder with the product's sources, from which this program was built
     * @param folder where to write the changed sources and classes; it may have those of an earlier run
     */
    public static ReleasedBuild compile(PlantedBug bug, Path repository, Path folder) throws IOException {
        Map<Path, String> changed = new LinkedHashMap<>();
        for (Edit edit : bug.edits()) {
            Path file = repository.resolve(edit.file());
            changed.put(file, edit.apply(changed.containsKey(file) ? changed.get(file) : Files.readString(file)));
        }
        List<Path> sources = new ArrayList<>();
        for (Map.Entry<Path, String> file : changed.entrySet()) {
            sources.add(Files.writeString(folder.resolve(file.getKey().getFileName()), file.getValue()));
        }
        Path classes = Files.createDirectories(folder.resolve("classes"));
        StringWriter messages = new StringWriter();
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            List<String> options = List.of(
                    "-nowarn",
                    "-proc:none",
                    "-d",
                    classes.toString(),
                    "-classpath",
                    System.getProperty("java.class.path"));
            boolean isDone = compiler.getTask(
                            messages, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            if (!isDone) {
                throw new IllegalStateException("the planted bug " + bug.title() + " does not compile: " + messages);
            }
        }
        List<String> libraries = ServerKind.PADDOCK.libraryOptions();
        return new ReleasedBuild(bug.title(), classes + File.pathSeparator + ServerKind.PADDOCK.classPath(), libraries);
    }
}
