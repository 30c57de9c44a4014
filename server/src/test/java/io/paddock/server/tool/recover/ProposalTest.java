package io.paddock.server.tool.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.quorum.Vote;
import io.paddock.quorum.Voters;
import io.paddock.raft.LogMembership;
import io.paddock.raft.LogPosition;
import io.paddock.raft.Quorum;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.Branch;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.RecoveryOrder;
import io.paddock.server.ensemble.admission.ServerReport;
import io.paddock.server.ensemble.admission.ServerReport.Copy;
import io.paddock.server.ensemble.admission.ServerReport.Service;
import io.paddock.server.tool.recover.Inventory.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A row describes servers 1 to N, of which the first is local. By default, a server is a running voter of ensemble A
 * whose log ends at the given entry.
 */
final class ProposalTest {

    private static final long A = 0xa1;
    private static final long B = 0xb1;
    private static final Map<String, Cause> CAUSES =
            Map.of("down", Cause.UNREACHABLE, "old", Cause.EARLIER_RELEASE, "rejecting", Cause.REJECTING);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9 serving, 9 serving, 9 serving        | ''      | Nothing needs your decision
            9 serving, 9 serving, down             | ''      | Start server 3
            9 serving, 9 serving, empty            | ''      | Nothing needs your decision
            9, 8, down                             | ''      | Nothing needs your decision
            9 unread, 9 unread, 8                  | ''      | Nothing needs your decision
            9 unread, 9 unread, down               | ''      | servers.md#all-stores-are-corrupt
            9 stopped, 8, down                     | ''      | Start server 1
            7 waiting, 8 waiting, 9                | ''      | Nothing needs your decision
            9, empty                               | ''      | Nothing needs your decision
            9, down, down                          | 1 on 1  | Removed: servers 2, 3
            7, 9, down, down, down                 | 2 on 2  | after entry 9
            empty, empty, 9                        | 3 on 3  | with servers 1, 2, 3
            8 store, 9 store, 9 store              | 2 on 2  | with servers 1, 2, 3
            9 store, 9, down                       | 2 on 2  | with servers 1, 2 and
            9 stopped store                        | 1 on 1  | with server 1 and
            7, down, down, 9 observer              | 4 on 4  | with servers 1, 4
            9, 8 fenced, down                      | 1 on 1  | with server 1 and
            empty, empty, empty                    | ''      | restore a backup
            9 fenced stopped, 7 serving, 7 serving | 2 on 1  | its writes up to entry 9
            9, 7 B branch serving, down            | 2 on 1  | without server 1
            9 serving, 9 serving, 3 B serving      | 1 on 3  | cannot be merged
            9, 3 B serving, 3 B serving            | 1 on 1  | cannot be merged
            9 serving, 9 serving, 50 B unrelated   | ''      | Correct the server.N lines
            9, old, down                           | ''      | Upgrade or stop server 2
            9 voters=2 before=12, empty            | 1 on 1  | with servers 1, 2
            9 voters=2, 8 voters=2 before=12       | 1 on 1  | with servers 1, 2
            9 fenced voters=2, 7                   | 1 on 1  | with servers 1, 2
            8 voters=2 before=12, 9 voters=2       | ''      | Nothing needs your decision
            7, 7, 9 observer                       | ''      | Nothing needs your decision
            9 cut, 9, down                         | 1 on 1  | server 1 has cut a corrupt end off its log, and server 3 is missing
            9 cut, empty, 9                        | 1 on 1  | has cut a corrupt end off its log, and server 2 is new or has lost data
            9 cut stopped, 9, down                 | 2 on 2  | server 3 is missing
            8 cut, 9, 9 cut                        | ''      | Nothing needs your decision
            9 cut, 9, 9, 9, down                   | ''      | Nothing needs your decision
            9 waiting                              | 1 on 1  | with server 1 and
            """)
    void theProposalNamesTheBestCopyAndTheMachine(String servers, String steps, String text) {
        Proposal proposal = Proposal.of(inventory(servers));

        assertThat(proposal.steps().stream()
                        .map(step -> step.from() + " on " + step.server().id())
                        .collect(Collectors.joining(", ")))
                .isEqualTo(steps);
        assertThat(String.join(" ", proposal.lines())).contains(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9 serving, 9 serving, down           | 1 | would split it
            9 fenced, 7 serving, 7 serving       | 1 | would split it
            9, 9, down                           | 1 | to elect a leader
            empty, 9, down                       | 1 | has no data
            9, empty, empty                      | 2 | has no data
            9, 3 B, down                         | 2 | keeps its copy
            9, down, down                        | 2 | does not answer
            9, down, down                        | 7 | neither listed nor a member
            9, 9 serving, 9 serving              | 2 | already belongs
            9 B branch, 9, down                  | 1 | in progress
            9, 9 B branch, down                  | 1 | has already continued
            9, old, down                         | 1 | releases before 0.7.0
            9, 2 waiting unread, down            | 1 | cannot be compared
            9 stopped, rejecting, rejecting      | 1 | TLS and SASL
            9, 9, 5 B serving unrelated          | 3 | a server 1 of its own
            """)
    void aHarmfulOrderIsRejectedWithItsCause(String servers, int from, String cause) {
        Decision decision = Decision.of(inventory(servers), from);

        assertThat(decision.order()).isEmpty();
        assertThat(decision.lines()).singleElement().asString().contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9, 9, down heavy                  | server 3 is a quorum alone
            9, down, down                     |
            9 voters=12 before=2, down        | server 2 is a quorum alone
            9, down                           |
            """)
    void removingAQuorumOfOneCausesAWarning(String servers, String warning) {
        List<String> lines = Decision.of(inventory(servers), 1).lines();

        assertThat(lines)
                .anyMatch(line -> line.startsWith("Removed:"))
                .filteredOn(line -> line.startsWith("Warning:"))
                .hasSize(warning == null ? 0 : 1)
                .allMatch(line -> line.contains(warning));
    }

    @Test
    void anObserverWithAnOlderCopyBecomesAVoterAfterAWarning() {
        Decision decision = Decision.of(inventory("7 observer, 9, down, down"), 1);

        assertThat(decision.order())
                .contains(new RecoveryOrder(1, A, List.of(line(1, ""), line(2, "")), new LogPosition(1, 9)));
        assertThat(decision.lines()).contains("Warning: a newer copy is on server 2, up to entry 9 of term 1.");
    }

    @Test
    void aServerThatWasKilledBeforeItStoredTheClusterIdCanGiveUpItsCopy() {
        Decision decision = Decision.of(inventory("4 stopped nameless, 9 B branch serving, down"), 2);

        assertThat(decision.order()).contains(new RecoveryOrder(2, B, List.of(), LogPosition.START));
    }

    private static Inventory inventory(String row) {
        String[] servers = row.split(", ", -1);
        List<RaftMember> lines = IntStream.range(0, servers.length)
                .mapToObj(i -> line(i + 1, servers[i]).withVote(row.contains("heavy") ? vote(servers[i]) : Vote.PLAIN))
                .toList();
        List<ServerCopy> copies = new ArrayList<>();
        List<Inventory.Unknown> unknown = new ArrayList<>();
        for (RaftMember line : lines) {
            String server = servers[line.id() - 1].replace(" heavy", "");
            if (CAUSES.containsKey(server)) {
                unknown.add(new Inventory.Unknown(line, CAUSES.get(server), ""));
            } else {
                copies.add(new ServerCopy(
                        line,
                        !server.contains("stopped"),
                        server.equals("empty") ? empty() : report(server, lines),
                        Optional.empty(),
                        ""));
            }
        }
        return new Inventory(1, copies, unknown, row.contains("unrelated") ? Set.of(B) : Set.of());
    }

    private static Vote vote(String server) {
        return new Vote(1, server.contains("heavy") ? 10 : 1);
    }

    private static RaftMember line(int id, String server) {
        return new RaftMember(id, "zk" + id, 2888, 3888, server.contains("observer"), "");
    }

    private static ServerReport empty() {
        return new ServerReport(
                ClusterId.NONE,
                Phase.WAITING,
                Service.NOT_YET,
                Copy.NONE,
                LogPosition.START,
                0,
                false,
                LogMembership.NONE,
                Optional.empty(),
                Optional.empty(),
                false,
                false);
    }

    private static ServerReport report(String server, List<RaftMember> lines) {
        LogPosition last = new LogPosition(1, Long.parseLong(server.split(" ", -1)[0]));
        Phase phase = server.contains("waiting") || server.contains("store") ? Phase.WAITING : Phase.MEMBER;
        Copy log = server.contains("unread") ? Copy.UNREAD_LOG : Copy.LOG;
        return new ServerReport(
                clusterId(server),
                server.contains("fenced") ? Phase.FENCED : phase,
                server.contains("serving") ? Service.SERVING : Service.NOT_YET,
                server.contains("store") ? Copy.STORE : log,
                last,
                1,
                false,
                membership(server, lines, last),
                Optional.empty(),
                server.contains("branch") ? Optional.of(new Branch(A, last, 1)) : Optional.empty(),
                false,
                server.contains("cut"));
    }

    private static long clusterId(String server) {
        long named = server.contains("B") ? B : A;
        return server.contains("nameless") ? ClusterId.NONE : named;
    }

    /** {@code voters=12 before=123} is a log that ends during the removal of server 3. */
    private static LogMembership membership(String server, List<RaftMember> lines, LogPosition last) {
        Quorum quorum = new Quorum(Voters.of(ids(server, "voters=")), Voters.of(ids(server, "before=")));
        return quorum.voters().isEmpty()
                ? LogMembership.of(lines, last)
                : new LogMembership(
                        lines.stream()
                                .filter(line -> quorum.voters().contains(line.id()))
                                .toList(),
                        quorum,
                        last);
    }

    private static Set<Integer> ids(String server, String prefix) {
        return Stream.of(server.split(" ", -1))
                .filter(word -> word.startsWith(prefix))
                .flatMap(word -> word.substring(prefix.length()).chars().mapToObj(digit -> digit - '0'))
                .collect(Collectors.toSet());
    }
}
