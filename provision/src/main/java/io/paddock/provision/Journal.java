package io.paddock.provision;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far an apply has come, as its rollback file states it. The apply overwrites these numbers in place before each
 * request, so that they hold even after {@code kill -9}, and the file stays one that earlier shells read.
 *
 * @param written the steps that are written
 * @param sent the steps that may be written; those beyond {@code written} are one transaction, or one group of ACLs
 * @param all the steps of the whole apply
 */
public record Journal(int written, int sent, int all) {
    /** The beginning of the file, which the numbers follow. */
    static final String BEGINNING = "{\"format\":1}\n{\"progress\":\"";

    /** Files of earlier releases and of the console have no numbers. */
    private static final Journal UNKNOWN = new Journal(Integer.MAX_VALUE, Integer.MAX_VALUE, 0);

    private static final Pattern NUMBERS = Pattern.compile("0(\\d{9}) 0(\\d{9}) 0(\\d{9})");

    static Journal read(SourceNode backup) {
        if (!backup.children().containsKey("progress")) {
            return UNKNOWN;
        }
        Matcher numbers = NUMBERS.matcher(backup.textOf("progress"));
        if (!numbers.matches()) {
            throw SourceNode.failure(backup.where(), "not a rollback file: its progress is invalid");
        }
        return new Journal(
                Integer.parseInt(numbers.group(1)),
                Integer.parseInt(numbers.group(2)),
                Integer.parseInt(numbers.group(3)));
    }

    /** Returns whether the apply has reached its end. */
    public boolean isComplete() {
        return written >= all;
    }

    /** Returns the numbers with a fixed width. */
    String text() {
        return String.format(Locale.ROOT, "%010d %010d %010d", written, sent, all);
    }

    /** Overwrites the numbers in a rollback file. It is no channel, because Ctrl-C would close that. */
    public void writeTo(RandomAccessFile file) throws IOException {
        file.seek(BEGINNING.length());
        file.write(text().getBytes(StandardCharsets.US_ASCII));
    }
}
