package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the file {@code identity}, in which a server records its own starts and those of its peers. */
public final class IdentityFile {
    private IdentityFile() {}

    /** Returns whether a witness can recognise this copy of server {@code id} as old. Paddock promises nothing before that. */
    public static boolean knowsAsOld(ServerProcess witness, int id, Path copy) {
        return number(witness.dataFolder(), "seen." + id) > number(copy, "incarnation");
    }

    /** Returns a number from the file in this data folder, or 0 if it has no such key. */
    public static long number(Path data, String key) {
        try {
            return Files.readAllLines(data.resolve("identity"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(key + "="))
                    .mapToLong(line -> Long.parseLong(line.substring(key.length() + 1)))
                    .findFirst()
                    .orElse(0);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
