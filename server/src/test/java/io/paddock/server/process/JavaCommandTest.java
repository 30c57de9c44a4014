package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JavaCommandTest {
    @Test
    void optionsComeFromTheEnvironmentAndFromFilesInJavasOrder() {
        JavaCommand command = JavaCommand.parse(
                List.of(
                        "-Db=line",
                        "--add-opens",
                        "x/y=z",
                        "@file",
                        "-Dd=line",
                        "-cp",
                        "z.jar",
                        "Main",
                        "-De=argument"),
                Map.of("JAVA_TOOL_OPTIONS", "-Da=tool -Db=tool -Xmx1g", "_JAVA_OPTIONS", "-Dd=last"),
                name -> "# -Df=comment\n-Dc=\"two words\" -Xmx2M");

        assertThat(command.properties()).isEqualTo(Map.of("a", "tool", "b", "line", "c", "two words", "d", "last"));
        assertThat(command.heapBytesMax()).hasValue(2 << 20);
        assertThat(command.classPath()).isEqualTo("z.jar");
    }

    @Test
    void thePropertiesAreThoseThatJavaReports(@TempDir Path directory) throws Exception {
        Files.write(
                directory.resolve("arguments"),
                List.of(
                        "# -Dt.comment=it's",
                        "-Dt.order=file -Dt.empty -Dt.blank=\"a b\"'$1 \"#' # note",
                        "-Dt.escapes=\"a\\\\b\\\"c\\td\" -Dt.plain=a\\b\r",
                        "-Dt.continued=\"a\\",
                        "    b\" -Dt.open='a b",
                        "-Dt.dropped=a#b",
                        "-XX:VMOptionsFile=options"));
        Files.writeString(directory.resolve("options"), "-Dt.nested='a\\b c' -Dt.hash=a#b");
        Files.writeString(directory.resolve("implicit"), "-Dt.launcher=file");
        Map<String, String> variables = Map.of(
                "JAVA_TOOL_OPTIONS",
                "-Dt.tool='a b' -Dt.launcher=tool",
                "JDK_JAVA_OPTIONS",
                "@implicit -Dt.order=variable",
                "_JAVA_OPTIONS",
                "-Dt.last=variable");
        List<String> arguments =
                List.of("-Dt.order=line", "@arguments", "-Dt.last=line", "-XshowSettings:properties", "-version");
        ProcessBuilder java =
                new ProcessBuilder(System.getProperty("java.home") + "/bin/java").directory(directory.toFile());
        java.command().addAll(arguments);
        java.environment().putAll(variables);

        String report = new String(java.start().getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        JavaCommand command =
                JavaCommand.parse(arguments, variables, name -> Files.readString(directory.resolve(name)));

        assertThat(command.properties())
                .as(report)
                .hasSize(12)
                .isEqualTo(Pattern.compile("(?m)^ +(t\\.\\w+) = (.*)$")
                        .matcher(report)
                        .results()
                        .collect(Collectors.toMap(line -> line.group(1), line -> line.group(2))));
    }
}
