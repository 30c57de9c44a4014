package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.Identities;
import io.paddock.shell.session.ShellWatchKind;
import java.nio.charset.StandardCharsets;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.util.ConfigUtils;

/** Prints the configuration of the ensemble. */
public final class ConfigCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("config", "Prints the configuration of the ensemble.")
                .flag("print only the version and the client addresses", "-c")
                .flag("leave a watch for the next change", "-w")
                .flag("also print the stat", "-s")
                .flag("print only the cluster ID, or its stand-in on ZooKeeper, for a profile", "--id")
                .example("config", "prints a line for each server, and the version")
                .example("config -c", "prints the addresses for a connect string");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (call.has("--id")) {
            printId(call);
            return;
        }
        Stat stat = new Stat();
        byte[] data = call.zooKeeper().getConfig(call.has("-w"), stat);
        if (call.has("-w")) {
            call.session().watching(ZooDefs.CONFIG_NODE, ShellWatchKind.DATA);
        }
        // A standalone server has no configuration, which zkCli prints as "null".
        String config = data == null ? "null" : new String(data, StandardCharsets.UTF_8);
        String shown = call.has("-c")
                ? ConfigUtils.getClientConfigStr(
                        withOnePort(config, call.session().usesTls()))
                : config;
        if (call.output().isJson()) {
            Json json = Json.object("config", data == null ? Json.NULL : Json.string(shown));
            call.output().json(call.has("-s") ? json.and("stat", StatText.json(stat)) : json);
            return;
        }
        call.output().line(shown);
        if (call.has("-s")) {
            call.output().line(StatText.text(stat));
        }
    }

    private static void printId(Invocation call) throws KeeperException, InterruptedException {
        String id = Identities.of(call.zooKeeper(), "/")
                .id()
                .orElseThrow(() -> ShellFailure.refused(
                        "The ensemble has no cluster ID, and no readable znode to stand in for it; create one first"));
        if (call.output().isJson()) {
            call.output().json(Json.object("clusterId", Json.string(id)));
        } else {
            call.output().line(id);
        }
    }

    /** The client library cannot parse a secure port. Keeps the kind that the session uses, or the only one. */
    public static String withOnePort(String config, boolean isTls) {
        return config.replace(";;", ";").replaceAll("(;[^;\\n]+)(;[^;\\n]+)", isTls ? "$2" : "$1");
    }
}
