package io.paddock.cluster.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Loads the class twice to imitate two processes, because the two copies share no state. */
class FreePortsTest {

    private static final int MANY = 400;

    @Test
    void twoProcessesNeverGetTheSamePort() throws Exception {
        URL classes = FreePorts.class.getProtectionDomain().getCodeSource().getLocation();
        Set<Integer> own = new TreeSet<>();
        Set<Integer> others = new TreeSet<>();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes}, null)) {
            Class<?> other = loader.loadClass(FreePorts.class.getName());
            for (int i = 0; i < MANY; i++) {
                own.add(FreePorts.next());
                others.add((Integer) other.getMethod("next").invoke(null));
            }
        }
        assertThat(own).hasSize(MANY).doesNotContainAnyElementsOf(others);
        assertThat(others).hasSize(MANY);
    }
}
