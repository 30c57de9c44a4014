package io.paddock.server.admin.operations;

import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.tree.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Returns the names of a znode's children in pages, for clients that cannot receive all of them in one reply. A page has
 * one name in each line and ends with a line end. The names are sorted, and the last page is empty.
 *
 * <p>The argument is {@code BYTES=NAME/PATH}: the maximum length of the page, the last name of the previous page or
 * nothing, and the path. So a client can continue at another server, and gets every child that exists all the time.
 *
 * <p>Thread-safe; may wait for the disk.
 */
public final class ChildPages {

    /** Half of what a Java client accepts by default. */
    public static final int BYTES_MAX = 500_000;

    private static final Pattern ARGUMENT = Pattern.compile("(\\d{1,9})=([^/]*)(/.+)?");
    private static final int NAMES_AT_ONCE = 1000;

    private final ChildNames children;

    public ChildPages(ChildNames children) {
        this.children = children;
    }

    /** Returns the next page, with what a client with these identities may read. */
    public Answer read(String argument, List<Identity> identities, ClientAccess access) {
        Matcher wanted = ARGUMENT.matcher(argument);
        String path = wanted.matches() && wanted.group(3) != null ? wanted.group(3) : ZnodePath.ROOT;
        if (!wanted.matches() || !ZnodePath.isLegal(path)) {
            return new Answer(ErrorCode.BAD_ARGUMENTS, Bytes.NULL);
        }
        int bytesMax = Math.min(BYTES_MAX, Integer.parseInt(wanted.group(1)));
        ByteArrayOutputStream page = new ByteArrayOutputStream();
        String last = wanted.group(2);
        boolean hasRoom = true;
        while (hasRoom) {
            ChildNames.Found found = children.after(path, last, NAMES_AT_ONCE, identities, access);
            if (found.error() != ErrorCode.OK) {
                return new Answer(found.error(), Bytes.NULL);
            }
            List<String> names = found.names();
            hasRoom = add(names, bytesMax, page) && found.hasMore();
            last = hasRoom ? names.get(names.size() - 1) : last;
        }
        return new Answer(ErrorCode.OK, Bytes.of(page.toByteArray()));
    }

    /**
     * Adds the names that fit, and returns whether these are all. The page gets at least one name, so that a client with a
     * very small limit makes progress.
     */
    private static boolean add(List<String> names, int bytesMax, ByteArrayOutputStream page) {
        for (String name : names) {
            byte[] line = (name + "\n").getBytes(StandardCharsets.UTF_8);
            if (page.size() > 0 && page.size() + line.length > bytesMax) {
                return false;
            }
            page.writeBytes(line);
        }
        return true;
    }
}
