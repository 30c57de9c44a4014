package io.paddock.server.admin.monitor;

import java.util.LinkedHashMap;
import java.util.Map;

/** Answers the commands that operators send over HTTP. Not for event loops, because some answers read from disk. */
interface AdminCommands {

    /**
     * The answer to a command.
     *
     * @param fields by name, in the order to be listed; see {@link JsonText} for what they may be
     * @param error why there is no answer; empty if there is one
     */
    record Answer(Map<String, Object> fields, String error) {
        /** The server does not serve clients. Unlike the four-letter command, {@code ruok} needs one that does. */
        static final Answer NOT_SERVING = error("This ZooKeeper instance is not currently serving requests");

        /** The answer would take memory that the server needs for its clients. */
        static final Answer TOO_LONG =
                error("This answer would list more than " + ServerCommands.LISTED_MAX + " items or be longer than "
                        + JsonText.LENGTH_MAX + " characters: use monitor or watch_summary for the counts");

        static Answer of(Map<String, Object> fields) {
            return new Answer(fields, "");
        }

        static Answer of(String name, Object value) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put(name, value);
            return of(fields);
        }

        static Answer error(String reason) {
            return new Answer(Map.of(), reason);
        }
    }

    /** The answer to a command with these parameters. */
    Answer answer(AdminCommand command, Map<String, String> parameters);
}
