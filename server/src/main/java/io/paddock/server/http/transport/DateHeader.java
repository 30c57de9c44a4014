package io.paddock.server.http.transport;

import io.netty.handler.codec.DateFormatter;
import io.netty.util.AsciiString;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The value of the header {@code Date}, which all replies of one second share. Thread-safe. */
record DateHeader(long second, AsciiString text) {

    private static final AtomicReference<DateHeader> LAST =
            new AtomicReference<>(new DateHeader(Long.MIN_VALUE, AsciiString.EMPTY_STRING));

    @SuppressWarnings("JavaUtilDate") // Netty's formatter takes no other type
    static AsciiString now() {
        Date now = new Date();
        long second = TimeUnit.MILLISECONDS.toSeconds(now.getTime());
        DateHeader last = LAST.get();
        if (last.second != second) {
            last = new DateHeader(second, AsciiString.of(DateFormatter.format(now)));
            LAST.set(last);
        }
        return last.text;
    }
}
