package io.paddock.ratis.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.paddock.ratis.server.raftlog.segmented.FlushMark;
import io.paddock.ratis.util.AtomicFileOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.Properties;
import java.util.zip.CRC32C;

/** The contents of {@code raft-meta}: the properties of Ratis, and a checksum that Ratis and earlier releases ignore. */
public final class VoteFile {

    private VoteFile() {}

    static RaftStorageMetadata atomicWrite(RaftStorageMetadata vote, File file) throws IOException {
        try (OutputStream out = new AtomicFileOutputStream(file)) {
            out.write(encode(vote.getTerm(), vote.getVotedFor().toString()));
        }
        FlushMark.VOTE.raise(
                file.getAbsoluteFile().getParentFile().toPath(),
                rank(vote.getTerm(), vote.getVotedFor().toString()));
        return vote;
    }

    static RaftStorageMetadata load(File file) throws IOException {
        if (file.exists()) {
            try {
                termIn(Files.readAllBytes(file.toPath()));
            } catch (IllegalArgumentException corrupt) {
                throw new IOException(file + " is damaged: " + corrupt.getMessage(), corrupt);
            }
        }
        return RaftStorageMetadataFileImpl.load$ratis(file);
    }

    /** Returns the file for a vote; {@code votedFor} is empty if there is none. */
    public static byte[] encode(long term, String votedFor) {
        // The checksum is first, so that no cut removes it.
        return ("checksum=" + checksum(term, votedFor) + "\n" + lines(term, votedFor)).getBytes(UTF_8);
    }

    /**
     * Returns the term.
     *
     * @throws IllegalArgumentException if the file is corrupt
     */
    public static long termIn(byte[] file) throws IOException {
        return rankIn(file) / 2;
    }

    /** Like {@link #termIn}, but returns the value for {@link FlushMark#VOTE}. */
    public static long rankIn(byte[] file) throws IOException {
        Properties stored = new Properties();
        stored.load(new StringReader(new String(file, UTF_8)));
        String votedFor = stored.getProperty("votedFor");
        if (votedFor == null) {
            throw new IllegalArgumentException("it lacks the vote");
        }
        long term = Long.parseLong(stored.getProperty("term", ""));
        boolean isOfEarlierRelease = stored.size() == 2;
        if (!isOfEarlierRelease && !checksum(term, votedFor).equals(stored.getProperty("checksum"))) {
            throw new IllegalArgumentException("its checksum is wrong");
        }
        return rank(term, votedFor);
    }

    private static long rank(long term, String votedFor) {
        return 2 * term + (votedFor.isEmpty() ? 0 : 1);
    }

    private static String lines(long term, String votedFor) {
        return "votedFor=" + votedFor + "\nterm=" + term + "\n";
    }

    private static String checksum(long term, String votedFor) {
        CRC32C checksum = new CRC32C();
        checksum.update(lines(term, votedFor).getBytes(UTF_8));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }
}
