package io.paddock.server.request.wire;

import io.paddock.compact.Texts;
import io.paddock.outcome.ErrorCode;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.util.List;

/** The result of a {@link Query}. It is valid while the publish lock is held, so its lists are not copied. */
public sealed interface Finding {

    /** Returns why the query has failed, or OK. */
    default ErrorCode error() {
        return ErrorCode.OK;
    }

    /** Returns the length of the data and names that were found. */
    default long contentBytes() {
        if (this instanceof Children children) {
            long bytes = children.names().utf8Bytes();
            for (int i = 0; i < children.data().size(); i++) {
                bytes += children.data().get(i).length();
            }
            return bytes;
        }
        if (this instanceof Descendants descendants) {
            return descendants.paths().utf8Bytes();
        }
        return this instanceof Data found ? found.data().length() : 0;
    }

    /** A query has failed. */
    record Failure(ErrorCode error) implements Finding {}

    /** The result of {@link Query.Stat}. */
    record Stat(ZnodeStat stat) implements Finding {}

    /** The result of {@link Query.Data}. */
    record Data(Bytes data, ZnodeStat stat) implements Finding {}

    /**
     * The result of {@link Query.Children}.
     *
     * @param parent the stat of the listed znode
     * @param stats one for each name, or empty if the query does not ask for them
     * @param data likewise
     */
    record Children(Texts names, ZnodeStat parent, List<ZnodeStat> stats, List<Bytes> data) implements Finding {}

    /** The result of {@link Query.Descendants}. */
    record Descendants(Texts paths) implements Finding {}
}
