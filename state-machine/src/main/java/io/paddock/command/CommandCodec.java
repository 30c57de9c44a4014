package io.paddock.command;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes batches. The server that makes a batch encodes it once, and the leader copies these bytes into an
 * entry, see {@link EntryCodec}.
 *
 * <p>The first byte is the oldest {@link EnsembleFormat} that a reader must know. Tests compare the bytes with golden files.
 */
public final class CommandCodec {

    /*
     * Format: version, server, incarnation, sequence, flags, number of requests, requests. A request consists of its
     * caller and its command. Callers, identity lists and ACLs often repeat within a batch: they are written once, and
     * referred to by number after that (see Table).
     */

    static final int VERSION = 1;

    private static final int ENFORCES_QUOTAS = 1;
    private static final int REQUEST_BYTES_EXPECTED = 64;
    private static final int REQUEST_BYTES_MIN = 2;

    private CommandCodec() {}

    /**
     * Encodes {@code batch}.
     *
     * @throws IllegalArgumentException if a multi contains a command that is not allowed there
     */
    public static byte[] encodeBatch(Batch batch) {
        List<Request> requests = batch.requests();
        ByteWriter out = new ByteWriter(lengthExpected(requests));
        out.writeByte(VERSION);
        out.writeUnsigned(batch.server());
        out.writeUnsigned(batch.incarnation());
        out.writeUnsigned(batch.sequence());
        out.writeByte(batch.enforcesQuotas() ? ENFORCES_QUOTAS : 0);
        out.writeUnsigned(requests.size());
        RequestEncoder encoder = new RequestEncoder(out);
        for (int i = 0; i < requests.size(); i++) {
            encoder.write(requests.get(i));
        }
        return out.toBytes();
    }

    /**
     * A good estimate for most batches, which avoids copying when the array grows. Beyond a few bytes, a batch consists
     * mostly of data.
     */
    private static int lengthExpected(List<Request> requests) {
        long length = REQUEST_BYTES_EXPECTED;
        for (int i = 0; i < requests.size(); i++) {
            length += REQUEST_BYTES_EXPECTED + dataLength(requests.get(i).command());
        }
        return Math.toIntExact(length);
    }

    private static long dataLength(Command command) {
        return switch (command.kind()) {
            case CREATE -> ((Command.Create) command).data().length();
            case SET_DATA -> ((Command.SetData) command).data().length();
            case MULTI -> {
                long length = 0;
                for (Command part : ((Command.Multi) command).parts()) {
                    length += dataLength(part);
                }
                yield length;
            }
            default -> 0;
        };
    }

    /**
     * Returns an upper bound for the bytes that {@code request} adds to a batch. It is cheap to compute, because it
     * does not look at each character.
     */
    public static long lengthMax(Request request) {
        return LengthBound.of(request);
    }

    /**
     * Decodes a batch.
     *
     * @throws CorruptEntryException if {@code bytes} are invalid
     */
    public static Batch decodeBatch(byte[] bytes) {
        return decodeBatch(new ByteReader(bytes, 0, bytes.length));
    }

    /**
     * Decodes a batch from the remaining bytes of {@code buffer}, without changing its position.
     *
     * @throws CorruptEntryException if the bytes are invalid
     */
    public static Batch decodeBatch(ByteBuffer buffer) {
        return decodeBatch(EntryCodec.readerOf(buffer));
    }

    /**
     * Returns the head of a batch without decoding the requests.
     *
     * @throws CorruptEntryException if {@code bytes} are invalid
     */
    public static BatchHead decodeHead(byte[] bytes) {
        return readHead(new ByteReader(bytes, 0, bytes.length));
    }

    static Batch decodeBatch(ByteReader in) {
        BatchHead head = readHead(in);
        RequestDecoder decoder = new RequestDecoder(in);
        List<Request> requests = new ArrayList<>(head.requests());
        for (int i = 0; i < head.requests(); i++) {
            requests.add(decoder.read());
        }
        in.expectEnd();
        return new Batch(head.server(), head.incarnation(), head.sequence(), head.enforcesQuotas(), requests);
    }

    private static BatchHead readHead(ByteReader in) {
        int version = in.readByte();
        if (version < VERSION || version > EnsembleFormat.CURRENT) {
            throw in.corrupt("the batch has format " + version + ", but this release supports formats up to "
                    + EnsembleFormat.CURRENT);
        }
        long server = in.readUnsigned();
        if (server != (int) server) {
            throw in.corrupt("invalid server id " + server);
        }
        long incarnation = in.readUnsigned();
        long sequence = in.readUnsigned();
        int flags = in.readByte();
        if ((flags & ~ENFORCES_QUOTAS) != 0) {
            throw in.corrupt("invalid flags " + flags);
        }
        return new BatchHead((int) server, incarnation, sequence, flags != 0, in.readCount(REQUEST_BYTES_MIN));
    }
}
