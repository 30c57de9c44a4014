package io.paddock.server.config;

import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The file with the {@code server.N} lines, which may change while the server runs.
 *
 * @param path {@code zoo.cfg} or the dynamic file; empty if the lines are not in a file
 * @param isDynamic whether it is the file that {@code dynamicConfigFile} names
 */
public record MemberFile(Path path, boolean isDynamic) {
    /** The lines are system properties, or there are none. */
    public static final MemberFile NONE = new MemberFile(Path.of(""), false);

    /** Returns the current text of the file. */
    public String read() throws IOException {
        return TextFile.readLeniently(path);
    }

    /**
     * Returns the servers in a text of the file, by id.
     *
     * @throws ConfigException with the line if one is invalid
     */
    public List<EnsembleMember> membersIn(String text) throws ConfigException {
        String name = path.toString();
        return EnsembleReader.members(new SettingSource(name, SettingLines.read(name, text)));
    }
}
