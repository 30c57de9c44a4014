package io.paddock.cluster.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleExtension;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Checks the version that a server reports when it runs from the built jar, as users run it. */
@Tag("surface")
final class VersionTest {
    private static final String JAR = "paddock-server-";

    @RegisterExtension
    static final EnsembleExtension PADDOCK = new EnsembleExtension(EnsembleSettings.of(ServerKind.PADDOCK, 1));

    @Test
    void aServerReportsTheVersionAndBuildTimeOfItsJar() throws IOException {
        String answer = PADDOCK.ensemble().server(1).words().answer("srvr");

        assertThat(answer.lines().findFirst()).contains("Zookeeper version: 3.9.7-paddock-" + expected());
    }

    /** Without Maven, the class path has folders of classes instead of the jar. */
    private static String expected() throws IOException {
        var jar = Arrays.stream(System.getProperty("java.class.path").split(Pattern.quote(File.pathSeparator), -1))
                .map(Path::of)
                .filter(entry -> entry.getFileName() != null
                        && entry.getFileName().toString().startsWith(JAR)
                        && Files.isRegularFile(entry))
                .findFirst();
        if (jar.isEmpty()) {
            return "development, built on 1970-01-01 00:00 UTC";
        }
        try (JarFile file = new JarFile(jar.get().toFile())) {
            String version = file.getManifest().getMainAttributes().getValue("Implementation-Version");
            LocalDateTime built =
                    LocalDateTime.ofInstant(Files.getLastModifiedTime(jar.get()).toInstant(), ZoneOffset.UTC);
            return version + ", built on "
                    + DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT)
                            .format(built) + " UTC";
        }
    }
}
