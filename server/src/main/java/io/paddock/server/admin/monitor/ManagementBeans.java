package io.paddock.server.admin.monitor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.paddock.server.metrics.ServerStatistics;
import io.paddock.store.StoreException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the management beans of this server, and replaces them when its role or the members change. Thread-safe.
 */
public final class ManagementBeans implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ManagementBeans.class);
    private static final String DOMAIN = "org.apache.ZooKeeperService:";

    private final ServerBeans beans;
    private final MBeanServer registry;

    @GuardedBy("this")
    private final SortedMap<String, ObjectName> registered = new TreeMap<>();

    @GuardedBy("this")
    private boolean isClosed;

    /** Has registered nothing yet. */
    public ManagementBeans(ServerStatus status, ServerStatistics statistics, MBeanServer registry) {
        this.beans = new ServerBeans(status, statistics);
        this.registry = registry;
    }

    /** Registers and unregisters what has changed. May wait for the disk. */
    public synchronized void update() {
        if (isClosed) {
            return;
        }
        try {
            Map<String, ReadOnlyBean> current = beans.current();
            for (String name : List.copyOf(registered.keySet())) {
                if (!current.containsKey(name)) {
                    registry.unregisterMBean(registered.remove(name));
                }
            }
            for (Map.Entry<String, ReadOnlyBean> bean : current.entrySet()) {
                if (!registered.containsKey(bean.getKey())) {
                    register(bean.getKey(), bean.getValue());
                }
            }
        } catch (JMException | StoreException failed) {
            LOG.debug("could not update the management beans", failed);
        }
    }

    @GuardedBy("this")
    private void register(String path, ReadOnlyBean bean) throws JMException {
        StringBuilder name = new StringBuilder(DOMAIN);
        int level = 0;
        for (String part : path.split(",", -1)) {
            name.append(level == 0 ? "" : ",")
                    .append("name")
                    .append(level)
                    .append('=')
                    .append(part);
            level++;
        }
        ObjectName full = new ObjectName(name.toString());
        try {
            registry.registerMBean(bean, full);
            registered.put(path, full);
        } catch (InstanceAlreadyExistsException other) {
            LOG.debug("another server in this process has the bean {}", full, other);
        }
    }

    /** Unregisters all. */
    @Override
    public synchronized void close() {
        isClosed = true;
        for (ObjectName name : registered.values()) {
            try {
                registry.unregisterMBean(name);
            } catch (JMException gone) {
                LOG.debug("the bean {} was not registered", name, gone);
            }
        }
        registered.clear();
    }
}
