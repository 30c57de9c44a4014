package io.paddock.ratis.build;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildRatisTest {

    private static final String CLASS = "server.impl.RoleInfo";
    private static final String DIGEST = "0584fc1e0c1d7479b752923a81b8ecdb2a5c28af7f9accc93298b10e9172dc5d";
    private static final String SIGNAL = "util.AwaitForSignal";
    private static final String OPEN_SIGNAL =
            "open " + SIGNAL + " 8e410022ffb1fb9ea6d9debb4ed8415d3e66f0fa379f2e7cc2f379a7a279cf78";

    @TempDir
    private Path directory;

    private void build(String... lines) throws IOException {
        Path changes = Files.write(directory.resolve("changes.txt"), List.of(lines));
        BuildRatis.main(new String[] {
            changes.toString(),
            directory.resolve("classes").toString(),
            directory.resolve("ratis.jar").toString()
        });
    }

    @Test
    void theBuildNamesAClassThatUpstreamChangedAndOurChangesToIt() {
        assertThatThrownBy(() -> build("open " + CLASS + " 0", "  wrap isLeaderReady server.impl.Ours"))
                .hasMessageContaining("org.apache.ratis." + CLASS + " " + DIGEST)
                .hasMessageContaining("isLeaderReady");
    }

    @Test
    void theBuildNamesAChangedClassThatOurChangeReliesOn() {
        assertThatThrownBy(() -> build("check " + CLASS + " 0")).hasMessageContaining(CLASS);
    }

    @Test
    void theBuildRefusesToWrapAMissingMethod() {
        assertThatThrownBy(() ->
                        build("root " + CLASS, "open " + CLASS + " " + DIGEST, "  wrap isLeaderRead server.impl.Ours"))
                .hasMessageContaining("isLeaderRead");
    }

    @Test
    void theBuildRefusesToReplaceAMissingCall() {
        assertThatThrownBy(() -> build(
                        "root " + CLASS,
                        "open " + CLASS + " " + DIGEST,
                        "  call java.lang.System.exit server.Ours.exit"))
                .hasMessageContaining("java/lang/System/exit");
    }

    @Test
    void theBuildRefusesToChangeAnUnusedClass() {
        assertThatThrownBy(() -> build("open " + CLASS + " " + DIGEST)).hasMessageContaining(CLASS);
    }

    @Test
    void theBuildRefusesToAddAnExistingField() {
        assertThatThrownBy(() -> build("root " + SIGNAL, OPEN_SIGNAL, "  field name server.Ours"))
                .hasMessageContaining("already has: name");
    }

    @Test
    void theFinalFieldsOfAnOpenedClassStayFinal() throws Exception {
        build("root " + SIGNAL, OPEN_SIGNAL);

        try (URLClassLoader built = builtClasses()) {
            Field name = built.loadClass("io.paddock.ratis." + SIGNAL).getField("name");

            assertThat(Modifier.toString(name.getModifiers())).isEqualTo("public final");
        }
    }

    @Test
    void eachInstanceHasItsOwnValueInAnAddedField() throws Exception {
        build("root " + SIGNAL, "root conf.Parameters", OPEN_SIGNAL, "  field added conf.Parameters");

        try (URLClassLoader built = builtClasses()) {
            Class<?> type = built.loadClass("io.paddock.ratis." + SIGNAL);
            Field added = type.getField("added");
            Object first = added.get(type.getConstructor(Object.class).newInstance("first"));
            Object second = added.get(type.getConstructor(Object.class).newInstance("second"));

            assertThat(first).isNotNull().isNotSameAs(second);
            assertThat(Modifier.toString(added.getModifiers())).isEqualTo("public final");
        }
    }

    private URLClassLoader builtClasses() throws IOException {
        URL[] classes = {directory.resolve("classes").toUri().toURL()};
        return new URLClassLoader(classes, getClass().getClassLoader());
    }

    @Test
    void theBuildWritesTheClassesThatARootNeeds() throws IOException {
        build("root util.Preconditions");

        assertThat(directory.resolve("classes/io/paddock/ratis/util/Preconditions.class"))
                .exists();
    }
}
