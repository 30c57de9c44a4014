package io.paddock.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.raft.PeerAuthentication;
import io.paddock.raft.PlayedFrames;
import io.paddock.raft.Wait;
import io.paddock.ratis.proto.RaftProtos.TermIndexProto;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A link to a peer that the test plays, byte by byte. */
class PeerLinkTest {

    private static final int ANSWER_MS = 60_000;
    private static final int SOON_MS = 50;
    private static final int BODY_MAX = 1000;
    private static final int CHECKSUM_FRAME_BYTES = 21;
    private static final TermIndexProto QUESTION =
            TermIndexProto.newBuilder().setTerm(3).setIndex(7).build();

    private final List<Socket> accepted = new ArrayList<>();
    private ServerSocket listener;
    private PeerLink link;

    /** Records answers and losses. */
    private static final class Heard implements PeerLink.Answer {
        private final List<String> answers = new CopyOnWriteArrayList<>();
        private final List<IOException> losses = new CopyOnWriteArrayList<>();

        @Override
        public void arrived(Frame.Kind kind, byte[] body) {
            answers.add(new String(body, StandardCharsets.UTF_8));
        }

        @Override
        public void lost(IOException cause) {
            losses.add(cause);
        }
    }

    @BeforeEach
    void listen() throws IOException {
        listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        link = link(ANSWER_MS);
    }

    private PeerLink link(int answerMs) {
        return new PeerLink(
                "peer",
                () -> "127.0.0.1:" + listener.getLocalPort(),
                new PeerSockets("", Optional.empty(), PeerAuthentication.NONE),
                answerMs,
                BODY_MAX);
    }

    @AfterEach
    void close() throws IOException {
        link.close();
        listener.close();
        for (Socket socket : accepted) {
            socket.close();
        }
    }

    @Test
    void aRequestIsSentAsLengthKindNumberAndProtobuf() throws IOException {
        ask(Frame.Kind.VOTE, QUESTION, new Heard());
        DataInputStream in = new DataInputStream(accept().getInputStream());
        in.skipNBytes(CHECKSUM_FRAME_BYTES);
        assertThat(in.readInt()).isEqualTo(9 + QUESTION.getSerializedSize());
        assertThat(in.readByte()).isEqualTo((byte) 2);
        assertThat(in.readLong()).isEqualTo(1);
        assertThat(TermIndexProto.parseFrom(in.readNBytes(QUESTION.getSerializedSize())))
                .isEqualTo(QUESTION);
    }

    @Test
    void aOneWayMessageHasTheNumberZeroAndItsAnswerIsIgnored() throws IOException {
        Heard heard = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, heard);
        link.sendOneWay(Frame.Kind.APPEND, QUESTION);
        Socket peer = accept();
        DataInputStream in = new DataInputStream(peer.getInputStream());
        in.readNBytes(2 * CHECKSUM_FRAME_BYTES + Integer.BYTES + Frame.HEADER_BYTES + QUESTION.getSerializedSize());
        assertThat(in.readInt()).isEqualTo(9 + QUESTION.getSerializedSize());
        assertThat(in.readByte()).isEqualTo((byte) 1);
        assertThat(in.readLong()).isZero();
        DataOutputStream out = new DataOutputStream(peer.getOutputStream());
        answer(out, Frame.Kind.APPEND, 0, "unasked");
        answer(out, Frame.Kind.APPEND, 1, "one");
        Wait.until("the answer", () -> !heard.answers.isEmpty());
        assertThat(heard.answers).containsExactly("one");
        assertThat(heard.losses).isEmpty();
    }

    @Test
    void withoutAConnectionNothingIsSentAndTheSenderDoesNotWait() {
        Heard heard = new Heard();
        assertThatThrownBy(() -> link.send(Frame.Kind.APPEND, QUESTION, heard))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no connection to peer");
        assertThatThrownBy(() -> link.sendOneWay(Frame.Kind.APPEND, QUESTION)).isInstanceOf(IOException.class);
        assertThat(heard.losses).isEmpty();
    }

    @Test
    void answersAreMatchedToTheirRequestsInAnyOrder() throws IOException {
        Heard first = new Heard();
        Heard second = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, first);
        ask(Frame.Kind.APPEND, QUESTION, second);
        DataOutputStream out = new DataOutputStream(accept().getOutputStream());
        answer(out, Frame.Kind.APPEND, 2, "two");
        answer(out, Frame.Kind.APPEND, 1, "one");
        Wait.until("both answers", () -> !first.answers.isEmpty() && !second.answers.isEmpty());
        assertThat(first.answers).containsExactly("one");
        assertThat(second.answers).containsExactly("two");
    }

    @Test
    void anErrorOfThePeerFailsOnlyThatRequest() throws IOException {
        Heard first = new Heard();
        Heard second = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, first);
        ask(Frame.Kind.APPEND, QUESTION, second);
        DataOutputStream out = new DataOutputStream(accept().getOutputStream());
        answer(out, Frame.Kind.FAILED, 1, "not ready");
        answer(out, Frame.Kind.APPEND, 2, "two");
        Wait.until("the second answer", () -> !second.answers.isEmpty());
        assertThat(first.losses).singleElement().asString().contains("not ready");
    }

    @Test
    void aClosedConnectionFailsEachRequestOnceAndTheNextOneReconnects() throws IOException {
        Heard lost = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, lost);
        ask(Frame.Kind.APPEND, QUESTION, lost);
        accept().close();
        Wait.until("two losses", () -> lost.losses.size() == 2);
        Heard again = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, again);
        answer(new DataOutputStream(accept().getOutputStream()), Frame.Kind.APPEND, 3, "three");
        Wait.until("the answer", () -> !again.answers.isEmpty());
        assertThat(lost.losses).hasSize(2);
        assertThat(lost.answers).isEmpty();
    }

    @Test
    void aPeerThatStaysSilentLosesItsConnection() throws IOException {
        link.close();
        link = link(SOON_MS);
        Heard lost = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, lost);
        Socket silent = accept();
        Wait.until("the loss", () -> !lost.losses.isEmpty());
        assertThat(silent.getInputStream().readAllBytes())
                .as("the question, and then the end")
                .hasSize(CHECKSUM_FRAME_BYTES + Integer.BYTES + Frame.HEADER_BYTES + QUESTION.getSerializedSize());
    }

    @Test
    void anOverlongOrUnknownFrameClosesTheConnection() throws IOException {
        for (int[] lengthAndKind : new int[][] {{BODY_MAX + 10, 1}, {-1, 1}, {9, 0}, {9, 77}}) {
            Heard lost = new Heard();
            ask(Frame.Kind.APPEND, QUESTION, lost);
            ByteBuffer wrong = ByteBuffer.allocate(Integer.BYTES + Frame.HEADER_BYTES)
                    .putInt(lengthAndKind[0])
                    .put((byte) lengthAndKind[1])
                    .putLong(1);
            accept().getOutputStream().write(wrong.array());
            Wait.until("the loss", () -> !lost.losses.isEmpty());
        }
    }

    @Test
    void nothingIsSentWhileThePeerIsOutdated() throws IOException {
        AtomicBoolean isOutdated = new AtomicBoolean(true);
        link.refusingWhile(isOutdated::get);
        Heard heard = new Heard();

        assertThatThrownBy(() -> ask(Frame.Kind.APPEND, QUESTION, heard)).hasMessageContaining("before 0.7.0");
        isOutdated.set(false);
        ask(Frame.Kind.VOTE, QUESTION, heard);

        DataInputStream in = new DataInputStream(accept().getInputStream());
        assertThat(in.readNBytes(PlayedFrames.readLength(in))[0]).isEqualTo(Frame.Kind.VOTE.code());
    }

    @Test
    void nothingIsSentUntilThePeerHasConfirmedThisStart() throws IOException {
        AtomicBoolean isUnaware = new AtomicBoolean(true);
        link.withholdingWhile(isUnaware::get);
        Heard heard = new Heard();

        assertThatThrownBy(() -> ask(Frame.Kind.APPEND, QUESTION, heard)).hasMessageContaining("its peer port");
        isUnaware.set(false);
        ask(Frame.Kind.VOTE, QUESTION, heard);

        DataInputStream in = new DataInputStream(accept().getInputStream());
        assertThat(in.readNBytes(PlayedFrames.readLength(in))[0]).isEqualTo(Frame.Kind.VOTE.code());
    }

    @Test
    void anAnswerIsLostIfALaterStartWasConfirmedSinceItsRequest() throws IOException {
        AtomicLong confirmed = new AtomicLong(10);
        link.between(() -> new Starts(1, confirmed.get()));
        Heard before = new Heard();
        Heard after = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, before);
        confirmed.set(20);
        ask(Frame.Kind.APPEND, QUESTION, after);

        DataOutputStream out = new DataOutputStream(accept().getOutputStream());
        answer(out, Frame.Kind.APPEND, 1, "one");
        answer(out, Frame.Kind.APPEND, 2, "two");

        Wait.until("the second answer", () -> !after.answers.isEmpty());
        assertThat(before.answers).isEmpty();
        assertThat(before.losses).hasSize(1);
    }

    @Test
    void theStartsFollowTheClusterIdAsAFieldThatEarlierReleasesSkip() throws IOException {
        link.sending(() -> 5).between(() -> new Starts(0x0102, 0x0304));

        ask(Frame.Kind.VOTE, QUESTION, new Heard());

        DataInputStream in = new DataInputStream(accept().getInputStream());
        byte[] frame = in.readNBytes(PlayedFrames.readLength(in));
        byte[] body = Arrays.copyOfRange(frame, Frame.HEADER_BYTES, frame.length);
        assertThat(HexFormat.of().formatHex(body))
                .isEqualTo("c13e0500000000000000" + "d23e1002010000000000000403000000000000" + "08031007");
        assertThat(Starts.in(body)).contains(new Starts(0x0102, 0x0304));
        assertThat(TermIndexProto.parseFrom(body).getIndex()).isEqualTo(QUESTION.getIndex());
    }

    @Test
    void aRequestToAnUnreachablePeerFailsAtOnce() throws IOException {
        listener.close();
        assertThatThrownBy(() -> ask(Frame.Kind.APPEND, QUESTION, new Heard()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("peer");
    }

    @Test
    void aClosedLinkFailsItsPendingRequestsAndSendsNoMore() throws IOException {
        Heard lost = new Heard();
        ask(Frame.Kind.APPEND, QUESTION, lost);
        link.close();
        Wait.until("the loss", () -> lost.losses.size() == 1);
        assertThatThrownBy(() -> ask(Frame.Kind.APPEND, QUESTION, lost))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("closed");
    }

    private void ask(Frame.Kind kind, TermIndexProto question, Heard heard) throws IOException {
        link.connect();
        link.send(kind, question, heard);
    }

    private Socket accept() throws IOException {
        Socket socket = listener.accept();
        accepted.add(socket);
        return socket;
    }

    private static void answer(DataOutputStream out, Frame.Kind kind, long callId, String text) throws IOException {
        PlayedFrames.write(out, kind.code(), callId, text.getBytes(StandardCharsets.UTF_8));
    }
}
