package io.paddock.server.admin.status;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/**
 * A question that only one server can answer.
 *
 * @param subject a path for {@link Topic#WATCHERS}, the id of a session for {@link Topic#SESSION}, the version of the
 *     upload for {@link Topic#RESTORE}, the first and the last session for {@link Topic#CLIENTS}, otherwise see the topic
 */
public record Question(Topic topic, String subject) {

    /** The subjects of the answers. */
    public enum Topic {
        /** The ids of the sessions whose clients watch a znode through this server. */
        WATCHERS,
        /** The address of a client of this server, and the paths that it watches. */
        SESSION,
        /** A line {@code SESSION WATCHES ADDRESS} for each client of this server in a range of sessions. */
        CLIENTS,
        /** A {@link io.paddock.clients.SessionClient#line} for each session in the subject, which has spaces between them. */
        CONNECTIONS,
        /** For each user or address range in the lines of the subject, the number of connections that its limit matches. */
        LIMITED,
        /** The clients and subtrees that cause the most load on this server. */
        LOAD,
        /** The backups that this server has saved. */
        BACKUPS,
        /** Whether this server can restore the uploaded backup. The first question begins the trial. */
        RESTORE
    }

    byte[] encoded() {
        return (topic + " " + subject).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns nothing if a later release asks for something else. */
    static Optional<Question> decoded(byte[] text) {
        String[] parts = new String(text, StandardCharsets.UTF_8).split(" ", 2);
        return Arrays.stream(Topic.values())
                .filter(topic -> parts.length == 2 && topic.name().equals(parts[0]))
                .map(topic -> new Question(topic, parts[1]))
                .findFirst();
    }
}
