package io.paddock.shell.command.prompt;

import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;

/** Ends the shell; {@code exit} is the same. */
public final class QuitCommand implements ShellCommand {
    private final String name;

    public QuitCommand(String name) {
        this.name = name;
    }

    @Override
    public Syntax syntax() {
        return Syntax.named(name, "Closes the session and leaves the shell.").example(name, "Ctrl-D does the same");
    }

    @Override
    public void run(Invocation call) {
        call.host().quit();
    }
}
