package io.paddock.server.admin.monitor;

import io.paddock.server.client.FourLetterAnswers;
import io.paddock.server.config.AdminSettings;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.admission.Standstill;
import io.paddock.server.ensemble.admission.Trouble;
import io.paddock.server.request.wire.FourLetterCommand;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers four-letter commands before the server serves clients: those about the process itself, and all others with ZooKeeper 3.9.5's message. Any
 * thread, without waiting.
 */
public final class ProcessFourLetterCommands implements FourLetterAnswers {
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";
    private static final String NOT_ALLOWED = " is not executed because it is not in the whitelist.\n";
    private static final long TRACE_MASK = 306;

    private static final List<String> ALL = Arrays.stream(FourLetterCommand.values())
            .filter(word -> word != FourLetterCommand.TELNET_CLOSE)
            .map(FourLetterCommand::text)
            .toList();
    private static final Logger LOG = LoggerFactory.getLogger(ProcessFourLetterCommands.class);

    private final Set<FourLetterCommand> allowed;
    private final Supplier<Map<String, String>> environment;

    /** The log names each command once, because probes repeat theirs. */
    private final Set<FourLetterCommand> rejected = ConcurrentHashMap.newKeySet();

    /** {@code gtmk} returns the value that {@code stmk} set. It has no effect. */
    private final AtomicLong traceMask = new AtomicLong(TRACE_MASK);

    private final int serverId;
    private volatile Supplier<Optional<Standstill>> standstill = Optional::empty;
    private volatile Supplier<String> trouble = () -> "";
    private volatile Supplier<String> missingServers = () -> "";

    /**
     * Answers as far as the configuration allows.
     *
     * @param environment the process's in the order to be listed, see {@link EnvironmentListing}
     */
    public ProcessFourLetterCommands(ServerConfig config, Supplier<Map<String, String>> environment) {
        this.allowed = allowed(config.admin(), config.ensemble().readOnlyModeEnabled());
        this.environment = environment;
        this.serverId = config.ensemble().serverId();
    }

    /** Those of the whitelist, {@code srvr} and {@code wait} always, and {@code isro} with read-only mode. */
    private static Set<FourLetterCommand> allowed(AdminSettings admin, boolean readOnlyModeEnabled) {
        List<String> listed = admin.fourLetterWords();
        Set<FourLetterCommand> words = EnumSet.of(FourLetterCommand.SRVR, FourLetterCommand.WAIT);
        for (FourLetterCommand word : FourLetterCommand.values()) {
            if (listed.contains("*") || listed.contains(word.text())) {
                words.add(word);
            }
        }
        for (String name : listed) {
            if (!name.equals("*")
                    && words.stream().noneMatch(word -> word.text().equals(name))) {
                LOG.warn(
                        "4lw.commands.whitelist names {}, which is not a four-letter command; the commands are {}",
                        name,
                        ALL);
            }
        }
        if (readOnlyModeEnabled) {
            words.add(FourLetterCommand.ISRO);
        }
        return words;
    }

    /** Sets the source of the cause with which the answer to {@code wait} ends. */
    public void findStandstillWith(Supplier<Optional<Standstill>> source) {
        standstill = source;
    }

    /** Sets the sources of the answer to {@code wait}: this server's own trouble, and the servers that it waits for. */
    public void explainWith(Supplier<String> own, Supplier<String> missing) {
        trouble = own;
        missingServers = missing;
    }

    /** Whether the configuration allows the command. */
    public boolean isAllowed(FourLetterCommand word) {
        return allowed.contains(word);
    }

    @Override
    public void answer(FourLetterCommand word, long argument, PrintWriter out) {
        out.print(answer(word, argument));
    }

    /**
     * The answer to a command.
     *
     * @param argument the eight bytes that follow {@code stmk}, as a number; ignored for other commands
     */
    public String answer(FourLetterCommand word, long argument) {
        if (!isAllowed(word)) {
            if (word != FourLetterCommand.TELNET_CLOSE && rejected.add(word)) {
                LOG.info(
                        "rejected the four-letter command {}: to allow it, add it to 4lw.commands.whitelist",
                        word.text());
            }
            return word.text() + NOT_ALLOWED;
        }
        return switch (word) {
            case RUOK -> "imok";
            case GTMK -> Long.toString(traceMask.get());
            case STMK -> {
                setTraceMask(argument);
                yield Long.toString(argument);
            }
            case ENVI -> EnvironmentListing.text(environment.get());
            case WAIT -> reasons();
            case ISRO -> "null";
            case HASH -> NOT_SERVING;
            case TELNET_CLOSE -> "";
            case CONF, CONS, CRST, DGST, DIRS, DUMP, MNTR, RAFT, SRST, SRVR, STAT, WCHC, WCHP, WCHS ->
                NOT_SERVING + "\n";
        };
    }

    private String reasons() {
        String own = trouble.get();
        Optional<Standstill> lasting = standstill.get();
        String absent = missingServers.get();
        String missing = absent.isEmpty() && lasting.isPresent() ? "an operator" : absent;
        String usual =
                missing.isEmpty() || !own.isEmpty() ? "" : "  Start the missing servers, or repair the network.\n";
        String ofEnsemble = lasting.map(found -> found.sentence() + "\n  " + found.remedy() + "\n")
                .orElse(usual);
        return (own.isEmpty() ? "" : own + "\n  " + Trouble.remedy(own) + "\n")
                + (missing.isEmpty() ? "" : "Server " + serverId + " has no leader: it waits for " + missing + ".\n")
                + ofEnsemble;
    }

    /** See {@link EnvironmentListing}. */
    Map<String, String> environment() {
        return environment.get();
    }

    long traceMask() {
        return traceMask.get();
    }

    void setTraceMask(long mask) {
        traceMask.set(mask);
    }
}
