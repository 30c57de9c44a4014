package io.paddock.server.admin.operations;

import io.paddock.acl.Identity;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.pipeline.OperatorActions.Answer;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.server.storage.changes.ChangeFeed;
import io.paddock.server.storage.changes.ChangeFeed.Subscription;
import io.paddock.server.storage.changes.ChangePage;
import io.paddock.server.storage.changes.Cursor;
import io.paddock.server.storage.changes.TreeChange;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Returns the changes that a client has missed, below the path and after the place in the argument {@code PLACE/PATH}. The
 * first line is {@code position=PLACE}, from which the next request continues. The others contain the zxid, the kind and
 * the path of each change. The only line is {@code lost=true} if the changes are not kept any more.
 */
public final class ChangeReading {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeReading.class);
    private static final String LOST = "lost=true\n";

    private final ChangeFeed feed;
    private final LongSupplier zxid;

    /** @param zxid returns the last published transaction */
    public ChangeReading(ChangeFeed feed, LongSupplier zxid) {
        this.zxid = zxid;
        this.feed = feed;
    }

    /** Returns the next page, with what a client with these identities may read. */
    public Answer read(String argument, List<Identity> identities, ClientAccess access) {
        int slash = argument.indexOf('/');
        String path = slash < 0 ? ZnodePath.ROOT : argument.substring(slash);
        Optional<Cursor> begin = Cursor.parse(slash < 0 ? argument : argument.substring(0, slash));
        if (begin.isEmpty() || !ZnodePath.isLegal(path)) {
            return new Answer(ErrorCode.BAD_ARGUMENTS, Bytes.NULL);
        }
        if (begin.get().isBefore(Cursor.after(access.readsSinceZxid(path)))) {
            return Answer.of(LOST);
        }
        if (feed.isReady() && !feed.awaitAcls(zxid.getAsLong())) {
            return Answer.of(ErrorCode.OPERATION_TIMEOUT);
        }
        try {
            String text = feed.read(new Subscription(path, identities, begin.get()))
                    .map(ChangeReading::text)
                    .orElse(LOST);
            return new Answer(ErrorCode.OK, Bytes.of(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException failed) {
            LOG.warn("cannot read recorded changes for a client: {}; check the disk", failed.toString());
            return new Answer(ErrorCode.SYSTEM_ERROR, Bytes.NULL);
        }
    }

    private static String text(ChangePage page) {
        StringBuilder text = new StringBuilder("position=" + page.end() + "\n");
        for (TreeChange change : page.changes()) {
            text.append("0x")
                    .append(Long.toHexString(change.at().zxid()))
                    .append(' ')
                    .append(change.kind().text())
                    .append(' ')
                    .append(change.path())
                    .append('\n');
        }
        return text.toString();
    }
}
