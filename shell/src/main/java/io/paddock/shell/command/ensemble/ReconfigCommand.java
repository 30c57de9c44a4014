package io.paddock.shell.command.ensemble;

import io.paddock.provision.file.InputFiles;
import io.paddock.provision.file.PropertiesFile;
import io.paddock.provision.text.Json;
import io.paddock.provision.tree.Content;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Slips;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.output.StatText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** Changes the members of the ensemble. */
public final class ReconfigCommand implements ShellCommand {
    private static final int HEXADECIMAL = 16;
    private static final Pattern SERVER = Pattern.compile("(?i)server\\.(\\d+)\\s*=");

    @Override
    public Syntax syntax() {
        return Syntax.named("reconfig", "Changes the members of the ensemble.")
                .flag("also print the stat", "-s")
                .value("version", "only if the configuration has this version (hexadecimal)", "-v")
                .value("file", "the new membership, from a file with lines server.N=...", "-file")
                .value("servers", "the new membership: server.N=host:port1:port2;port3,...", "-members")
                .value("servers", "servers to add: server.N=host:port1:port2;port3,...", "-add")
                .value("ids", "servers to remove, by number: 3,4", "-remove")
                .example("reconfig -add 'server.4=h4:2888:3888;2181'", "adds server 4 as a voter")
                .example("reconfig -remove 3", "removes server 3");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        boolean isWhole = call.has("-file") || call.has("-members");
        boolean isStep = call.has("-add") || call.has("-remove");
        if (!isWhole && !isStep) {
            throw call.usage("One of -file, -members, -add and -remove is needed");
        }
        if (isWhole && isStep) {
            throw call.usage("Can't use -file or -members together with -add or -remove"
                    + " (mixing incremental and non-incremental modes is not allowed)");
        }
        if (call.has("-file") && call.has("-members")) {
            throw call.usage("Can't use -file and -members together (conflicting non-incremental modes)");
        }
        for (String option : List.of("-file", "-members", "-add", "-remove")) {
            if (call.value(option).filter(String::isBlank).isPresent()) {
                throw call.usage(option + " is empty; name the servers, or leave the option out");
            }
        }
        Optional<String> members =
                call.value("-members").or(() -> call.value("-file").map(file -> read(call, file)));
        if (members.isPresent() && call.host().isAttended()) {
            confirmRemovals(call, members.get());
        }
        call.session().writes().undoWith("'config' shows the present members.");
        Stat stat = new Stat();
        byte[] config = call.zooKeeper()
                .reconfigure(
                        lower(call.value("-add")), lower(call.value("-remove")), lower(members), version(call), stat);
        print(call, new String(config, StandardCharsets.UTF_8), stat);
    }

    /** With {@code -members} in place of {@code -add}, all other servers would leave. */
    private static void confirmRemovals(Invocation call, String members) throws KeeperException, InterruptedException {
        Set<String> leaving = ids(Content.ofNullable(call.zooKeeper().getConfig(false, new Stat()))
                .text()
                .orElse(""));
        leaving.removeAll(ids(members));
        if (!leaving.isEmpty()) {
            Slips.askIfAttended(
                    call,
                    "The new membership lacks server " + String.join(", ", leaving) + ". Remove from the ensemble?");
        }
    }

    private static Set<String> ids(String members) {
        return SERVER.matcher(members).results().map(id -> id.group(1)).collect(Collectors.toCollection(TreeSet::new));
    }

    private static void print(Invocation call, String config, Stat stat) {
        if (call.output().isJson()) {
            call.output().json(Json.object("config", Json.string(config)).and("stat", StatText.json(stat)));
            return;
        }
        call.output().line("Committed new configuration:");
        call.output().line(config);
        if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }

    private static long version(Invocation call) {
        String text = call.value("-v").orElse("-1");
        try {
            return Long.parseLong(text, HEXADECIMAL);
        } catch (NumberFormatException e) {
            throw call.usage("-v must be followed by a long (configuration version)");
        }
    }

    /** The client uses null for a missing argument. ZooKeeper 3.9.5 compares the words in lower case. */
    private static String lower(Optional<String> text) {
        return text.map(it -> it.toLowerCase(Locale.ROOT)).orElse(null);
    }

    /** Returns the lines of a configuration file that define servers, groups and weights, as a list for the server. */
    private static String read(Invocation call, String file) {
        TreeMap<String, String> servers = new TreeMap<>();
        for (PropertiesFile.Property line : PropertiesFile.parse(file, InputFiles.read(Path.of(file)))) {
            if (line.key().matches("(server|group|weight)\\..*")) {
                servers.put(line.key(), line.value().strip());
            } else if (!line.key().equals("version")) {
                throw call.usage("Error processing " + line.where() + ": '" + line.key() + "' is not a server");
            }
        }
        if (servers.isEmpty()) {
            throw call.usage("Error processing " + file + ": no line server.N=...");
        }
        return servers.entrySet().stream()
                .map(server -> server.getKey() + "=" + server.getValue())
                .collect(Collectors.joining(","));
    }
}
