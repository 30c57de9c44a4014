package io.paddock.server.admin.monitor;

import io.paddock.server.client.FourLetterAnswers;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.server.metrics.Summary;
import io.paddock.server.request.wire.FourLetterCommand;
import java.io.PrintWriter;

/**
 * Answers four-letter words with the texts of ZooKeeper 3.9.5. The connection is closed after the answer, whatever it
 * is. Any thread may ask; {@code dirs} and {@code conf} may touch the disk, so event loops had better not.
 */
public final class FourLetterCommands implements FourLetterAnswers {
    private final ProcessFourLetterCommands process;
    private final ServerStatus status;
    private final ServerStatistics statistics;

    /** Answers for this server; {@code process} for all that needs no more than that. */
    public FourLetterCommands(ProcessFourLetterCommands process, ServerStatus status, ServerStatistics statistics) {
        this.process = process;
        this.status = status;
        this.statistics = statistics;
    }

    @Override
    public void answer(FourLetterCommand word, long argument, PrintWriter out) {
        if (!process.isAllowed(word)) {
            out.print(process.answer(word, argument));
            return;
        }
        switch (word) {
            case RUOK, GTMK, STMK, ENVI, TELNET_CLOSE -> out.print(process.answer(word, argument));
            case WAIT ->
                out.print(
                        status.isServing() && status.mode() != ServerMode.READ_ONLY
                                ? ""
                                : process.answer(word, argument));
            case DGST -> out.print(DigestTexts.digests(status.digest()));
            case RAFT -> out.print(DigestTexts.raft(status.raft()));
            case CONF, CONS, CRST, DIRS, DUMP, HASH, ISRO, MNTR, SRST, SRVR, STAT, WCHC, WCHP, WCHS -> {
                if (status.isServing()) {
                    answerServing(word, out);
                } else {
                    out.print(process.answer(word, argument));
                }
            }
        }
    }

    private void answerServing(FourLetterCommand word, PrintWriter out) {
        switch (word) {
            case CONF -> out.print(ConfText.of(status));
            case CONS -> out.print(ConnectionTexts.details(status.connections()));
            case CRST -> out.print(resetConnections());
            case DIRS -> out.print(directories());
            case DUMP -> DumpText.write(status, out);
            case HASH -> out.print(DigestTexts.hash(status.digest()));
            case ISRO -> out.print(status.mode() == ServerMode.READ_ONLY ? "ro" : "rw");
            case MNTR -> out.print(MntrFields.text(status, statistics));
            case SRST -> out.print(resetServer());
            case SRVR -> out.print(server(""));
            case STAT -> out.print(server("Clients:\n" + ConnectionTexts.briefs(status.connections()) + "\n"));
            case WCHC -> WatchTexts.writeBySession(status.watchers(), out);
            case WCHP -> WatchTexts.writeByPath(status.watchers(), out);
            case WCHS -> out.print(WatchTexts.numbers(status.watchFigures()) + "\n");
            case DGST, ENVI, GTMK, RAFT, RUOK, STMK, WAIT, TELNET_CLOSE ->
                throw new IllegalStateException(
                        "expected a four-letter command that needs a serving server but got " + word);
        }
    }

    private String resetConnections() {
        status.resetConnectionStatistics();
        return "Connection stats reset.\n";
    }

    private String resetServer() {
        reset(status, statistics);
        return "Server stats reset.\n";
    }

    /** Resets what ZooKeeper 3.9.5 resets: only a leader forgets the sizes of its proposals. */
    static void reset(ServerStatus status, ServerStatistics statistics) {
        statistics.reset();
        if (status.mode() == ServerMode.LEADER) {
            statistics.resetProposals();
        }
    }

    private String directories() {
        ServerStatus.StorageFigures storage = status.storage();
        return "datadir_size: " + storage.dataBytes() + "\nlogdir_size: " + storage.logBytes() + "\n";
    }

    private String server(String clients) {
        ServerMode mode = status.mode();
        Summary latency = statistics.latency();
        StringBuilder text = new StringBuilder("Zookeeper version: " + status.version() + "\n");
        if (mode == ServerMode.READ_ONLY) {
            text.append("READ-ONLY mode; serving only read-only clients\n");
        }
        text.append(clients)
                .append("Latency min/avg/max: " + latency.min() + "/" + latency.average() + "/" + latency.max() + "\n")
                .append("Received: " + statistics.packetsReceived() + "\n")
                .append("Sent: " + statistics.packetsSent() + "\n")
                .append("Connections: " + status.connections().size() + "\n")
                .append("Outstanding: " + status.outstandingRequests() + "\n")
                .append("Zxid: 0x" + Long.toHexString(status.lastZxid()) + "\n")
                .append("Mode: " + mode.text() + "\n")
                .append("Node count: " + status.tree().nodeCount() + "\n");
        if (mode == ServerMode.LEADER) {
            text.append("Proposal sizes last/min/max: " + statistics.proposalSizes() + "\n");
        }
        return text.toString();
    }
}
