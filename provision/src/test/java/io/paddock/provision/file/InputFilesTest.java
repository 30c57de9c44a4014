package io.paddock.provision.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.shell.outcome.ShellFailure;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class InputFilesTest {
    @Test
    void invalidUtf8IsRefusedWithTheFileAndThePlace() {
        assertThatThrownBy(() -> InputFiles.decode("f", "a: b\nowner: Jürgen".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(ShellFailure.class)
                .hasMessageStartingWith("f:2:9: ");
    }
}
