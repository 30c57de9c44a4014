package io.paddock.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;

/** Eclipse gets the classes without a source from a jar. No other build reads that jar, or the profiles that name it. */
final class IdeJarTest {
    private static final String JAR = "raft/ratis/target/relocated-ratis.jar";
    private static final Path ROOT = Path.of("..", "..");

    @Test
    void theJarHasTheShippedClassesThatHaveNoSource() throws IOException {
        try (ZipFile jar = new ZipFile(ROOT.resolve(JAR).toFile())) {
            assertThat(jar.getEntry("io/paddock/ratis/server/RaftServer.class")).isNotNull();
            for (ZipEntry entry : Collections.list(jar.entries())) {
                try (InputStream in = jar.getInputStream(entry)) {
                    assertThat(Path.of("target/classes", entry.getName())).hasBinaryContent(in.readAllBytes());
                }
                assertThat(Path.of("src/main/java", entry.getName().replace(".class", ".java")))
                        .doesNotExist();
            }
        }
    }

    @Test
    void eclipseGetsTheJarAndAnOutputDirectoryOfItsOwn() throws IOException {
        assertThat(Files.readString(ROOT.resolve("pom.xml")))
                .contains("<directory>${project.basedir}/target/eclipse</directory>")
                .contains("<exists>${basedir}/../" + JAR, "<exists>${basedir}/../../" + JAR)
                .contains("${project.basedir}/../" + JAR, "${project.basedir}/../../" + JAR);
    }
}
