package io.paddock.server.admin.monitor;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The commands over HTTP, with the names of ZooKeeper 3.9.5's AdminServer; {@link #DIGESTS} and {@link #RAFT} are Paddock's own. */
enum AdminCommand {
    CONFIGURATION("conf", "config"),
    CONNECTION_STAT_RESET("crst"),
    CONNECTIONS("cons"),
    DIGESTS("dgst"),
    DIRS("dirs"),
    DUMP("dump"),
    ENVIRONMENT("env", "envi"),
    GET_TRACE_MASK("gtmk"),
    HASH("hash"),
    IS_READ_ONLY("isro"),
    LAST_SNAPSHOT("lsnp"),
    LEADER("lead"),
    MONITOR("mntr"),
    OBSERVER_CONNECTION_STAT_RESET("orst"),
    OBSERVERS("obsr"),
    RAFT("raft"),
    RUOK("ruok"),
    SERVER_STATS("srvr"),
    SET_TRACE_MASK("stmk"),
    STAT_RESET("srst"),
    STATS("stat"),
    VOTING_VIEW("voting_view"),
    WATCH_SUMMARY("wchs"),
    WATCHES("wchc"),
    WATCHES_BY_PATH("wchp"),
    ZABSTATE("zabstate");

    private final String word;
    private final String other;

    /** @param word the four-letter command with the same answer, or another name */
    AdminCommand(String word) {
        this(word, word);
    }

    AdminCommand(String word, String other) {
        this.word = word;
        this.other = other;
    }

    /** The name in answers, for each name in requests. */
    String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** By any of its names. */
    static Optional<AdminCommand> of(String name) {
        return Arrays.stream(values())
                .filter(command ->
                        name.equals(command.text()) || name.equals(command.word) || name.equals(command.other))
                .findFirst();
    }
}
