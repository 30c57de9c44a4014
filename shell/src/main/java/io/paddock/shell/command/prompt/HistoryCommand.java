package io.paddock.shell.command.prompt;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import java.util.List;

/** Lists the last lines of this run. */
public final class HistoryCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("history", "Lists the last lines with their numbers, for redo.")
                .example("history", "prints lines such as '0 - ls /'");
    }

    @Override
    public void run(Invocation call) {
        List<String> lines = call.host().history().recent();
        if (call.output().isJson()) {
            call.output().json(Json.object("history", Json.strings(lines)));
        } else {
            lines.forEach(call.output()::line);
        }
    }
}
