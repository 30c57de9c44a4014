package io.paddock.server.admin.monitor;

import java.util.LinkedHashMap;
import java.util.Map;

/** Answers HTTP commands before the server serves clients, as {@link ProcessFourLetterCommands} answers four-letter commands. */
final class ProcessCommands implements AdminCommands {
    private static final String TRACE_MASK = "tracemask";
    private static final String TRACE_MASK_ASKED = "traceMask";

    private final ProcessFourLetterCommands words;

    ProcessCommands(ProcessFourLetterCommands words) {
        this.words = words;
    }

    @Override
    public Answer answer(AdminCommand command, Map<String, String> parameters) {
        return switch (command) {
            case ENVIRONMENT -> Answer.of(new LinkedHashMap<>(words.environment()));
            case GET_TRACE_MASK -> Answer.of(TRACE_MASK, words.traceMask());
            case SET_TRACE_MASK -> setTraceMask(parameters.getOrDefault(TRACE_MASK_ASKED, ""));
            case ZABSTATE -> Answer.of(noState());
            case CONFIGURATION,
                    CONNECTION_STAT_RESET,
                    CONNECTIONS,
                    DIGESTS,
                    DIRS,
                    DUMP,
                    HASH,
                    IS_READ_ONLY,
                    LAST_SNAPSHOT,
                    LEADER,
                    MONITOR,
                    OBSERVER_CONNECTION_STAT_RESET,
                    OBSERVERS,
                    RAFT,
                    RUOK,
                    SERVER_STATS,
                    STAT_RESET,
                    STATS,
                    VOTING_VIEW,
                    WATCH_SUMMARY,
                    WATCHES,
                    WATCHES_BY_PATH -> Answer.NOT_SERVING;
        };
    }

    private static Map<String, Object> noState() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("voting", false);
        fields.put("zabstate", "");
        return fields;
    }

    private Answer setTraceMask(String mask) {
        try {
            words.setTraceMask(Long.parseLong(mask));
        } catch (NumberFormatException none) {
            return Answer.error("setTraceMask requires long traceMask argument");
        }
        return Answer.of(TRACE_MASK, words.traceMask());
    }
}
