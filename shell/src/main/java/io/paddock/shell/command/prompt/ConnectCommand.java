package io.paddock.shell.command.prompt;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.session.Profile;

/** Connects to other servers, or starts a new session with the same ones. */
public final class ConnectCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("connect", "Starts a new session with these servers, or with the current ones.")
                .optional("host:port", "the servers, optionally with a chroot")
                .example("connect zk1:2181,zk2:2181/app", "with /app as the root")
                .example("connect", "a new session with the same servers");
    }

    @Override
    public void run(Invocation call) throws InterruptedException {
        String servers = call.count() > 0 ? call.argument(0) : call.session().servers();
        call.session().connect(servers);
        Profile profile = call.session().profile();
        if (!profile.isNone() && !profile.owns(servers)) {
            call.output()
                    .remark("These are not the servers of the profile " + profile.name()
                            + ", so they do not get its credentials");
        }
        call.session().workingPath().moveTo("/");
        call.zooKeeper();
        call.output().remark("Connected to " + servers);
    }
}
