package io.paddock.server.admin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.server.config.ConfigException;
import io.paddock.server.metrics.ServerStatistics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import javax.management.ObjectName;
import org.apache.zookeeper.server.DataTreeMXBean;
import org.apache.zookeeper.server.ZooKeeperServerMXBean;
import org.apache.zookeeper.server.quorum.FollowerMXBean;
import org.apache.zookeeper.server.quorum.LeaderMXBean;
import org.apache.zookeeper.server.quorum.LocalPeerMXBean;
import org.apache.zookeeper.server.quorum.QuorumMXBean;
import org.apache.zookeeper.server.quorum.RemotePeerMXBean;
import org.junit.jupiter.api.Test;

/** The names are those of a running ZooKeeper 3.9.5, whose interfaces define the attributes. */
final class ManagementBeansTest {

    private static final Path PAGE = Path.of("..", "docs/reference/metrics.md");
    private static final String ENSEMBLE = "name0=ReplicatedServer_id1";
    private static final String SELF = ENSEMBLE + ",name1=replica.1";

    private final MBeanServer registry = MBeanServerFactory.newMBeanServer();

    private Set<String> names() throws JMException {
        return registry.queryNames(new ObjectName("org.apache.ZooKeeperService:*"), null).stream()
                .map(ObjectName::getKeyPropertyListString)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void assertLikeZooKeeper(Map<String, Class<?>> expected) throws JMException, IOException {
        assertThat(names()).isEqualTo(expected.keySet());
        String page = Files.readString(PAGE);
        for (Map.Entry<String, Class<?>> bean : expected.entrySet()) {
            Map<String, String> missing = attributes(bean.getValue());
            ObjectName name = new ObjectName("org.apache.ZooKeeperService:" + bean.getKey());
            for (MBeanAttributeInfo attribute : registry.getMBeanInfo(name).getAttributes()) {
                assertThat(attribute.getType())
                        .as("%s of %s", attribute.getName(), name)
                        .isEqualTo(missing.remove(attribute.getName()));
                assertThat(registry.getAttribute(name, attribute.getName())).isNotNull();
            }
            assertThat(missing.keySet()).allMatch(each -> page.contains("`" + each + "`"));
        }
    }

    /** Returns the types of the attributes by name. */
    private static Map<String, String> attributes(Class<?> bean) {
        return Arrays.stream(bean.getMethods())
                .filter(method ->
                        method.getParameterCount() == 0 && method.getName().matches("(get|is)[A-Z].*"))
                .collect(Collectors.toMap(
                        method -> method.getName().replaceFirst("get|is", ""),
                        method -> method.getReturnType().getName(),
                        (one, other) -> one,
                        TreeMap::new));
    }

    @Test
    void aStandaloneServerHasTheBeansOfZooKeeper() throws JMException, IOException, ConfigException {
        ObservedServer server = new ObservedServer(ObservedServer.STANDALONE);
        ManagementBeans beans = new ManagementBeans(server, new ServerStatistics(), registry);
        beans.update();

        String name = "name0=StandaloneServer_port42181";
        assertLikeZooKeeper(
                Map.of(name, ZooKeeperServerMXBean.class, name + ",name1=InMemoryDataTree", DataTreeMXBean.class));
        ObjectName tree = new ObjectName("org.apache.ZooKeeperService:" + name + ",name1=InMemoryDataTree");
        assertThat(registry.getAttribute(tree, "LastZxid")).isEqualTo("0x85");
        assertThat(registry.invoke(tree, "countEphemerals", null, null)).isEqualTo(2);

        beans.close();
        assertThat(names()).isEmpty();
    }

    @Test
    void theBeansOfAnEnsembleFollowTheRoleOfTheServer() throws JMException, IOException, ConfigException {
        ObservedServer server = new ObservedServer(ObservedServer.ENSEMBLE);
        ManagementBeans beans = new ManagementBeans(server, new ServerStatistics(), registry);
        Map<String, Class<?>> expected = new TreeMap<>(Map.of(
                ENSEMBLE,
                QuorumMXBean.class,
                SELF,
                LocalPeerMXBean.class,
                ENSEMBLE + ",name1=replica.2",
                RemotePeerMXBean.class,
                ENSEMBLE + ",name1=replica.3",
                RemotePeerMXBean.class));

        server.mode = ServerMode.FOLLOWER;
        server.isServing = false;
        beans.update();
        assertLikeZooKeeper(expected);

        server.isServing = true;
        beans.update();
        Map<String, Class<?>> following = new TreeMap<>(expected);
        following.put(SELF + ",name2=Follower", FollowerMXBean.class);
        following.put(SELF + ",name2=Follower,name3=InMemoryDataTree", DataTreeMXBean.class);
        assertLikeZooKeeper(following);

        server.mode = ServerMode.LEADER;
        beans.update();
        expected.put(SELF + ",name2=Leader", LeaderMXBean.class);
        expected.put(SELF + ",name2=Leader,name3=InMemoryDataTree", DataTreeMXBean.class);
        assertLikeZooKeeper(expected);
    }
}
