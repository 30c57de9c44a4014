package io.paddock.server.ensemble.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.acl.Identity;
import io.paddock.clients.SessionClient;
import io.paddock.server.metrics.Load;
import io.paddock.server.security.rules.Denial;
import io.paddock.server.storage.backup.DryRunVerdict;
import io.paddock.server.storage.backup.SavedBackup;
import io.paddock.server.storage.zookeeper.LoggedTransaction;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class QuestionCodecTest {
    /** Lines with a name, a question and its reply. Other releases send these bytes, so no test rewrites the file. */
    private static final Path GOLDEN = Path.of("src/test/resources/golden/peer-questions-1.txt");

    private static final Load LOAD = new Load(1.25, 200, 3);
    private static final String STATE = "1 2 1,2,3 4 17 5 3 5 3 1 4 18 1000 -7";
    private static final List<Example<?>> EXAMPLES = List.of(
            new Example<>("watchers", new ListWatchers("/a é"), new ListWatchers.Reply(5, List.of(-2L, 31L))),
            new Example<>(
                    "session",
                    new DescribeSession(-2),
                    new DescribeSession.Reply(Optional.of("10.0.0.7"), 3, List.of("/a b"))),
            new Example<>(
                    "absent-session",
                    new DescribeSession(31),
                    new DescribeSession.Reply(Optional.empty(), 0, List.of())),
            new Example<>(
                    "connections",
                    new ListConnections(List.of(-2L, 31L)),
                    List.of(new SessionClient(31, 4, "10.0.0.7", 4711, 900, List.of("digest:ann")))),
            new Example<>("limited", new CountLimited(List.of("digest:ann", "10.0.0.0/8")), List.of(2, 0)),
            new Example<>(
                    "purge",
                    new DescribePurge(),
                    new DescribePurge.Reply(7, "its disk is full", List.of("/data/damaged"))),
            new Example<>(
                    "denials",
                    new ListDenials(),
                    new ListDenials.Reply(
                            "trial",
                            1000,
                            3,
                            List.of(
                                    new Denial("digest:ann", "/a b", 6, 7, "10.0.0.7", "/a b/c"),
                                    new Denial("ip:10.0.0.8", "", 0, 1, "10.0.0.8", "")))),
            new Example<>(
                    "load",
                    new DescribeLoad(),
                    new DescribeLoad.Reply(
                            LOAD,
                            List.of(new DescribeLoad.Client(31, "", LOAD)),
                            List.of(new DescribeLoad.Subtree("/a b", LOAD)))),
            new Example<>(
                    "load-with-shares",
                    new DescribeLoad(),
                    new DescribeLoad.Reply(
                            LOAD, List.of(), List.of(), List.of(new DescribeLoad.Share("/a b", 31, LOAD)))),
            new Example<>(
                    "backups",
                    new ListBackups(),
                    new ListBackups.Reply(
                            "/b",
                            Optional.empty(),
                            List.of(new SavedBackup("a b.gz", Instant.ofEpochMilli(1000), 77)))),
            new Example<>(
                    "unreadable-backups",
                    new ListBackups(),
                    new ListBackups.Reply("/b", Optional.of("no access"), List.of())),
            verdict("restore-behind", DryRunVerdict.Stage.BEHIND),
            verdict("restore-running", DryRunVerdict.Stage.RUNNING),
            verdict("restore-passed", DryRunVerdict.Stage.PASSED),
            verdict("restore-refused", DryRunVerdict.Stage.REFUSED),
            new Example<>(
                    "ticks",
                    new ExchangeTicks(List.of(new ExchangeTicks.Tick(1, 7, 2000), new ExchangeTicks.Tick(3, 9, 3000))),
                    List.of(new ExchangeTicks.Tick(2, 8, 500))),
            new Example<>("acceptor-state", new ExchangeAcceptorState(STATE), STATE),
            new Example<>(
                    "transactions", new FetchTransactions(17), List.of(new LoggedTransaction(Bytes.of(new byte[] {8, 9
                    })))),
            new Example<>(
                    "logins",
                    new ListLogins("digest:ann", List.of("ann:HASH")),
                    new ListLogins.Reply(
                            3, 2, List.of(new SessionClient(31, 4, "10.0.0.7", 4711, 900, List.of("digest:ann"))))),
            new Example<>("rules-file", new DescribeRulesFile(), OptionalLong.of(4711)),
            new Example<>("no-rules-file", new DescribeRulesFile(), OptionalLong.empty()),
            new Example<>("bar", new BarSession(-2, 4000, "/a é", List.of(new Identity("digest", "ann:H+"))), true));

    private record Example<R>(String name, Question<R> question, R reply) {
        byte[] replyBytes() {
            return question.encodeReply(reply);
        }

        String line() {
            return name + " "
                    + HexFormat.of().formatHex(QuestionCodec.encode(question).array()) + " "
                    + HexFormat.of().formatHex(replyBytes());
        }

        void assertReplyIn(byte[] bytes) {
            assertThat(QuestionCodec.decodeReply(question, Bytes.of(bytes))).contains(reply);
        }
    }

    private static Example<DryRunVerdict> verdict(String name, DryRunVerdict.Stage stage) {
        return new Example<>(name, new VerifyUpload(9), new DryRunVerdict(stage, "a reason"));
    }

    @Test
    void everyQuestionHasItsOwnTopicAndAnExample() {
        assertThat(EXAMPLES.stream().map(example -> example.question().topic())).containsOnly(Topic.values());
        assertThat(Topic.values())
                .hasSize(OperatorQuestion.class.getPermittedSubclasses().length
                        + MigrationQuestion.class.getPermittedSubclasses().length
                        + List.of(ExchangeTicks.class).size());
    }

    @Test
    void questionsAndRepliesHaveTheGoldenBytes() throws IOException {
        assertThat(EXAMPLES.stream().map(Example::line)).containsExactlyElementsOf(Files.readAllLines(GOLDEN));
    }

    @Test
    void questionsAndRepliesSurviveARoundTrip() {
        for (Example<?> example : EXAMPLES) {
            assertThat(QuestionCodec.decode(QuestionCodec.encode(example.question())))
                    .contains(example.question());
            example.assertReplyIn(example.replyBytes());
        }
    }

    @Test
    void fieldsOfALaterReleaseAreSkipped() {
        for (Example<?> example : EXAMPLES) {
            if (example.question() instanceof OperatorQuestion) {
                example.assertReplyIn(("later 1 2\n" + new String(example.replyBytes(), UTF_8)).getBytes(UTF_8));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "LOAD", "LATER 1", "SESSION x", "CLIENTS 1", "CONNECTIONS ", "RESTORE ", "TAKEOVER_LOG x"})
    void anUnknownOrMalformedQuestionGetsAnEmptyReply(String text) {
        Responder unreached = new Responder() {
            @Override
            public <R> Optional<R> answer(Question<R> question) {
                throw new AssertionError(question);
            }
        };

        assertThat(QuestionCodec.answer(Bytes.of(text.getBytes(UTF_8)), unreached))
                .isEqualTo(Bytes.EMPTY);
    }

    @Test
    void anUnknownStageIsNoVerdict() {
        assertThatThrownBy(() -> new VerifyUpload(9).decodeReply("stage LATER\n".getBytes(UTF_8)))
                .hasMessageContaining("LATER");
    }

    @ParameterizedTest
    @CsvSource({"10, 1000", "100, 500", "50001, 0"})
    void aLongListIsCutButKeepsItsCount(int pathLength, int kept) {
        var reply = new DescribeSession.Reply(
                Optional.empty(), 2000, Collections.nCopies(2000, "/" + "a".repeat(pathLength - 1)));

        DescribeSession.Reply received = QuestionCodec.asReceived(new DescribeSession(1), reply);

        assertThat(received.watches()).hasSize(kept);
        assertThat(received.watchCount()).isEqualTo(2000);
    }
}
