package io.paddock.store;

import static io.paddock.store.TestZnodes.bytes;
import static io.paddock.store.TestZnodes.position;
import static io.paddock.store.TestZnodes.znode;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.Permission;
import io.paddock.store.PendingZnode.Prior;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GenerationTest {

    private static final Bytes DATA = bytes("data");
    private static final int ENTRIES = 10_000;

    private final Generation generation = new Generation();

    /** Else znodes with long ACLs pile up until the heap is full: the writer and the bound go by these bytes. */
    @Test
    void anAclCountsAsMemoryUntilItIsRemoved() {
        generation.open();
        PendingZnode pending = generation.add("/long", Prior.ABSENT, Znode.ABSENT);
        generation.set(pending, znode(1, DATA, 0), DATA);
        long withoutAcl = endedBytes();

        Znode guarded = withLongAcl(znode(1, DATA, 0));
        generation.set(pending, guarded);
        assertThat(endedBytes() - withoutAcl).isGreaterThan(ENTRIES * 50L);

        generation.set(pending, new Znode(znode(2, DATA, 1).stat(), guarded.acl(), 0));
        assertThat(endedBytes() - withoutAcl)
                .as("the same ACL is not counted twice")
                .isLessThan(ENTRIES * 150L);

        generation.remove("/", pending);
        assertThat(endedBytes()).as("all is given back").isLessThanOrEqualTo(0);
    }

    private long endedBytes() {
        generation.end(position(1));
        generation.open();
        return generation.bytes();
    }

    private static Znode withLongAcl(Znode znode) {
        Acl acl = new Acl(IntStream.range(0, ENTRIES)
                .mapToObj(i -> new AclEntry(Permission.ALL, "digest", "user" + i + ":hash"))
                .toList());
        return new Znode(znode.stat(), acl, 0);
    }
}
