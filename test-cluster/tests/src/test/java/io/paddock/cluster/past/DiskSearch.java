package io.paddock.cluster.past;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Searches every byte of a data directory, also while its server runs. */
public final class DiskSearch {

    private static final int LETTERS = 48;

    private DiskSearch() {}

    /** Returns a value that no compression shortens or hides. */
    static String value(Random random) {
        return random.ints(LETTERS, 'a', 'z' + 1).mapToObj(Character::toString).collect(Collectors.joining());
    }

    /** Returns the files that contain the first or the second half of a value. */
    public static List<Path> find(Path path, String value) {
        File[] children = path.toFile().listFiles();
        if (children != null) {
            return Stream.of(children)
                    .flatMap(child -> find(child.toPath(), value).stream())
                    .toList();
        }
        try {
            String bytes = Files.readString(path, ISO_8859_1);
            int half = value.length() / 2;
            return bytes.contains(value.substring(0, half)) || bytes.contains(value.substring(half))
                    ? List.of(path)
                    : List.of();
        } catch (NoSuchFileException deleted) {
            return List.of();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
