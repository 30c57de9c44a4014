package io.paddock.server;

import io.paddock.server.config.ConfigException;
import io.paddock.server.config.EnsembleMember;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.config.MemberFile;
import io.paddock.server.config.Role;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.process.SystemErrors;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the {@code server.N} lines for a restart. No operator has chosen that moment, so a program may be writing the
 * file: it counts only if it is the same before and after a pause, and lists an ensemble with this server.
 *
 * @param config the last good configuration
 * @param text the file before the pause, if it is to be used
 */
record CurrentLines(ServerConfig config, Optional<String> text) {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentLines.class);

    /** Reads the file for the first time. A standalone server stays one: joining needs other settings too. */
    static CurrentLines read(ServerConfig config) {
        MemberFile file = config.ensemble().memberFile();
        if (!config.ensemble().isStandalone() && !file.equals(MemberFile.NONE)) {
            try {
                return new CurrentLines(config, Optional.of(file.read()));
            } catch (IOException failed) {
                warn(file, SystemErrors.explain(failed));
            }
        }
        return new CurrentLines(config, Optional.empty());
    }

    /** Reads the file again, and returns the configuration for the next start. */
    ServerConfig confirm() {
        if (text.isEmpty()) {
            return config;
        }
        MemberFile file = config.ensemble().memberFile();
        try {
            ServerConfig changed = config.withMembers(file.membersIn(text.get()));
            if (!file.read().equals(text.get())) {
                warn(file, "the file is being written");
            } else if (isUsable(changed)) {
                return changed;
            } else {
                warn(file, "they do not list an ensemble with this server");
            }
        } catch (IOException | ConfigException failed) {
            warn(file, SystemErrors.explain(failed));
        }
        return config;
    }

    /** Returns the configuration with these lines, or unchanged if the server could not start with them. */
    static ServerConfig ifUsable(ServerConfig config, List<EnsembleMember> lines) {
        ServerConfig changed = config.withMembers(lines);
        return isUsable(changed) ? changed : config;
    }

    private static boolean isUsable(ServerConfig config) {
        EnsembleSettings ensemble = config.ensemble();
        return !ensemble.isStandalone()
                && ensemble.self().isPresent()
                && ensemble.members().stream().anyMatch(member -> member.role() == Role.PARTICIPANT);
    }

    private static void warn(MemberFile file, String cause) {
        LOG.warn(
                "this server keeps its previous server.N lines and ignores those in {}: {}"
                        + " (correct the file before the next start)",
                file.path(),
                cause);
    }
}
