package io.paddock.shell.command.ensemble;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.OperatorRequest;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;

/** Ends the session of a client. */
public final class ExpireSessionCommand implements ShellCommand {
    private static final Pattern ID = Pattern.compile("(?:0[xX])?([0-9a-fA-F]{1,16})");

    @Override
    public Syntax syntax() {
        return Syntax.named("expire-session", "Ends a session and deletes its ephemerals. For operators only.")
                .argument("id", "the session id in hexadecimal, as 'stat' and '4lw cons' show it")
                .example("expire-session 0x100000a1b2c0003", "frees the lock of a client that hangs");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        if (!ID.matcher(call.argument(0)).matches()) {
            throw call.usage(
                    "Expected a hexadecimal session id such as 0x100000a1b2c0003, not '" + call.argument(0) + "'");
        }
        String id = "0x" + ID.matcher(call.argument(0)).replaceFirst("$1");
        try (OtherSession server = call.session().openWithoutRoot()) {
            call.session().writes().explain("The session may have ended; 'sessions " + id + "' shows it.");
            OperatorRequest.send(server, "expired-session", id);
        } catch (KeeperException.NoNodeException e) {
            throw ShellFailure.refused("There is no session " + id);
        }
        if (call.output().isJson()) {
            call.output().json(Json.object("expired", Json.string(id)));
        } else {
            call.output().line("Expired " + id);
        }
    }
}
