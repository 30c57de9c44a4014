package io.paddock.server.tool.recover;

import io.paddock.raft.PeerTls;
import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftSettings;
import io.paddock.server.config.HostPort;
import io.paddock.server.config.ServerConfig;
import io.paddock.server.ensemble.MembershipFactory;
import io.paddock.server.ensemble.admission.RecordFile;
import io.paddock.server.ensemble.peer.PeerAddress;
import io.paddock.server.ensemble.peer.StatusClient;
import io.paddock.server.ensemble.protocol.PeerReport;
import io.paddock.server.ensemble.protocol.PeerStatus;
import io.paddock.server.ensemble.protocol.Release;
import io.paddock.server.ensemble.protocol.Stat;
import io.paddock.server.process.EventLoops;
import io.paddock.server.security.tls.KeyFiles;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.DirectoryLock;
import io.paddock.server.tool.recover.Inventory.Cause;
import io.paddock.server.tool.recover.Inventory.Unknown;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks the listed servers and the members that they report, and reads the local one if it is stopped. Owned by one thread. */
final class InventoryReader implements AutoCloseable {

    /** A server answers with the statistics that the previous request has made it collect. */
    private static final long REFRESH_MS = 200;

    private final KeyFiles keys = new KeyFiles();
    private final DataDirectory data;
    private final RaftSettings raft;
    private final EventLoops loops;
    private final StatusClient client;

    /** Exactly one of the two is present. */
    private record Answer(Optional<ServerCopy> copy, Optional<Unknown> unknown) {}

    InventoryReader(ServerConfig config) throws IOException {
        data = DataDirectory.of(config);
        raft = MembershipFactory.raft(config, RecordFile.serverAt(data.root()), data.log(), keys);
        loops = EventLoops.start(1);
        client = new StatusClient(MembershipFactory.peers(config, raft), loops);
    }

    /** @throws IOException if the state of the local server is unknown */
    Inventory read() throws IOException {
        ServerCopy own = readOwn();
        SortedMap<Integer, Answer> answers = new TreeMap<>(Map.of(own.id(), found(own)));
        Set<RaftMember> asked = new HashSet<>();
        List<RaftMember> due = Stream.concat(raft.members().stream(), reportedMembers(answers, own).stream())
                .filter(line -> line.id() != own.id())
                .toList();
        while (!due.isEmpty()) {
            asked.addAll(due);
            List<CompletableFuture<Answer>> calls = due.stream().map(this::ask).toList();
            for (int i = 0; i < due.size(); i++) {
                answers.merge(
                        due.get(i).id(),
                        calls.get(i).join(),
                        (first, next) -> rank(next, own) > rank(first, own) ? next : first);
            }
            due = reportedMembers(answers, own).stream()
                    .filter(line -> !asked.contains(line))
                    .toList();
        }
        List<ServerCopy> copies = copiesIn(answers);
        return new Inventory(
                own.id(),
                copies,
                answers.values().stream()
                        .flatMap(answer -> answer.unknown().stream())
                        .toList(),
                unrelated(copies, own));
    }

    private ServerCopy readOwn() throws IOException {
        if (!DirectoryLock.isHeld(data.root())) {
            if (raft.self().peerPort() != RaftMember.NO_PORT
                    && ask(raft.self()).join().copy().isPresent()) {
                throw new IOException("server " + raft.serverId() + " runs, but does not use "
                        + data.root().toAbsolutePath()
                        + " here. Run this command on its machine, in its working directory");
            }
            return StoppedServer.read(data, raft);
        }
        Answer answer = ask(raft.self()).join();
        if (answer.copy().isPresent()) {
            return answer.copy().get();
        }
        throw new IOException("server " + raft.serverId() + " runs here, but gives no report on its peer port: "
                + answer.unknown().orElseThrow().detail() + ". If it is starting, try again; otherwise stop it first");
    }

    /** An outdated line and the membership can have different addresses for one server. */
    private static int rank(Answer answer, ServerCopy own) {
        return answer.copy()
                .map(copy -> copy.isForeignTo(own) ? 2 : 3)
                .orElseGet(() -> answer.unknown().orElseThrow().cause() == Cause.UNREACHABLE ? 0 : 1);
    }

    private static List<ServerCopy> copiesIn(Map<Integer, Answer> answers) {
        return answers.values().stream()
                .flatMap(answer -> answer.copy().stream())
                .toList();
    }

    /** Another ensemble may use the same ids for other servers, so it contributes only new ones. */
    private static List<RaftMember> reportedMembers(Map<Integer, Answer> answers, ServerCopy own) {
        return copiesIn(answers).stream()
                .flatMap(copy -> copy.report().membership().servers().stream()
                        .filter(member -> !answers.containsKey(member.id())
                                || (answers.get(member.id()).copy().isEmpty() && !copy.isForeignTo(own))))
                .filter(InventoryReader::hasAddress)
                .distinct()
                .toList();
    }

    private static boolean hasAddress(RaftMember member) {
        return member.peerPort() != RaftMember.NO_PORT && !new HostPort(member.host(), member.peerPort()).isAnyHost();
    }

    private Set<Long> unrelated(List<ServerCopy> copies, ServerCopy own) {
        List<RaftMember> namesakes = copies.stream()
                .filter(own::isForeignTo)
                .flatMap(copy -> copy.report().membership().servers().stream())
                .filter(member ->
                        member.id() == own.id() && hasAddress(member) && !member.isAtSameAddressesAs(own.line()))
                .distinct()
                .toList();
        return askAll(namesakes).stream()
                .filter(own::isForeignTo)
                .map(ServerCopy::clusterId)
                .collect(Collectors.toSet());
    }

    /** Returns the copies of those servers that answer. */
    List<ServerCopy> askAll(List<RaftMember> servers) {
        List<CompletableFuture<Answer>> calls = servers.stream().map(this::ask).toList();
        return calls.stream().flatMap(call -> call.join().copy().stream()).toList();
    }

    private CompletableFuture<Answer> ask(RaftMember line) {
        PeerAddress address = new PeerAddress(hasAddress(line) ? line.host() : ownHost(), line.peerPort());
        return client.status(line.id(), address)
                .thenComposeAsync(
                        outdated -> client.status(line.id(), address),
                        CompletableFuture.delayedExecutor(REFRESH_MS, TimeUnit.MILLISECONDS, loops.first()))
                .handle((status, failure) -> failure == null ? answerOf(line, status) : failed(line, failure));
    }

    /** A server that lists itself at all addresses has a certificate for another name. */
    private String ownHost() {
        return keys.hostNames().stream()
                .filter(name -> raft.tls().filter(PeerTls::connectsWithTls).isPresent() && !name.contains("*"))
                .findFirst()
                .orElse("localhost");
    }

    private static Answer answerOf(RaftMember line, PeerStatus status) {
        if (status.isOutdated()) {
            return missing(
                    line,
                    Cause.EARLIER_RELEASE,
                    "it runs " + status.release().map(Release::version).orElse("an earlier release"));
        }
        Optional<ServerCopy.Tree> tree = Optional.empty();
        long zxid = status.stats().get(Stat.ZXID).orElse(0);
        OptionalLong znodes = status.stats().get(Stat.ZNODES);
        if (zxid > 0 && znodes.isPresent()) {
            tree = Optional.of(new ServerCopy.Tree(zxid, znodes.getAsLong()));
        }
        String remark = status.report().filter(PeerReport::isDamaged).isPresent() ? "its store is corrupt" : "";
        return found(new ServerCopy(line, true, status.answer().orElseThrow().report(), tree, remark));
    }

    private static Answer failed(RaftMember line, Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof TimeoutException || cause.getMessage() == null) {
            return missing(line, Cause.UNREACHABLE, "no answer");
        }
        boolean isUnreachable = cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
        // Netty's native transport begins its messages with the system call.
        return missing(
                line,
                isUnreachable ? Cause.UNREACHABLE : Cause.REJECTING,
                cause.getMessage().replaceFirst("^\\w+\\(\\.\\.\\) failed.*?: ", ""));
    }

    private static Answer found(ServerCopy copy) {
        return new Answer(Optional.of(copy), Optional.empty());
    }

    private static Answer missing(RaftMember line, Cause cause, String detail) {
        return new Answer(Optional.empty(), Optional.of(new Unknown(line, cause, detail)));
    }

    @Override
    public void close() {
        client.close();
        loops.close();
    }
}
