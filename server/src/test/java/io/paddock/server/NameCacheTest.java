package io.paddock.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class NameCacheTest {

    /** The start of Log4j resolves a name, and Java reads both times only once. */
    @Test
    void aServerCachesAddressesAndFailedLookUpsForOneSecond() throws Exception {
        Process java = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "--add-exports=java.base/sun.net=ALL-UNNAMED",
                        "-cp",
                        System.getProperty("java.class.path"),
                        PrintTimes.class.getName(),
                        "missing.cfg")
                .redirectErrorStream(true)
                .start();

        assertThat(new String(java.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("found 1, missing 1.");
    }

    /** Prepares its process as a server does. No public method of Java returns the times in use. */
    static final class PrintTimes {
        public static void main(String[] arguments) throws ReflectiveOperationException {
            var _ = new Main(arguments);
            Class<?> policy = Class.forName("sun.net.InetAddressCachePolicy");
            System.out.println("found " + policy.getMethod("get").invoke(null) + ", missing "
                    + policy.getMethod("getNegative").invoke(null) + ".");
        }

        private PrintTimes() {}
    }
}
