package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JmxFilesTest {
    private static final String JMX = "com.sun.management.jmxremote.";

    @Test
    void aPortWithAuthenticationNeedsAPrivatePasswordFileAndAnAccessFile(@TempDir Path directory) throws Exception {
        Path passwords = directory.resolve("passwords");
        Path access = directory.resolve("access");
        Map<String, String> properties = new HashMap<>(Map.of(
                JMX + "port",
                "1",
                JMX + "password.file",
                passwords.toString(),
                JMX + "access.file",
                access.toString()));
        JmxFiles files = new JmxFiles(properties);

        assertThatThrownBy(files::check).hasMessageContaining("cannot read the JMX password file " + passwords);
        Files.setPosixFilePermissions(Files.createFile(passwords), PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(files::check).hasMessageContaining("chmod 600");
        Files.setPosixFilePermissions(passwords, PosixFilePermissions.fromString("r--------"));
        assertThatThrownBy(files::check).hasMessageContaining("cannot read the JMX access file " + access);
        Files.createFile(access);
        assertThatCode(files::check).doesNotThrowAnyException();
        Files.delete(passwords);
        properties.put(JMX + "authenticate", "false");
        assertThatCode(files::check).doesNotThrowAnyException();
    }
}
