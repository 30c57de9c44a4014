package io.paddock.server.tool.recover;

import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The servers at one moment.
 *
 * @param self the id of the local server, which is among the copies
 * @param copies ordered by id
 * @param unknown the servers that have given no report, ordered by id
 * @param unrelated the cluster IDs of ensembles in which another running server has the local id
 */
record Inventory(int self, List<ServerCopy> copies, List<Unknown> unknown, Set<Long> unrelated) {

    /** A server without a report, and the details for people. */
    record Unknown(RaftMember line, Cause cause, String detail) {}

    /** Why a server has given no report. */
    enum Cause {
        UNREACHABLE,
        /** A program accepts the connection, but TLS, authentication or the hello fails. */
        REJECTING,
        EARLIER_RELEASE
    }

    ServerCopy own() {
        return copy(self).orElseThrow();
    }

    Optional<ServerCopy> copy(int id) {
        return copies.stream().filter(copy -> copy.id() == id).findFirst();
    }

    List<Integer> ids(Predicate<ServerCopy> property) {
        return copies.stream().filter(property).map(ServerCopy::id).toList();
    }

    List<Integer> unknownBy(Cause... causes) {
        return unknown.stream()
                .filter(server -> List.of(causes).contains(server.cause()))
                .map(server -> server.line().id())
                .toList();
    }

    /** Returns {@code server 1} or {@code servers 1, 2}. */
    static String names(List<Integer> ids) {
        return (ids.size() == 1 ? "server " : "servers ")
                + ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
