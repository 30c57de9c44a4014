package io.paddock.server.migration;

import io.paddock.server.config.ServerConfig;
import io.paddock.server.storage.DataDirectory;
import io.paddock.server.storage.zookeeper.Fence;
import io.paddock.server.storage.zookeeper.StaleFiles;
import io.paddock.server.storage.zookeeper.ZooKeeperFolders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves ZooKeeper's {@code version-2} aside once Paddock serves, so that a backup job cannot take old data for current data.
 * The name itself must go, because {@code tar} and {@code cp} succeed with anything of that name, even a broken link.
 *
 * <p>Until this server has served, ZooKeeper's files may be the best copy, and a rollback continues with them. Afterwards a
 * rollback writes new files from Paddock's data. So the files stay until the server has served and its takeover has ended.
 * The same rule covers a cutover, an import, and a server that an earlier release has migrated. Only one
 * thread at a time calls {@link #run}.
 */
public final class Retirement {
    private static final Logger LOG = LoggerFactory.getLogger(Retirement.class);

    private final ServerConfig config;
    private final TakeoverFiles takeover;
    private final StaleFiles stale;
    private volatile boolean hasServed;

    /** Whether this process has completed the steps that an earlier one may have left half done. */
    private volatile boolean isComplete;

    public Retirement(ServerConfig config) {
        this.config = config;
        this.takeover = new TakeoverFiles(DataDirectory.of(config));
        this.stale = new StaleFiles(ZooKeeperFolders.of(takeover.data()));
    }

    /** Returns whether this server can have such work at all. */
    public boolean hadZooKeeper() {
        return stale.hadZooKeeper();
    }

    /** Ends the takeover of a server that has begun to serve. The next {@link #run} retires the files. */
    public void served() {
        hasServed = true;
        try {
            takeover.end();
        } catch (IOException failed) {
            LOG.info("cannot remove the files of the takeover; the next start tries again", failed);
        }
    }

    /** Does what is due. A leftover ZooKeeper creates the directory again at each attempt to start, so this repeats. */
    public void run() {
        stale.removeEmptyDirectories();
        try {
            if (!hasServed || !hasWork() || takeover.isInProgress()) {
                return;
            }
            if (takeover.needsDisabledZooKeeper()) {
                // An import has raised no fence, so ZooKeeper could serve its old tree.
                Fence fence = new Fence(stale.layout());
                if (!fence.isUp()) {
                    fence.raise();
                }
            } else if (ZooKeeperProcess.find(config).isEmpty()) {
                boolean hadFiles = stale.exist();
                List<Path> places = stale.retire();
                isComplete = true;
                if (hadFiles) {
                    LOG.info("moved ZooKeeper's version-2 to {}, so that no backup job saves its old data", places);
                }
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean hasWork() throws IOException {
        return stale.exist() || (!isComplete && new Fence(stale.layout()).isFinal());
    }
}
