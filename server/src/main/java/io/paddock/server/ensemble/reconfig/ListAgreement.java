package io.paddock.server.ensemble.reconfig;

import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether enough servers have the leader's {@code server.N} lines for the members to change.
 *
 * <p>The leader applies its list once all new servers and a majority of the listed voters have it, and no listed server
 * differs. A leaving server may differ only if a majority of the current voters agrees. Stopping servers are not asked,
 * because Kubernetes does not update their files. Stopped servers are removed first, so that each step has a majority.
 *
 * <p>The membership changes only through Raft, so wrong files cannot create two majorities, and the outdated log of a
 * removed server cannot win an election. A list without any old server describes a new ensemble.
 *
 * <p>The servers follow their files because a list in the template of a StatefulSet would restart every pod. A Helm hook
 * that sends {@code reconfig} would need the super user's password, and would help neither with upgrades nor outside
 * Kubernetes. With {@code OrderedReady}, the first pod would have to be ready without a quorum.
 *
 * @param members the current members
 * @param listed the servers in the leader's configuration
 * @param rosters the list of each server that answers and is not stopping, by id, including the leader
 */
record ListAgreement(List<RaftMember> members, List<RaftMember> listed, Map<Integer, String> rosters) {
    /** Returns the reason why the members must not change now. */
    Optional<String> hindrance() {
        Set<Integer> memberIds = RaftMembers.byId(members).keySet();
        for (RaftMember server : listed) {
            boolean mayBeSilent = memberIds.contains(server.id()) && agreesByMajority(listed);
            if (!agrees(server.id()) && (rosters.containsKey(server.id()) || !mayBeSilent)) {
                return Optional.of(describe(server.id()));
            }
        }
        if (agreesByMajority(members)) {
            return Optional.empty();
        }
        // A minority with a wrong file must not remove the others.
        return new TreeSet<>(rosters.keySet())
                .stream().filter(id -> !agrees(id)).findFirst().map(this::describe);
    }

    private boolean agrees(int server) {
        return RaftMember.roster(listed).equals(rosters.get(server));
    }

    private boolean agreesByMajority(List<RaftMember> servers) {
        return Quorum.ofMembers(servers).isMetByMostWhere(this::agrees);
    }

    private String describe(int server) {
        return rosters.containsKey(server)
                ? "the configuration of server " + server + " lists " + rosters.get(server)
                : "server " + server + " does not answer, or is stopping";
    }
}
