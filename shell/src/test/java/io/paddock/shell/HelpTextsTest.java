package io.paddock.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.dispatch.CommandGroup;
import io.paddock.shell.command.dispatch.CommandTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The help is the shell's reference, so a golden file shows every change of it. {@code -Dgolden.rewrite=true} writes that file. */
final class HelpTextsTest {
    private static final Path GOLDEN = Path.of("src/test/resources/help.text");

    @Test
    void theHelpOfTheShellAndOfEveryCommandIsThatOfTheGoldenFile() throws IOException {
        StringBuilder texts = new StringBuilder("$ --help\n")
                .append(ShellOptions.parse(new String[0], Map.of()).help())
                .append('\n');
        for (CommandGroup group : CommandGroup.values()) {
            for (String name : group.commands()) {
                texts.append("\n$ help " + name + "\n")
                        .append(CommandTable.find(name).orElseThrow().syntax().help())
                        .append('\n');
            }
        }
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.writeString(GOLDEN, texts);
        }

        assertThat(GOLDEN).as("-Dgolden.rewrite=true renews the file").hasContent(texts.toString());
    }
}
