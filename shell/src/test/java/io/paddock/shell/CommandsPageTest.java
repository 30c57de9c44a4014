package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.Syntax;
import io.paddock.shell.command.dispatch.CommandGroup;
import io.paddock.shell.command.dispatch.CommandTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference of the commands from their help. {@code -Dgolden.rewrite=true} writes the page. */
final class CommandsPageTest {
    private static final Path PAGE = Path.of("..", "docs/reference/shell-commands.md");

    /** Options, variables and other words of the help that Markdown would change or that a reader types. */
    private static final Pattern CODE = Pattern.compile(
            "eval \".*\"|(?<!\\w)'[^']+'|(?<![\\w-])--?[a-zA-Z][\\w-]*|(?<=after )--"
                    + "|(?<!\\S)[*?+~-](?= )|\\$\\{\\w+}|\\$[A-Z]+|PADDOCK_\\w+|@[A-Z]+|~/[\\w./]+|\\[abc]|\\{one,two}");

    private static final String INTRODUCTION = """
            # Shell commands

            This page lists every command of the shell. [The shell](shell.md) explains how to connect, quote and write \
            scripts, and [the glossary](glossary.md) explains the terms. Type a command at the shell's prompt, or put \
            it after `bin/shell.sh` or `paddock shell`:

                bin/shell.sh -s zk1:2181 get -s /app/config

            `help COMMAND`, `COMMAND --help` and `COMMAND -?` print the help from which this page is generated. \
            Brackets mark optional words. An option's value follows a space or `=`. Put `--` before an argument \
            that begins with a dash. A command *for operators* needs Paddock and \
            [operator privileges](permissions.md#operators).

            """;

    /** The commands that get one line instead of their help, with that line. */
    private static final Map<String, String> ALIASES = Map.of(
            "exit", "Another name for [`quit`](#quit).",
            "ls2", "The old name of [`ls -s`](#ls).",
            "rmr", "The old name of [`deleteall`](#deleteall).");

    private final StringBuilder page = new StringBuilder(INTRODUCTION);

    @Test
    void thePageHasTheHelpOfEveryCommand() throws IOException {
        addIndex();
        addShell();
        for (CommandGroup group : CommandGroup.values()) {
            page.append("\n## " + group.title() + "\n\n" + guideTo(group) + "\n");
            group.commands().forEach(this::addCommand);
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(PAGE, page);
        }

        assertThat(PAGE).as("-Dgolden.rewrite=true renews the page").hasContent(page.toString());
    }

    private void addIndex() {
        page.append("| purpose | commands |\n|---|---|\n");
        for (CommandGroup group : CommandGroup.values()) {
            page.append(row(
                    group.title(),
                    group.commands().stream()
                            .map(name -> "[`" + name + "`](#" + name.toLowerCase(Locale.ROOT) + ")")
                            .collect(Collectors.joining(", "))));
        }
    }

    private void addShell() {
        CommandSpec shell = ShellOptions.spec();
        page.append("\n## Options of the shell\n\nThese stand before the command. Without a command, the shell is"
                + " interactive at a terminal, and otherwise reads commands from standard input.\n");
        addTable("option", shell.options().stream().map(CommandsPageTest::row).toList());
        page.append("\n## Exit status\n\nThese hold for all commands. A command's section lists further meanings.\n");
        addTable("exit status", statuses(shell));
    }

    private void addCommand(String name) {
        if (ALIASES.containsKey(name)) {
            page.append("\n### " + name + "\n\n" + ALIASES.get(name) + "\n");
            return;
        }
        Syntax syntax = CommandTable.find(name).orElseThrow().syntax();
        CommandSpec spec = syntax.spec();
        page.append("\n### " + name + "\n\n" + markdown(syntax.summary()) + "\n\n    " + usage(spec) + "\n");
        addTable(
                "argument or option",
                Stream.<ArgSpec>concat(spec.positionalParameters().stream(), ownOptions(spec))
                        .map(CommandsPageTest::row)
                        .toList());
        addTable(
                "example",
                syntax.examples().stream()
                        .map(example -> row("`" + example.line() + "`", markdown(example.meaning())))
                        .toList());
        addTable("exit status", statuses(spec));
    }

    private static Stream<OptionSpec> ownOptions(CommandSpec spec) {
        return spec.options().stream().filter(option -> !option.usageHelp());
    }

    private static String usage(CommandSpec spec) {
        List<String> words = new ArrayList<>(List.of(spec.name()));
        ownOptions(spec).findAny().ifPresent(any -> words.add("[options]"));
        for (ArgSpec argument : spec.positionalParameters()) {
            String label = label(argument) + (argument.isMultiValue() ? "..." : "");
            boolean isProgram = argument.isMultiValue() && argument.paramLabel().equals("command");
            words.add(argument.required() ? label : "[" + (isProgram ? "-- " : "") + label + "]");
        }
        return String.join(" ", words);
    }

    private static String label(ArgSpec word) {
        return word.paramLabel().replace(' ', '-');
    }

    private static List<String> statuses(CommandSpec spec) {
        return spec.usageMessage().exitCodeList().entrySet().stream()
                .map(status -> row(status.getKey(), markdown(status.getValue())))
                .toList();
    }

    private void addTable(String subject, List<String> rows) {
        if (!rows.isEmpty()) {
            page.append("\n| " + subject + " | meaning |\n|---|---|\n" + String.join("", rows));
        }
    }

    private static String row(ArgSpec word) {
        String names = word instanceof OptionSpec option
                ? String.join("`, `", option.names()) + (option.arity().max() > 0 ? " " + label(option) : "")
                : label(word);
        return row("`" + names + "`", markdown(String.join(" ", word.description())));
    }

    private static String row(String subject, String meaning) {
        return "| " + subject.replace("|", "\\|") + " | " + meaning.replace("|", "\\|") + " |\n";
    }

    private static String markdown(String text) {
        return CODE.matcher(text).replaceAll("`$0`").replace("`'", "`").replace("'`", "`");
    }

    private static String guideTo(CommandGroup group) {
        return switch (group) {
            case READ ->
                "The *stat* of a [znode](../learn/concepts.md#znodes) has its versions, times and sizes. A path"
                        + " without a leading `/` starts at the current znode; see [`cd`](#cd).";
            case WRITE ->
                "These commands [reject likely slips](shell.md#paths-with-a-missing-name), such as a path that ends"
                        + " with `/`. [Copies](copies.md) lists what `cp` and `mv` keep.";
            case COORDINATE ->
                "See [Reload a service](../operate/reload.md) for `watch`, and [Locks and"
                        + " leaders](shell.md#locks-and-leaders) for `lock` and `elect`, which need a program.";
            case PROVISION ->
                "A *source* is a file or directory that describes a subtree. [Provisioning](../operate/provisioning.md)"
                        + " explains how to review and undo a change, and [Sources](sources.md) has the formats. The znode `.provisioned` in the"
                        + " subtree, its *record*, stores which source owns it.";
            case ACCESS ->
                "An *ACL* lists identities with their permissions: create, delete, read, write and administer"
                        + " (`cdrwa`). See [Security](../operate/security.md) and [Set a quota](../operate/quotas.md).";
            case RECOVER -> "See [Backups](../operate/backups.md) and [Point-in-time recovery](../operate/past.md).";
            case CLIENTS ->
                "See [Manage clients](../operate/manage-clients.md) and [Health and load](../operate/diagnose.md).";
            case ENSEMBLE ->
                "See [Run an ensemble](../operate/ensembles.md#shell-commands), [Health and"
                        + " load](../operate/diagnose.md) and [Upgrades](../operate/upgrades.md).";
            case SHELL -> "Most of these matter only at the prompt, or in a script with several commands.";
            case DEPRECATED -> "These remain for existing scripts.";
        };
    }
}
