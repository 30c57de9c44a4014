package io.paddock.ratis.server.raftlog.segmented;

import io.paddock.ratis.proto.RaftProtos.LogEntryProto;
import io.paddock.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import io.paddock.ratis.server.protocol.TermIndex;
import io.paddock.ratis.server.raftlog.LogEntryHeader;
import io.paddock.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Entries in as few objects as possible, with or without their contents. */
final class PackedRun implements EntryRun {

    private static final byte[] NOTHING = {};

    private final long offset;
    private final long firstIndex;
    private final long[] terms;

    /** The numbers of the protocol buffer's fields that hold the contents of entries. */
    private final byte[] kinds;

    /** The end of each entry in {@link #bytes}, if the run has their contents. */
    private final int[] ends;

    private final byte[] bytes;

    private PackedRun(long offset, long firstIndex, long[] terms, byte[] kinds, int[] ends, byte[] bytes) {
        this.offset = offset;
        this.firstIndex = firstIndex;
        this.terms = terms;
        this.kinds = kinds;
        this.ends = ends;
        this.bytes = bytes;
    }

    /** A full run. */
    static PackedRun of(RecentRun run) {
        PackedRun released = withoutEntries(run, LENGTH);
        byte[] bytes = new byte[released.ends[LENGTH - 1]];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            for (int i = 0; i < LENGTH; i++) {
                run.entry(i).writeTo(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("an entry is longer than its declared size", e);
        }
        return released.with(bytes);
    }

    /** Returns the first entries of a run, at least one, without their contents. */
    static PackedRun withoutEntries(RecentRun run, int count) {
        long[] terms = new long[count];
        byte[] kinds = new byte[count];
        int[] ends = new int[count];
        int end = 0;
        for (int i = 0; i < count; i++) {
            LogEntryHeader header = run.header(i);
            terms[i] = header.getTerm();
            kinds[i] = (byte) header.getLogEntryBodyCase().getNumber();
            end = Math.addExact(end, run.entry(i).getSerializedSize());
            ends[i] = end;
        }
        return new PackedRun(run.offset(0), run.header(0).getIndex(), terms, kinds, ends, NOTHING);
    }

    private PackedRun with(byte[] entries) {
        return new PackedRun(offset, firstIndex, terms, kinds, ends, entries);
    }

    @Override
    public LogEntryHeader header(int place) {
        return LogEntryHeader.valueOf(
                TermIndex.valueOf(terms[place], firstIndex + place), LogEntryBodyCase.forNumber(kinds[place]));
    }

    @Override
    public LogEntryProto entry(int place) {
        if (bytes.length == 0) {
            return null;
        }
        try {
            return LogEntryProto.parser().parseFrom(bytes, begin(place), length(place));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot decode the cached entry " + header(place), e);
        }
    }

    private int begin(int place) {
        return place == 0 ? 0 : ends[place - 1];
    }

    private int length(int place) {
        return ends[place] - begin(place);
    }

    @Override
    public long offset(int place) {
        long end = offset;
        for (int i = 0; i < place; i++) {
            end += LogSegment.fileBytes(length(i));
        }
        return end;
    }

    /** The entries cut off stay in the lists, but are never read. */
    @Override
    public EntryRun released(int count) {
        return with(NOTHING);
    }
}
