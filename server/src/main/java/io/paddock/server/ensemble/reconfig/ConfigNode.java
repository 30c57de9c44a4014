package io.paddock.server.ensemble.reconfig;

import io.paddock.acl.Acl;
import io.paddock.path.ZnodePath;
import io.paddock.server.config.EnsembleText;
import io.paddock.server.request.state.PublishedState;
import io.paddock.store.ColdKey;
import io.paddock.store.ReadView;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads {@code /zookeeper/config} as this server has applied it. Thread-safe; may block, so callers must not hold the
 * publish lock.
 */
public final class ConfigNode {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigNode.class);

    private static final Set<ColdKey> KEYS =
            Set.of(new ColdKey(ColdKey.Part.ZNODE, ZnodePath.CONFIG), new ColdKey(ColdKey.Part.DATA, ZnodePath.CONFIG));

    private final PublishedState published;
    /** The text that was read last. It rarely changes, but the leader reads it at every tick. */
    private volatile Parsed last = new Parsed("", new EnsembleText(List.of(), 0));

    /** A text and its parsed contents. */
    private record Parsed(String text, EnsembleText ensemble) {}

    /** The one of this state. */
    public ConfigNode(PublishedState published) {
        this.published = published;
    }

    /**
     * The contents of the znode.
     *
     * @param ensemble the members and their version; no members in a standalone server, in a new ensemble, or if the
     *     text is invalid
     * @param acl who may change it
     */
    public record Content(EnsembleText ensemble, Acl acl) {}

    /** Reads the znode, possibly from disk. */
    public Content read() {
        Optional<Content> content = readFromMemory();
        while (content.isEmpty()) {
            content = published.read(this::load);
        }
        return content.get();
    }

    private Optional<Content> load(StateStore store) {
        StateStore.Loaded loaded = store.load(KEYS);
        published.lock().lockShared();
        try {
            return store.view(loaded).flatMap(this::content);
        } finally {
            published.lock().unlockShared();
        }
    }

    private Optional<Content> readFromMemory() {
        published.lock().lockShared();
        try {
            return content(published.store().view());
        } finally {
            published.lock().unlockShared();
        }
    }

    private Optional<Content> content(ReadView view) {
        Optional<Znode> znode = view.znode(ZnodePath.CONFIG);
        Optional<Bytes> data = view.data(ZnodePath.CONFIG);
        if (znode.isEmpty() || data.isEmpty()) {
            return Optional.empty();
        }
        String text = data.get().isNull() ? "" : new String(data.get().array(), StandardCharsets.UTF_8);
        return Optional.of(new Content(ensemble(text), znode.get().acl()));
    }

    private EnsembleText ensemble(String text) {
        Parsed known = last;
        if (!known.text().equals(text)) {
            known = new Parsed(text, parse(text));
            last = known;
        }
        return known.ensemble();
    }

    /**
     * A client with the permission may have written anything, including servers that Raft does not support. The leader
     * then writes it again.
     */
    private static EnsembleText parse(String text) {
        try {
            EnsembleText ensemble = EnsembleText.parse(text);
            RaftMembers.raft(ensemble.members());
            return ensemble;
        } catch (IllegalArgumentException wrong) {
            LOG.warn(
                    "{} does not contain a valid configuration; the leader restores it. Restrict its ACL",
                    ZnodePath.CONFIG,
                    wrong);
            return new EnsembleText(List.of(), 0);
        }
    }
}
