package io.paddock.server.config;

import java.nio.file.Path;
import java.util.List;

/**
 * Reviews the settings that ZooKeeper ignores or reads differently. A configuration must not be more open here than in
 * ZooKeeper, so such a setting stops the start if it may widen access. One that moves data takes effect with a warning,
 * because releases of Paddock have stored their data there.
 */
record SpellingReview(ServerConfig config, SettingSource source, ConfigEnvironment.TextFiles files) {
    private static final String ZOOKEEPERS_FILES = "version-2";

    /** Whatever their value is, a server admits no more clients with these settings than without them. */
    private static final List<String> ONLY_RESTRICTING = List.of("enforce.auth.schemes", "ensembleAuthName");

    void run() throws ConfigException {
        for (SettingDifference difference : config.effective().differencesFrom(source.zooKeeper())) {
            if (difference.ours().isDefault()) {
                continue;
            }
            if (mayWiden(difference)) {
                throw refusal(difference);
            }
            if (difference.weakensAccess() || difference.definition().locatesData()) {
                checkDirectory(difference);
                warn(difference);
            }
        }
    }

    private boolean mayWiden(SettingDifference difference) {
        String name = difference.name();
        boolean isAbsentThere = difference.theirs().text().isEmpty();
        if (!config.isInUse(name) || (isAbsentThere && ONLY_RESTRICTING.contains(name))) {
            return false;
        }
        return switch (name) {
            // ZooKeeper does not start without any client port, and a port in a server.N line must be the same one.
            case "clientPort" ->
                !isAbsentThere || !config.clientPort().secureListen().isNone();
            case "secureClientPort" ->
                !isAbsentThere || !config.clientPort().listen().isNone();
            case "metricsProvider.className" -> true;
            default -> difference.weakensAccess() && !isLoopbackAddress(difference);
        };
    }

    private static boolean isLoopbackAddress(SettingDifference difference) {
        return difference.name().matches(".*(Address|httpHost)")
                && new HostPort(difference.ours().text(), 0).isLoopback();
    }

    private static ConfigException refusal(SettingDifference difference) {
        String value = Secrets.isSecret(difference.name())
                ? "VALUE"
                : difference.ours().text();
        return new ConfigException(difference.ours().origin() + ": " + difference.name() + " would be "
                + difference.shown(difference.ours()) + ", which may widen access: ZooKeeper reads the same"
                + " configuration as " + difference.shown(difference.theirs())
                + ". Remove the setting, or write exactly this line in the file: " + difference.name() + "=" + value);
    }

    /** A first start would import none of ZooKeeper's files, or its snapshot without the log. */
    private void checkDirectory(SettingDifference difference) throws ConfigException {
        if (!List.of("dataDir", "dataLogDir").contains(difference.name())) {
            return;
        }
        String written = difference.theirs().text();
        Path theirs = written.isEmpty() ? config.storage().dataDir() : Path.of(written);
        Path ours = Path.of(difference.ours().text());
        boolean hasServed = files.exists(config.storage().dataLogDir().resolve("raft"))
                || files.exists(config.storage().dataDir().resolve("identity"));
        if (!hasServed
                && files.exists(theirs.resolve(ZOOKEEPERS_FILES))
                && !files.exists(ours.resolve(ZOOKEEPERS_FILES))) {
            throw new ConfigException(
                    difference + ", so ZooKeeper's files in " + theirs + " would be left out; " + difference.remedy());
        }
    }

    private void warn(SettingDifference difference) {
        // A misspelt name has its own warning.
        source.find(difference.name())
                .filter(setting -> setting.key().equals(difference.name()))
                .ifPresent(setting -> source.warn(
                        setting,
                        "takes effect as " + difference.shown(difference.ours())
                                + ", although ZooKeeper reads the same configuration as "
                                + difference.shown(difference.theirs()) + ". Remove it, or write it in the file as "
                                + difference.name() + "=VALUE"));
    }
}
