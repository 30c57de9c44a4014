package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ExitStatus;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.ShellSession;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.client.ConnectStringParser;

/** Sends a four-letter command to the servers. */
public final class FourLetterWordCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("4lw", "Sends a four-letter command (ruok, srvr, mntr, cons ...) to the servers.")
                .argument("word", "the four-letter command")
                .optional("host:port", "one server (default: all that this shell knows)")
                .choices(
                        "word",
                        List.of(
                                "conf", "cons", "crst", "dirs", "dump", "envi", "hash", "isro", "mntr", "ruok", "srst",
                                "srvr", "stat", "wchc", "wchp", "wchs"))
                .status(ExitStatus.REFUSED, "a server does not allow the command (4lw.commands.whitelist)")
                .status(ExitStatus.NO_CONNECTION, "no server answers, or none serves")
                .example("4lw ruok", "prints imok")
                .example("4lw mntr zk1:2181", "the metrics of one server");
    }

    @Override
    public void run(Invocation call) {
        String word = call.argument(0);
        if (word.length() != 4) {
            throw call.usage("Expected a command of four letters, not '" + word + "'");
        }
        if (call.count() > 1) {
            ShellSession.checkServers(call.argument(1));
        }
        List<InetSocketAddress> addresses = call.count() > 1
                ? new ConnectStringParser(call.argument(1)).getServerAddresses()
                : call.session().addresses();
        List<ExitStatus> outcomes = new ArrayList<>();
        for (InetSocketAddress address : addresses) {
            String name = address.getHostString() + ":" + address.getPort();
            try {
                String answer = call.session().ask(address, word);
                outcomes.add(outcomeOf(answer));
                print(call, addresses.size() > 1, name, answer);
            } catch (IOException e) {
                call.output().remark(name + ": " + e.getMessage());
            }
        }
        if (outcomes.contains(ExitStatus.REFUSED)) {
            throw ShellFailure.silent(ExitStatus.REFUSED);
        }
        if (!outcomes.contains(ExitStatus.DONE)) {
            throw ShellFailure.silent(ExitStatus.NO_CONNECTION);
        }
    }

    /** Servers report these failures only as ZooKeeper's sentences. */
    private static ExitStatus outcomeOf(String answer) {
        if (answer.strip().endsWith("is not executed because it is not in the whitelist.")) {
            return ExitStatus.REFUSED;
        }
        return answer.startsWith("This ZooKeeper instance is not currently serving requests")
                ? ExitStatus.NO_CONNECTION
                : ExitStatus.DONE;
    }

    private static void print(Invocation call, boolean isOneOfMany, String name, String answer) {
        if (call.output().isJson()) {
            call.output().json(Json.object("server", Json.string(name)).and("answer", Json.string(answer)));
            return;
        }
        if (isOneOfMany) {
            call.output().line("--- " + name);
        }
        call.output().line(answer);
    }
}
