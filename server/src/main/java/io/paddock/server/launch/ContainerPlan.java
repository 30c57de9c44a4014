package io.paddock.server.launch;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The work of a container's entry point, in the order of the components.
 *
 * @param variables changes to the environment; an empty value removes the variable
 * @param user the UID:GID to change to, or empty to stay
 * @param owned the directories to give to that user
 * @param directories those that must be writable, beginning with the data directory
 * @param files the files to replace
 * @param config the server's {@code zoo.cfg}
 * @param start the answer that {@code start-server.sh} would get, which saves it a JVM; or empty
 */
record ContainerPlan(
        List<String> warnings,
        Map<String, String> variables,
        String user,
        List<Path> owned,
        List<Path> directories,
        List<NewFile> files,
        Step step,
        Path config,
        String start) {

    Assignments assignments() {
        return new Assignments()
                .export(variables)
                .set("SERVER_USER", user)
                .array("OWNED", owned)
                .array("DIRECTORIES", directories)
                .set("DATA_DIR", directories.get(0))
                .array(
                        "FILES",
                        files.stream()
                                .flatMap(file ->
                                        Stream.of(file.path().toString(), file.isSecret() ? "secret" : "", file.text()))
                                .toList())
                .set("STEP", step)
                .set("CONFIG", config)
                .set("START_PLAN", start);
    }

    /** A file to write, or to delete if the text is empty. Only its owner may read a secret one. */
    record NewFile(Path path, String text, boolean isSecret) {}

    /** The next step of the entry point. */
    enum Step {
        /** Runs the hooks as the server's user, and asks for the rest of the plan. */
        ASK_AGAIN,
        /** Imports ZooKeeper's data before the start. */
        IMPORT,
        /** Completes the migration instead of an ordinary start. */
        SWITCH,
        /** Runs the requested action. */
        RUN
    }
}
