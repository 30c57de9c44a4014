package io.paddock.shell.command.prompt;

import io.paddock.provision.file.SecretSource;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.session.Credential;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/** Authenticates the session. */
public final class AddAuthCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("addauth", "Authenticates this session. The history does not keep the line.")
                .argument("scheme", "digest, or another scheme that the server knows")
                .optional("auth", "the secret, such as user:password; safer: @FILE or env:NAME")
                .choices("scheme", List.of("digest"))
                .example("addauth digest ann:secret", "adds the identity ann")
                .example("addauth digest @ann.secret", "the secret from a file");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        String typed = call.count() > 1 ? call.argument(1) : "";
        String secret = SecretSource.isSource(typed) ? call.host().secret(typed) : typed;
        call.session().authenticate(new Credential(call.argument(0), secret.getBytes(StandardCharsets.UTF_8)));
        // The client does not wait for the reply to an authentication. A request after it on the same connection
        // reveals a refusal.
        call.zooKeeper().exists("/", false);
    }
}
