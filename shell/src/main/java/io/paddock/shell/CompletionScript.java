package io.paddock.shell;

import io.paddock.shell.command.CommandTable;
import io.paddock.shell.outcome.ShellFailure;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Completion scripts for bash and zsh, with the shell's options, its commands, and their options. */
final class CompletionScript {
    private static final String NAME = "shell.sh";

    private CompletionScript() {}

    /** Returns the script for {@code shell}. */
    static String of(String shell) {
        return switch (shell) {
            case "bash" -> picocliScript();
            case "zsh" ->
                String.join(
                        "\n",
                        "#compdef " + NAME,
                        "autoload -U +X compinit && compinit",
                        "autoload -U +X bashcompinit && bashcompinit",
                        picocliScript());
            default -> throw ShellFailure.usage("Expected bash or zsh, not " + shell);
        };
    }

    private static String picocliScript() {
        CommandSpec spec = ShellOptions.spec();
        for (String name : CommandTable.names()) {
            spec.addSubcommand(
                    name, CommandTable.find(name).orElseThrow().syntax().spec());
        }
        return AutoComplete.bash(NAME, new CommandLine(spec));
    }
}
