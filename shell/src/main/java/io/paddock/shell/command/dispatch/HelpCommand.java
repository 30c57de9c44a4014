package io.paddock.shell.command.dispatch;

import io.paddock.provision.text.Json;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import java.util.List;

/** Lists the commands, or explains one. */
final class HelpCommand implements ShellCommand {
    @Override
    public Syntax syntax() {
        return Syntax.named("help", "Lists the commands, or explains one.")
                .optional("command", "the command to explain")
                .choices("command", CommandTable.names())
                .example("help create", "options, arguments and examples of create");
    }

    @Override
    public void run(Invocation call) {
        if (call.count() > 0) {
            String name = call.argument(0);
            ShellCommand command = CommandTable.find(name)
                    .orElseThrow(() -> NearestName.ofSynonym(name).isPresent()
                            ? CommandRunner.unknown(name)
                            : ShellFailure.usage("Command not found " + name));
            call.output().line(command.syntax().help());
            return;
        }
        if (call.output().isJson()) {
            call.output()
                    .json(Json.array(CommandTable.names().stream()
                            .map(name -> Json.object("command", Json.string(name))
                                    .and("summary", Json.string(summary(name))))
                            .toList()));
            return;
        }
        if (call.output().isDataDisplayed()) {
            for (CommandGroup group : CommandGroup.values()) {
                call.output().line(group.title() + ":");
                list(call, "  ", group.commands());
            }
        } else {
            list(call, "", CommandTable.names());
        }
        call.output().line("'help COMMAND' or 'COMMAND --help' shows details and examples.");
    }

    private static void list(Invocation call, String indent, List<String> names) {
        names.forEach(name -> call.output().line(String.format("%-22s %s", indent + name, summary(name))));
        call.output().line("");
    }

    private static String summary(String name) {
        return CommandTable.find(name).orElseThrow().syntax().summary();
    }
}
