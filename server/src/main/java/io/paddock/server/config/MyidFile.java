package io.paddock.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The file {@code myid} in the data directory. It contains the id of its server, which is the N of the {@code server.N}
 * line.
 */
final class MyidFile {
    private static final String NAME = "myid";
    /** The name after saving with the Windows editor. */
    private static final String NAME_OF_TEXT = NAME + ".txt";

    private final ConfigEnvironment.TextFiles files;
    private final Path path;

    MyidFile(ConfigEnvironment.TextFiles files, Path dataDir) {
        this.files = files;
        this.path = dataDir.resolve(NAME);
    }

    /**
     * Returns the id if the file exists.
     *
     * @throws ConfigException with the line if it contains no valid id
     */
    Optional<Integer> number() throws ConfigException {
        Optional<String> text = files.read(path);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = text.get().lines().map(String::trim).toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i);
            if (!line.isEmpty() && !line.startsWith("#")) {
                return Optional.of(number(i + 1, line));
            }
        }
        boolean isBlank = lines.stream().allMatch(String::isEmpty);
        throw wrong(1, isBlank ? "an empty file" : "only comments, which begin with #");
    }

    private int number(int lineNumber, String line) throws ConfigException {
        try {
            int number = Integer.parseInt(SettingValues.plain(line));
            if (number >= EnsembleMember.ID_MIN && number <= EnsembleMember.ID_MAX) {
                return number;
            }
        } catch (NumberFormatException e) {
            String found = SettingValues.pastedCharacter(line).orElse("'" + line + "'");
            throw new ConfigException(wrong(lineNumber, found).getMessage(), e);
        }
        throw wrong(lineNumber, "'" + line + "'");
    }

    private ConfigException wrong(int line, String found) {
        return new ConfigException(path + ":" + line + ": myid: expected a number from " + EnsembleMember.ID_MIN
                + " to " + EnsembleMember.ID_MAX + " but found " + found);
    }

    /** Explains that a server of this ensemble needs the file. */
    ConfigException missing() throws ConfigException {
        Path other = path.resolveSibling(NAME_OF_TEXT);
        return new ConfigException(path + " is missing: it must hold this server's number, the N of its server.N line"
                + (files.exists(other) ? ". Rename the existing file " + other : ""));
    }

    /** Explains that the id belongs to no server of the ensemble. */
    ConfigException stranger(int number, List<Integer> members) {
        return new ConfigException(path + ":1: myid: expected one of " + members
                + ", the servers of the ensemble, but found '" + number + "'");
    }
}
