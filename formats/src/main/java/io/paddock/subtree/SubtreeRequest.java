package io.paddock.subtree;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A request for a subtree. Its text follows {@code /zookeeper/paddock/subtree/} in the path of a {@code getData}. */
public sealed interface SubtreeRequest {

    /** The feature with which a server announces these requests, and the largest size of a page. */
    String FEATURE = "subtree.page.bytes";

    /** The depth of a whole subtree. */
    int ANY_DEPTH = 999_999_999;

    /** Returns the text of the request. */
    String text();

    /** Asks for the first page. The root is a path of the server. */
    record Begin(String root, int depthMax, boolean withData, boolean withAcls, int pageBytes)
            implements SubtreeRequest {
        private static final Pattern TEXT = Pattern.compile("s(d?)(a?),(\\d{1,9}),(\\d{1,9})(/.+)?", Pattern.DOTALL);

        @Override
        public String text() {
            return "s" + (withData ? "d" : "") + (withAcls ? "a" : "") + "," + depthMax + "," + pageBytes
                    + (root.equals("/") ? "" : root);
        }
    }

    /**
     * Asks for a further page. The first page has the number 0.
     *
     * @param unwanted a znode whose descendants this page should leave out, or empty
     */
    record Next(long id, int number, String unwanted) implements SubtreeRequest {
        private static final Pattern TEXT = Pattern.compile("(\\d{1,18}),(\\d{1,9})(/.+)?", Pattern.DOTALL);

        @Override
        public String text() {
            return id + "," + number + unwanted;
        }
    }

    /** Ends a reading before its last page. */
    record End(long id) implements SubtreeRequest {
        private static final Pattern TEXT = Pattern.compile("(\\d{1,18}),end");

        @Override
        public String text() {
            return id + ",end";
        }
    }

    /** Returns the request with this text, if there is one. Does not check its path. */
    static Optional<SubtreeRequest> parse(String text) {
        Matcher begin = Begin.TEXT.matcher(text);
        if (begin.matches()) {
            return Optional.of(new Begin(
                    begin.group(5) == null ? "/" : begin.group(5),
                    Integer.parseInt(begin.group(3)),
                    !begin.group(1).isEmpty(),
                    !begin.group(2).isEmpty(),
                    Integer.parseInt(begin.group(4))));
        }
        Matcher next = Next.TEXT.matcher(text);
        if (next.matches()) {
            return Optional.of(new Next(
                    Long.parseLong(next.group(1)),
                    Integer.parseInt(next.group(2)),
                    next.group(3) == null ? "" : next.group(3)));
        }
        Matcher end = End.TEXT.matcher(text);
        return end.matches() ? Optional.of(new End(Long.parseLong(end.group(1)))) : Optional.empty();
    }
}
