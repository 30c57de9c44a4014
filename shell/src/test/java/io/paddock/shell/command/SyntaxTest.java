package io.paddock.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.shell.command.dispatch.CommandTable;
import io.paddock.shell.line.ParsedWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SyntaxTest {
    @Test
    void aPlainLineOfAnyCommandMeansTheSameAsForPicocli() {
        long seed = Long.getLong("paddock.seed", 1);
        Random random = new Random(seed);
        int plainLines = 0;
        for (String name : CommandTable.names()) {
            Syntax syntax = CommandTable.find(name).orElseThrow().syntax();
            List<String> vocabulary =
                    new ArrayList<>(List.of("/a", "", "true", "a=b,c", "\"q\"", "@f", "${x}", "-5", "--"));
            Stream.of(syntax.help().split("[\\s,=]+"))
                    .filter(word -> word.startsWith("-"))
                    .forEach(vocabulary::add);
            for (int i = 0; i < 600; i++) {
                List<String> words = random.ints(i % 8, 0, vocabulary.size())
                        .mapToObj(vocabulary::get)
                        .toList();
                Optional<ParsedWords> plain = syntax.parsePlain(words);
                if (plain.isPresent()) {
                    plainLines++;
                    assertThat(plain).as("%s %s, seed %d", name, words, seed).contains(syntax.parseWithPicocli(words));
                }
            }
        }
        assertThat(plainLines).isGreaterThan(500);
    }
}
