package io.paddock.cluster.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's update-ca-certificates with the image's hook, on directories of this test. */
@Tag("surface")
final class AddedCertificatesTest {
    private static final Path CONTAINER =
            Path.of("..", "..", "dist", "src", "container").toAbsolutePath();

    private static final String UPDATE =
            "/usr/sbin/update-ca-certificates --certsconf /dev/null --certsdir \"$PWD/none\""
                    + " --localcertsdir \"$PWD/local\" --etccertsdir \"$PWD/certs\" --hooksdir \"$PWD/hooks\"";

    @TempDir
    private Path directory;

    @Test
    void anAddedCaReachesJavaAndKeepsTheOneThatAUserHasImported() throws Exception {
        Clients.require("update-ca-certificates", List.of("test", "-x", "/usr/sbin/update-ca-certificates"));
        assertThat(Files.readString(CONTAINER.resolve("install.sh")))
                .contains("trust-in-java.sh\" /etc/ca-certificates/update.d/");
        run("""
                mkdir -p container runtime/{bin,lib/security} none local certs hooks
                cp "$CONTAINER/trust-in-java.sh" container
                ln -s "$PWD/container/trust-in-java.sh" hooks/paddock
                ln -s "$JAVA_HOME/bin/keytool" runtime/bin
                for name in own local/company; do
                  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -subj "/CN=${name#*/}" -out $name.crt
                done
                runtime/bin/keytool -importcert -noprompt -alias own -file own.crt -keystore runtime/lib/security/cacerts -storepass changeit
                """);

        run(UPDATE);

        KeyStore store = KeyStore.getInstance(
                directory.resolve("runtime/lib/security/cacerts").toFile(), "changeit".toCharArray());
        assertThat(Collections.list(store.aliases())).containsExactlyInAnyOrder("own", "debian:company.pem");
    }

    private void run(String script) throws Exception {
        ChildCommand.Result result = ChildCommand.run(List.of(
                "env",
                "--chdir=" + directory,
                "CONTAINER=" + CONTAINER,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "bash",
                "-ec",
                script));
        assertThat(result.status()).as(result.output()).isZero();
    }
}
