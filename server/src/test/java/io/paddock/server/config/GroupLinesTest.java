package io.paddock.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GroupLinesTest {
    private static final MemberFile FILE = new MemberFile(Path.of("zoo.cfg"), false);
    private static final String SERVERS = "server.1=a:1:2\nserver.2=b:1:2\nserver.3=c:1:2\nserver.4=d:1:2:observer\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.1=1:2:3 weight.1=10          | 1@1*10,2@1*1,3@1*1
            group.0=3:1: group.7=2 weight.2=0  | 1@0*1,2@7*0,3@0*1
            groups.1=1:2:3 weights.3=2         | 1@1*1,2@1*1,3@1*2
            group.1=1:2:3:4 weight.4=0         | 1@1*1,2@1*1,3@1*1
            group.1=1:2:3 weight.4=1           | 1@1*1,2@1*1,3@1*1
            """)
    void theLinesOfAFileSurviveTheConfigZnode(String lines, String voters) throws ConfigException {
        List<EnsembleMember> members = read(lines);

        assertThat(GroupLines.votersOf(members).encode()).isEqualTo(voters);
        assertThat(EnsembleText.parse(new EnsembleText(members, 7).text()).members())
                .isEqualTo(members);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            group.1=1:2                                    | 5: group.1: expected a group.N line that includes server 3
            weight.1=2                                     | 5: weight.1: expected a group.N line that includes server 1
            group.1=1:2 group.2=2:3                        | 6: group.2: expected server 2 in only one group
            group.01=1:2 group.1=3                         | 6: group.1: expected only one line for group 1
            group.1=1:2:3:5                                | 5: group.1: there is no line server.5
            group.1=1:2:3:4                                | 5: group.1: expected a group without observer 4
            group.1=1,2,3                                  | 5: group.1: expected server ids with colons
            group.1=                                       | 5: group.1: expected server ids with colons
            group.east=1:2:3                               | 5: group.east: expected a number of 0 or more
            group.1=1:2:3 weight.5=1                       | 6: weight.5: there is no line server.5
            group.1=1:2:3 weight.1=-1                      | 6: weight.1: expected a whole number
            group.1=1:2:3 weight.1=0.5                     | 6: weight.1: expected a whole number
            group.1=1:2:3 weight.1=2147483648              | 6: weight.1: expected a whole number
            group.1=1:2:3 weight.01=1 weight.1=2           | 7: weight.1: expected only one weight
            group.1=1:2:3 weight.1=0 weight.2=0 weight.3=0 | 8: weight.3: expected a weight above 0
            """)
    void aWrongLineIsNamed(String lines, String message) {
        assertThatThrownBy(() -> read(lines))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("zoo.cfg:" + message);
    }

    @Test
    void anEditReplacesOnlyTheGroupsAndWeightsThatHaveChanged() throws ConfigException {
        byte[] before =
                (SERVERS + "# sites\ngroup.1 = 1:2:3\nweight.1=\\\n 10\ntickTime=5").getBytes(StandardCharsets.UTF_8);

        assertThat(MemberLinesEditor.edit(FILE, before, read("group.1=1:2:3 weight.2=0")))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(SERVERS + "weight.1=1\nweight.2=0\nweight.3=1\n# sites\ngroup.1 = 1:2:3\ntickTime=5");
        assertThat(MemberLinesEditor.edit(FILE, before, read("")))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo(SERVERS + "# sites\ntickTime=5");
    }

    private static List<EnsembleMember> read(String lines) throws ConfigException {
        return FILE.membersIn(SERVERS + lines.replace(' ', '\n'));
    }
}
