package io.paddock.server.ensemble.repair;

import io.paddock.raft.DurableFiles;
import io.paddock.server.storage.DataDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/**
 * The note that the store is damaged, and the folder {@code damaged} with the files of the last such store. Every step
 * can be repeated after a crash, because the note goes last.
 */
record DamagedFiles(DataDirectory data) {

    private static final String NOTE = "store-is-damaged";
    private static final String FOLDER = "damaged";

    /** Returns the damage that this or an earlier start has noted. */
    Optional<String> noted() throws IOException {
        return Files.exists(note())
                ? Optional.of(new String(Files.readAllBytes(note()), StandardCharsets.UTF_8).strip())
                : Optional.empty();
    }

    Path note() {
        return data.root().resolve(NOTE);
    }

    /** Exists from the discovery of a corrupt log until it is set aside. */
    Path logNote() {
        return data.root().resolve("log-is-damaged");
    }

    Path folder() {
        return data.root().resolve(FOLDER);
    }

    /** Notes the damage on disk unless there is a note, and deletes the files of an earlier damaged store. */
    synchronized void note(String damage) throws IOException {
        if (!Files.exists(note())) {
            DurableFiles.deleteTree(folder());
            DurableFiles.deleteTree(data.logRoot().resolve(FOLDER));
            DurableFiles.replace(note(), (damage + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Moves the closed store, its checkpoints and its log into the folder, each on its own disk. Requires the note. */
    void setAside() throws IOException {
        for (Path path : List.of(data.log(), data.checkpoints(), data.store(data.newestStore()))) {
            Path kept = path.resolveSibling(FOLDER).resolve(path.getFileName());
            Files.createDirectories(kept.getParent());
            if (Files.exists(kept)) {
                // An interrupted attempt has kept the original. This is an empty replacement.
                DurableFiles.deleteTree(path);
            } else if (Files.exists(path)) {
                Files.move(path, kept, StandardCopyOption.ATOMIC_MOVE);
            }
            DurableFiles.forceDirectory(kept.getParent());
            DurableFiles.forceDirectory(path.getParent());
        }
        DurableFiles.deleteTree(data.changes());
        Files.createDirectories(data.log());
        Files.deleteIfExists(logNote());
        Files.move(note(), folder().resolve(NOTE), StandardCopyOption.ATOMIC_MOVE);
        DurableFiles.forceDirectory(data.root());
    }
}
