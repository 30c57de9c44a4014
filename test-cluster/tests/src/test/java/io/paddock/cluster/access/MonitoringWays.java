package io.paddock.cluster.access;

import io.paddock.cluster.access.Way.Gate;
import io.paddock.cluster.access.Way.Seen;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanFeatureInfo;
import javax.management.MBeanInfo;
import javax.management.MBeanServerConnection;
import javax.management.ObjectName;

/** The rows for four-letter commands and JMX. Neither has Paddock's logins, so they must show no data to anybody. */
final class MonitoringWays {

    private static final List<String> COMMANDS = List.of(
            "conf", "cons", "crst", "dgst", "dirs", "dump", "envi", "gtmk", "hash", "isro", "mntr", "raft", "ruok",
            "srst", "srvr", "stat", "stmk", "wait", "wchc", "wchp", "wchs");

    private MonitoringWays() {}

    static List<Way> all() {
        List<Way> ways = new ArrayList<>();
        for (String command : COMMANDS) {
            ways.add(new Way("command " + command, Gate.NONE, Who.EVERYBODY, (caller, server) -> ask(server, command)));
        }
        ways.add(new Way("jmx attributes", Gate.NONE, Who.EVERYBODY, (caller, server) -> attributes(server.beans())));
        for (String operation : List.of("approximateDataSize", "countEphemerals")) {
            ways.add(new Way(
                    "jmx " + operation,
                    Gate.NONE,
                    Who.EVERYBODY,
                    (caller, server) -> invoke(server.beans(), operation)));
        }
        return ways;
    }

    private static Seen ask(GuardedServer server, String command) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(server.process().address());
            socket.setSoTimeout(GuardedServer.TIMEOUT_MS);
            String argument = command.equals("stmk") ? "\0".repeat(Long.BYTES) : "";
            socket.getOutputStream().write((command + argument).getBytes(StandardCharsets.US_ASCII));
            String text = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Seen(!text.contains("is not executed because the access rules"), text);
        }
    }

    private static Set<ObjectName> names(MBeanServerConnection beans) throws IOException, JMException {
        Set<ObjectName> names = beans.queryNames(new ObjectName("*:*"), null);
        names.removeIf(name -> name.getDomain().matches("(java|jdk|com\\.sun)\\..*|JMImplementation|.*log4j.*"));
        return names;
    }

    private static Seen attributes(MBeanServerConnection beans) throws IOException, JMException {
        StringBuilder text = new StringBuilder();
        for (ObjectName name : names(beans)) {
            String[] attributes = Arrays.stream(beans.getMBeanInfo(name).getAttributes())
                    .map(MBeanFeatureInfo::getName)
                    .toArray(String[]::new);
            text.append(beans.getAttributes(name, attributes));
        }
        return new Seen(!text.isEmpty(), text.toString());
    }

    private static Seen invoke(MBeanServerConnection beans, String operation) throws IOException, JMException {
        for (ObjectName name : names(beans)) {
            if (changers(beans.getMBeanInfo(name)).anyMatch(operation::equals)) {
                return new Seen(true, String.valueOf(beans.invoke(name, operation, null, null)));
            }
        }
        return new Seen(false, "");
    }

    /** Returns the names of the operations, and of the attributes that can be set, of all beans of the server. */
    static List<String> changers(MBeanServerConnection beans) throws IOException, JMException {
        List<String> changers = new ArrayList<>();
        for (ObjectName name : names(beans)) {
            changers(beans.getMBeanInfo(name)).forEach(changers::add);
        }
        return changers;
    }

    private static Stream<String> changers(MBeanInfo bean) {
        return Stream.concat(
                        Arrays.stream(bean.getOperations()),
                        Arrays.stream(bean.getAttributes()).filter(attribute -> attribute.isWritable()))
                .map(MBeanFeatureInfo::getName);
    }
}
