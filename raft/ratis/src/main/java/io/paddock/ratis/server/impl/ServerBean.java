package io.paddock.ratis.server.impl;

import javax.management.MBeanServerFactory;

/** Keeps Ratis from starting JMX, which would delay every start. */
final class ServerBean {

    private ServerBean() {}

    /** Registers the bean of Ratis if an agent has started JMX. */
    static boolean registerIfManaged(RaftServerJmxAdapter bean) {
        return !MBeanServerFactory.findMBeanServer(null).isEmpty() && bean.registerMBean();
    }
}
