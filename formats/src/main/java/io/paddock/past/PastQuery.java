package io.paddock.past;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A question about the past of a subtree.
 *
 * @param at the moment of the znodes, or after which the changes begin
 * @param until the end of a {@link Kind#LOG}
 * @param last limits a log to its newest changes; 0 for all
 * @param filter the changes that a log lists
 */
public record PastQuery(Kind kind, String path, Moment at, Moment until, int last, ChangeFilter filter) {
    /** The highest value of {@link #last} that servers of every release accept. */
    public static final int LAST_MAX = 1000;
    /** The highest one that this release accepts, and that a server may therefore ask of itself. */
    public static final int OWN_LAST_MAX = 20_000;
    /** The name of the znodes in which provisioning lists secrets. A tree comes with those above it. */
    public static final String MARKER = ".provisioned";

    private static final Pattern TEXT =
            Pattern.compile("([a-z]+),([^,/]{1,40})(?:,([^,/]{1,40}),(\\d{1,5})(?:,([^/]+))?)?(/.+)?", Pattern.DOTALL);

    /** The contents of the result. Clients send these names in lower case. */
    public enum Kind {
        /** One znode. */
        ZNODE,
        /** A znode, and the paths of its children. */
        CHILDREN,
        /** A znode, and the paths of its descendants. */
        PATHS,
        /** A znode and its descendants. */
        TREE,
        /** The sequence numbers of the znodes that were deleted later. */
        NUMBERS,
        /** {@link #TREE}, followed by {@link #NUMBERS}. */
        RESTORE,
        /** The later changes. */
        LOG;

        /** Returns whether it needs the state at the moment itself. The others begin as early as the server can. */
        public boolean hasZnodes() {
            return this != NUMBERS && this != LOG;
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Creates a query that ends at the present. */
    public PastQuery(Kind kind, String path, Moment at) {
        this(kind, path, at, Moment.END, 0);
    }

    /** Creates a query without a filter. */
    public PastQuery(Kind kind, String path, Moment at, Moment until, int last) {
        this(kind, path, at, until, last, ChangeFilter.ALL);
    }

    /** Reads {@code KIND,MOMENT[,UNTIL,LAST[,FILTER]][/PATH]}, and resolves its moments. Does not check the path. */
    public static Optional<PastQuery> parse(String text, Instant now) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        ZonedDateTime utc = now.atZone(ZoneOffset.UTC);
        Optional<Kind> kind = Stream.of(Kind.values())
                .filter(known -> known.word().equals(parts.group(1)))
                .findFirst();
        Optional<Moment> at = Moment.parse(parts.group(2), utc);
        Optional<Moment> until = parts.group(3) == null ? Optional.of(Moment.END) : Moment.parse(parts.group(3), utc);
        int last = parts.group(4) == null ? 0 : Integer.parseInt(parts.group(4));
        Optional<ChangeFilter> filter =
                parts.group(5) == null ? Optional.of(ChangeFilter.ALL) : ChangeFilter.parse(parts.group(5));
        if (kind.isEmpty() || at.isEmpty() || until.isEmpty() || filter.isEmpty() || last > OWN_LAST_MAX) {
            return Optional.empty();
        }
        long nowMs = now.toEpochMilli();
        return Optional.of(new PastQuery(
                kind.get(),
                Objects.requireNonNullElse(parts.group(6), "/"),
                at.get().resolved(nowMs),
                until.get().resolved(nowMs),
                last,
                filter.get()));
    }

    /** Returns the argument of the request. Servers up to 0.5.0 reject one with a filter. */
    public String text() {
        String selection = filter.equals(ChangeFilter.ALL) ? "" : "," + filter.text();
        return kind.word() + "," + at + (kind == Kind.LOG ? "," + until + "," + last + selection : "")
                + (path.equals("/") ? "" : path);
    }
}
