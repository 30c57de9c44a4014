package io.paddock.cluster.copy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.Test;

/** The generator and its oracle. */
final class AwkwardTreesTest {
    @Test
    void theOracleNoticesTheLossOfEachProperty() {
        Map<String, AwkwardTrees.Kept> tree = AwkwardTrees.generate(1);
        AwkwardTrees.Kept queue = tree.get("/queue0");

        assertThat(AwkwardTrees.differences(tree, AwkwardTrees.generate(1))).isEmpty();
        for (AwkwardTrees.Kept wrong : List.of(
                queue.withSequence(2),
                new AwkwardTrees.Kept("", queue.acl(), queue.kind(), queue.sequence()),
                new AwkwardTrees.Kept(queue.data(), ZooDefs.Ids.READ_ACL_UNSAFE, queue.kind(), queue.sequence()),
                new AwkwardTrees.Kept(queue.data(), queue.acl(), "persistent", queue.sequence()))) {
            Map<String, AwkwardTrees.Kept> copy = new TreeMap<>(tree);
            copy.put("/queue0", wrong);
            assertThat(AwkwardTrees.differences(tree, copy)).hasSize(1);
        }
    }
}
