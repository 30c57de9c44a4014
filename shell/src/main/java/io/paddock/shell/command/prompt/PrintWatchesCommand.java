package io.paddock.shell.command.prompt;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import java.util.List;

/** Turns the printing of watch events on or off, or prints the setting. */
public final class PrintWatchesCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("printwatches", "Turns the printing of watch events on or off, or prints the setting.")
                .optional("on|off", "the new setting; without it, print the current one")
                .choices("on|off", List.of("on", "off"))
                .example("printwatches off", "hides the events")
                .example("printwatches", "prints whether it is on or off");
    }

    @Override
    public void run(Invocation call) {
        if (call.count() == 0) {
            boolean isOn = call.session().isPrintingWatches();
            if (call.output().isJson()) {
                call.output().json(Json.object("printwatches", Json.bool(isOn)));
            } else {
                call.output().line("printwatches is " + (isOn ? "on" : "off"));
            }
            return;
        }
        switch (call.argument(0)) {
            case "on" -> call.session().printWatches(true);
            case "off" -> call.session().printWatches(false);
            default -> throw call.usage("Expected on or off, not '" + call.argument(0) + "'");
        }
    }
}
