package io.paddock.cluster.faults.check;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that a server has its last vote on disk after a crash. Clients notice a forgotten vote only if the server
 * restarts within one election, which real processes hardly do. So this compares the server's messages with its files.
 * A kill may discard the last messages, which can hide a forgotten vote but never invents one. Owned by one thread at a time.
 */
public final class VoteChecker {
    /** Ratis 3.3.1 logs these lines after a vote for another server and after a won election. */
    private static final Pattern VOTE = Pattern.compile(
            "(?:replies to ELECTION vote request: (\\d+)<-\\d+#\\d+:OK-t|CANDIDATE to LEADER at term )(\\d+)");

    private final int server;
    private final Path log;
    private final Path data;
    private long readBytes;

    /** @param log the file to which all processes of the server append their messages */
    public VoteChecker(int server, Path log, Path data) {
        this.server = server;
        this.log = log;
        this.data = data;
    }

    /** Describes a vote since the last call that the disk lacks. The server must be down. */
    public Optional<String> check() throws IOException {
        List<Properties> stored = storedVotes();
        Matcher vote = VOTE.matcher(newMessages());
        while (vote.find()) {
            String candidate = vote.group(1) == null ? Integer.toString(server) : vote.group(1);
            long term = Long.parseLong(vote.group(2));
            if (stored.stream().noneMatch(file -> covers(file, term, candidate))) {
                return Optional.of("server " + server + " voted for server " + candidate + " in term " + term
                        + ", but its disk has " + stored);
            }
        }
        return Optional.empty();
    }

    private static boolean covers(Properties stored, long term, String candidate) {
        long storedTerm = Long.parseLong(stored.getProperty("term", "0"));
        return storedTerm > term || (storedTerm == term && candidate.equals(stored.getProperty("votedFor")));
    }

    /** Ignores all votes so far, because the server's disk was replaced. */
    public void forget() throws IOException {
        readBytes = Files.size(log);
    }

    private String newMessages() throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            in.skipNBytes(readBytes);
            byte[] bytes = in.readAllBytes();
            readBytes += bytes.length;
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /** A server that has repaired itself also keeps the file with its vote from before. */
    private List<Properties> storedVotes() throws IOException {
        List<Properties> stored = new ArrayList<>();
        try (Stream<Path> files = Files.walk(data)) {
            for (Path file : files.filter(each -> each.endsWith("raft-meta")).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    Properties vote = new Properties();
                    vote.load(in);
                    stored.add(vote);
                }
            }
        }
        return stored;
    }
}
