package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MemberLinesEditorTest {

    private static final MemberFile FILE = new MemberFile(Path.of("zoo.cfg"), false);
    private static final List<EnsembleMember> MEMBERS = List.of(
            EnsembleMember.parse(1, "a:1:2;2181"),
            EnsembleMember.parse(3, "c:1:2:observer"),
            EnsembleMember.parse(4, "d:1:2"));

    @ParameterizedTest
    @CsvSource({
        "UTF-8, false, LF",
        "UTF-8, true, CRLF",
        "windows-1252, false, CRLF",
        "UTF-16LE, true, CRLF",
        "UTF-16BE, true, CR"
    })
    void onlyTheLinesOfChangedServersDiffer(Charset charset, boolean hasMark, String lineEnd) throws Exception {
        String kept = "# Zürich… \\\n  server.1 = a:1:\\\n  2;2181\nnote=x\\\nserver.9=value\n#server.2=b:1:2\n";
        String before = "server.2=b:\\\n 1:2\n" + kept + "zookeeper.server.3=c:1:2 # rack 7\n\ntickTime=9";
        String after = kept + "server.3=c:1:2:observer # rack 7\nserver.4=d:1:2:participant\n\ntickTime=9";
        String end = lineEnd.replace("CR", "\r").replace("LF", "\n");
        String mark = hasMark ? "\ufeff" : "";

        byte[] edited = MemberLinesEditor.edit(FILE, (mark + before.replace("\n", end)).getBytes(charset), MEMBERS);

        assertThat(edited).isEqualTo((mark + after.replace("\n", end)).getBytes(charset));
    }

    @Test
    void aLastLineWithoutALineEndGetsOne() throws Exception {
        String before = "server.1=a:1:2;2181\nserver.3=c:1:2:observer";

        byte[] edited = MemberLinesEditor.edit(FILE, before.getBytes(StandardCharsets.UTF_8), MEMBERS);

        assertThat(edited).asString(StandardCharsets.UTF_8).isEqualTo(before + "\nserver.4=d:1:2:participant\n");
    }

    @Test
    void anEditThatWouldContinueTheLastLineIsRejected() {
        byte[] before = "server.1=a:1:2;2181\\".getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> MemberLinesEditor.edit(FILE, before, MEMBERS)).isInstanceOf(ConfigException.class);
    }
}
