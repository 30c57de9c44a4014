package io.paddock.shell.command.prompt;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import java.util.Optional;
import org.apache.zookeeper.Version;

/** Prints the versions of the shell and of its ZooKeeper client. */
public final class VersionCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("version", "Prints the version of the ZooKeeper client and of the shell.")
                .example("version", "prints both versions");
    }

    @Override
    public void run(Invocation call) {
        // The jar's manifest contains the version. Classes in a folder have none.
        String own = Optional.ofNullable(VersionCommand.class.getPackage().getImplementationVersion())
                .orElse("unpackaged");
        if (call.output().isJson()) {
            call.output()
                    .json(Json.object("zookeeperClient", Json.string(Version.getFullVersion()))
                            .and("shell", Json.string(own)));
        } else {
            call.output().line("ZooKeeper CLI version: " + Version.getFullVersion());
            call.output().line("Paddock shell version: " + own);
        }
    }
}
