package io.paddock.shell.command.prompt;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;

/** Prints the current znode. */
public final class PwdCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("pwd", "Prints the current znode.").example("pwd", "prints a path such as /app");
    }

    @Override
    public void run(Invocation call) {
        String path = call.session().workingPath().path();
        if (call.output().isJson()) {
            call.output().json(Json.object("path", Json.string(path)));
        } else {
            call.output().line(path);
        }
    }
}
