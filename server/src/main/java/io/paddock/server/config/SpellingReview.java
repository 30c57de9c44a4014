package io.paddock.server.config;

import java.nio.file.Path;
import java.util.List;

/**
 * Reports settings that ZooKeeper ignores or reads differently, if they widen access or move data. They take effect all
 * the same, because releases of Paddock have documented such spellings.
 */
record SpellingReview(ServerConfig config, SettingSource source, ConfigEnvironment.TextFiles files) {
    private static final String ZOOKEEPERS_FILES = "version-2";

    void run() throws ConfigException {
        for (SettingDifference difference : config.effective().differencesFrom(source.zooKeeper())) {
            boolean matters =
                    difference.weakensAccess() || difference.definition().locatesData();
            if (matters && !difference.ours().isDefault()) {
                checkDirectory(difference);
                warn(difference);
            }
        }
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
