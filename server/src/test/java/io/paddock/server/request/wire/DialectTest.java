package io.paddock.server.request.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.paddock.acl.Acl;
import io.paddock.budget.MemoryBudget;
import io.paddock.command.Command;
import io.paddock.command.ExpectedStat;
import io.paddock.compact.TextSet;
import io.paddock.compact.Texts;
import io.paddock.outcome.Change;
import io.paddock.outcome.ErrorCode;
import io.paddock.outcome.Outcome;
import io.paddock.outcome.Result;
import io.paddock.server.request.PendingRequest;
import io.paddock.server.request.write.ServerRequester;
import io.paddock.server.request.write.WriteReplies;
import io.paddock.session.Owner;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The golden bytes of the extensions of ClickHouse's Keeper, and which connections get them. */
final class DialectTest {

    private static final String A = "00000002 2f61";
    private static final String END = "ffffffff 01 ffffffff";
    private static final String AFTER_FLAGS = "0000000000000007 00007530 0000000000000000 00000010" + "00".repeat(16);
    private static final String READ_FLAGS = "00000015 2f6b65657065722f666561747572655f666c616773 00";
    private static final String HEADER = "00000005 0000000000000009 00000000";

    private static final ZnodeStat STAT = new ZnodeStat(1, 2, 11, 3, 4, 5, 8, 7, 8, 9, 10);
    private static final String STAT_BYTES = "0000000000000001 0000000000000002 0000000000000003 0000000000000004"
            + " 00000005 00000006 00000007 0000000000000008 00000009 0000000a 000000000000000b";
    /** The codes of ClickHouse's {@code Coordination::Error}, without Keeper's own. */
    private static final List<Integer> ERRORS_OF_CLICKHOUSE = List.of(
            0, -1, -2, -3, -4, -5, -6, -7, -8, -9, -100, -101, -102, -103, -108, -110, -111, -112, -113, -114, -115,
            -116, -117, -118, -119, -121);

    private static final Bytes X = Bytes.of(new byte[] {'x'});

    private static final List<Write> WRITES = List.of(
            new Write(501, A + "00000003", new Command.CheckAbsent("/a", 3), ""),
            new Write(
                    502,
                    A + "00000001 78 00000001 0000001f 00000005 776f726c64 00000006 616e796f6e65 00000001",
                    new Command.Create(Command.CreateForm.IF_ABSENT, "/a", X, Acl.OPEN.entries(), 1, 0),
                    A),
            new Write(503, A + "00000064", new Command.DeleteTreeIfPresent("/a", 100), ""),
            new Write(503, A + "ffffffff", new Command.DeleteTreeIfPresent("/a", 10_000), ""),
            new Write(
                    504,
                    A + "ffffffff" + STAT_BYTES,
                    new Command.CheckStat("/a", -1, new ExpectedStat(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)),
                    ""),
            new Write(505, A + "00000003", new Command.DeleteIfPossible("/a", 3), ""));

    private static final List<Read> READS = List.of(
            new Read(3, A + "01", new Query.Stat("/a", true), new Finding.Stat(STAT), STAT_BYTES),
            new Read(4, A + "00", new Query.Data("/a", false), new Finding.Data(X, STAT), "00000001 78" + STAT_BYTES),
            new Read(
                    8,
                    A + "01",
                    new Query.Children("/a", true, Query.Filter.ALL, false, false),
                    children(List.of(), List.of()),
                    "00000001 00000001 62"),
            new Read(
                    12,
                    A + "00",
                    new Query.Children("/a", false, Query.Filter.ALL, false, false),
                    children(List.of(), List.of()),
                    "00000001 00000001 62" + STAT_BYTES),
            new Read(
                    500,
                    A + "01 02",
                    new Query.Children("/a", true, Query.Filter.EPHEMERAL, false, false),
                    children(List.of(), List.of()),
                    "00000001 00000001 62" + STAT_BYTES),
            new Read(
                    506,
                    A + "00 01 01 00",
                    new Query.Children("/a", false, Query.Filter.PERSISTENT, true, false),
                    children(List.of(STAT), List.of()),
                    "00000001 00000001 62" + STAT_BYTES + "00000001" + STAT_BYTES + "00000000"),
            new Read(
                    506,
                    A + "01 00 00 01",
                    new Query.Children("/a", true, Query.Filter.ALL, false, true),
                    children(List.of(), List.of(X)),
                    "00000001 00000001 62" + STAT_BYTES + "00000000 00000001 00000001 78"),
            new Read(
                    507,
                    A + "ffffffff",
                    new Query.Descendants("/a", 0xffffffffL),
                    new Finding.Descendants(texts("/a/b")),
                    "00000001 00000004 2f612f62"));

    private final Outbox outbox = new Outbox(UnpooledByteBufAllocator.DEFAULT, new MemoryBudget(1 << 20));

    private record Write(int code, String request, Command command, String reply) {}

    private record Read(int code, String request, Query query, Finding finding, String reply) {}

    private static Finding children(List<ZnodeStat> stats, List<Bytes> data) {
        return new Finding.Children(texts("b"), STAT, stats, data);
    }

    private static Texts texts(String only) {
        TextSet texts = new TextSet();
        texts.add(only);
        return texts;
    }

    private static ByteBuf bytes(String hex) {
        return Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex.replace(" ", "")));
    }

    private static void assertBytes(Outbox.Frame frame, String hex) {
        ByteBuf out = Unpooled.buffer();
        frame.writeTo(out);
        assertThat(ByteBufUtil.hexDump(out)).isEqualTo(hex.replace(" ", ""));
    }

    private Dialect dialect(boolean isEnabled, String handshake) throws IOException {
        Dialect dialect = new Dialect(new KeeperExtensions(isEnabled, false), outbox, counter -> {}, () -> {});
        assertThat(dialect.accept(Handshake.read(bytes(handshake)))).isTrue();
        return dialect;
    }

    private Dialect ofClickHouse() throws IOException {
        Dialect dialect = dialect(true, "00000000" + AFTER_FLAGS + "01");
        dialect.read(OpCode.GET_DATA, bytes(READ_FLAGS));
        return dialect;
    }

    @Test
    void eachWriteKeepsItsGoldenBytesAloneAndInAMulti() throws IOException {
        for (Write write : WRITES) {
            OpCode code = OpCode.of(write.code());
            String type = String.format(Locale.ROOT, "%08x 00", write.code());

            Call alone = ofClickHouse().read(code, bytes(write.request()));
            Call multi = ofClickHouse().read(OpCode.MULTI, bytes(type + "ffffffff" + write.request() + END));

            assertThat(alone).isEqualTo(new Call.Write(write.command()));
            assertThat(multi).isEqualTo(new Call.Write(new Command.Multi(List.of(write.command()))));
            Result changed =
                    write.command() instanceof Command.Create ? new Result.Created("/a", STAT) : Result.None.INSTANCE;
            for (Result result : List.of(changed, Result.Unchanged.INSTANCE)) {
                assertBytes(reply(code, alone, result), HEADER + write.reply());
                assertBytes(
                        reply(OpCode.MULTI, multi, new Result.Parts(List.of(new Result.Part(ErrorCode.OK, result)))),
                        HEADER + type + "00000000" + write.reply() + END);
            }
        }
    }

    private static Outbox.Frame reply(OpCode code, Call call, Result result) {
        PendingRequest.Requester requester = ServerRequester.write(new Owner(1, 1), new Command.Sync(), outcome -> {})
                .requester();
        return WriteReplies.frame(
                new PendingRequest(requester, 5, code, call, List.of(), 0),
                new Outcome(9, ErrorCode.OK, result, List.of(), 0));
    }

    @Test
    void eachReadKeepsItsGoldenBytesInAMultiRead() throws IOException {
        for (Read read : READS) {
            String type = String.format(Locale.ROOT, "%08x 00", read.code());
            String part = type + "ffffffff" + read.request();

            Call.Queries call = (Call.Queries) ofClickHouse().read(OpCode.MULTI_READ, bytes(part + part + END));

            assertThat(call.queries()).containsExactly(read.query(), read.query());
            assertBytes(
                    KeeperReplies.frame(
                            5,
                            9,
                            OpCode.MULTI_READ,
                            call,
                            List.of(new Finding.Failure(ErrorCode.NO_NODE), read.finding())),
                    HEADER + type + "ffffff9b" + type + "00000000" + read.reply() + END);
        }
    }

    @Test
    void eachNewReadKeepsItsGoldenBytesAlone() throws IOException {
        for (Read read : READS.stream().filter(each -> each.code() >= 500).toList()) {
            OpCode code = OpCode.of(read.code());

            Call.Queries call = (Call.Queries) ofClickHouse().read(code, bytes(read.request()));

            assertThat(call.queries()).containsExactly(read.query());
            assertBytes(KeeperReplies.frame(5, 9, code, call, List.of(read.finding())), HEADER + read.reply());
        }
    }

    @Test
    void aTruncatedRequestGetsMarshallingError() throws IOException {
        List<Map.Entry<Integer, String>> requests = new ArrayList<>();
        WRITES.forEach(write -> requests.add(Map.entry(write.code(), write.request())));
        READS.forEach(read -> requests.add(Map.entry(read.code(), read.request())));

        for (Map.Entry<Integer, String> request : requests) {
            ByteBuf whole = bytes(request.getValue());
            for (int length = 0; length < whole.readableBytes(); length++) {
                assertThat(ofClickHouse().read(OpCode.of(request.getKey()), whole.slice(0, length)))
                        .isEqualTo(new Call.Refused(ErrorCode.MARSHALLING_ERROR, false));
            }
        }
    }

    @Test
    void theHandshakeForLongXidsWidensRepliesAndEvents() throws IOException {
        String handshake = "0000000b 00" + AFTER_FLAGS + "01";
        Dialect dialect = dialect(true, handshake);

        outbox.append(ReplyWriter.connected(30_000, 2, X, true, false));
        outbox.append(ReplyWriter.reply(dialect.readXid(bytes("7fffffffffffffff")), 9, ErrorCode.OK));
        outbox.append(ReplyWriter.event(Change.Kind.DELETED, "/a", 9));

        assertThat(Handshake.lengthOf(bytes("0000002d" + handshake))).isEqualTo(46);
        ByteBuf sent = outbox.take();
        assertThat(ByteBufUtil.hexDump(sent))
                .isEqualTo(ByteBufUtil.hexDump(bytes("00000016 0000000b 00007530 0000000000000002 00000001 78 00"
                        + "00000014 7fffffffffffffff 0000000000000009 00000000"
                        + "00000022 ffffffffffffffff 0000000000000009 00000000 00000002 00000003" + A)));
        sent.release();
    }

    @Test
    void aHandshakeOfZooKeeperMayHaveAnyVersion() throws IOException {
        String handshake = "0000000b" + AFTER_FLAGS + "01";

        assertThat(Handshake.lengthOf(bytes("0000002d" + handshake))).isEqualTo(45);
        assertThat(dialect(true, handshake).headerBytes()).isEqualTo(8);
    }

    @Test
    void theFlagsAnnounceAllExtensionsButTtl() throws IOException {
        Call call = ofClickHouse().read(OpCode.GET_DATA, bytes(READ_FLAGS));

        assertThat(call).isEqualTo(new Call.Constant(Bytes.of(HexFormat.of().parseHex("fff4"))));
    }

    @Test
    void otherClientsReadTheFlagsAsAnOrdinaryZnode() throws IOException {
        Dialect late = dialect(true, "00000000" + AFTER_FLAGS + "01");
        late.read(OpCode.EXISTS, bytes(A + "00"));

        for (Dialect other : List.of(
                late,
                dialect(true, "00000000" + AFTER_FLAGS + "00"),
                dialect(false, "00000000" + AFTER_FLAGS + "01"))) {
            assertThat(other.read(OpCode.GET_DATA, bytes(READ_FLAGS)))
                    .isEqualTo(new Call.GetData("/keeper/feature_flags", false));
            assertThat(other.read(OpCode.MULTI_READ, bytes(END))).isEqualTo(new Call.MultiRead(List.of(), false));
        }
    }

    @Test
    void withoutTheSettingTheOpcodesAreUnknown() throws IOException {
        Dialect off = dialect(false, "00000000" + AFTER_FLAGS + "01");

        for (int code = 500; code <= 507; code++) {
            assertThat(off.read(OpCode.of(code), bytes(A + "00000000")))
                    .isEqualTo(new Call.Refused(ErrorCode.UNIMPLEMENTED, true));
            assertThat(off.read(
                            OpCode.MULTI,
                            bytes(String.format(Locale.ROOT, "%08x 00 ffffffff", code) + A + "00000000" + END)))
                    .isEqualTo(new Call.Write(new Command.Refused(ErrorCode.MARSHALLING_ERROR)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "true, 00000000, 01, /keeper/feature_flags, true",
        "false, 00000000, 01, /keeper/feature_flags, true",
        "true, 00000000, '', /keeper/feature_flags, true",
        "false, 00000000, '', /keeper/api_version, true",
        "true, 0000000b00, 01, /a, true",
        "true, 00000000, 00, /keeper/feature_flags, false",
        "true, 00000000, 01, /a, false",
        "false, 00000000, '', /a, false"
    })
    void onlyClickHouseGetsSubstitutesForTheErrorsThatItDoesNotKnow(
            boolean isEnabled, String version, String readOnly, String firstPath, boolean isClickHouse)
            throws IOException {
        Dialect dialect = dialect(isEnabled, version + AFTER_FLAGS + readOnly);
        dialect.read(OpCode.PING, bytes(""));
        String path = HexFormat.of().formatHex(firstPath.getBytes(StandardCharsets.UTF_8));
        dialect.read(OpCode.GET_DATA, bytes(String.format(Locale.ROOT, "%08x %s 00", firstPath.length(), path)));

        assertThat(dialect.knowsThrottledOp()).isEqualTo(!isClickHouse);
        for (ErrorCode error : ErrorCode.values()) {
            List<Integer> sent = sentCodes(dialect, error);
            if (isClickHouse && !ERRORS_OF_CLICKHOUSE.contains(error.code())) {
                // ClickHouse takes 0 and -2 for parts that did not fail, and codes from -101 to -111 for facts about
                // the tree.
                assertThat(sent)
                        .as(error.name())
                        .isSubsetOf(ERRORS_OF_CLICKHOUSE)
                        .doesNotContain(0, -2, -101, -103, -108, -110, -111);
            } else {
                assertThat(sent).as(error.name()).containsOnly(error.code());
            }
        }
    }

    /** Returns the codes in the header of a reply, in the header of a part, and in the body of a failed part. */
    private List<Integer> sentCodes(Dialect dialect, ErrorCode error) {
        outbox.append(ReplyWriter.parts(5, 9, error, out -> out.failedPart(error)));
        ByteBuf sent = outbox.take();
        dialect.readXid(sent.skipBytes(Integer.BYTES));
        List<Integer> codes = List.of(
                sent.skipBytes(Long.BYTES).readInt(),
                sent.skipBytes(Integer.BYTES + 1).readInt(),
                sent.readInt());
        sent.release();
        return codes;
    }
}
