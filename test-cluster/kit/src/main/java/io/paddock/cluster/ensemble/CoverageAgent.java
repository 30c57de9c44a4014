package io.paddock.cluster.ensemble;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.UUID;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures coverage in a server process if JaCoCo measures it in the test. JaCoCo saves its data when the JVM exits,
 * but tests kill their servers. So this agent saves the data periodically, in one file for each process.
 */
public final class CoverageAgent {
    private static final Pattern JACOCO = Pattern.compile("-javaagent:.*jacoco.*[=,]destfile=([^,]*)\\.exec.*");
    private static final long PERIOD_MS = 200;

    private CoverageAgent() {}

    /** Returns the JVM options for a server, none without JaCoCo. Writes the agent's jar into the directory. */
    static List<String> options(Path directory) throws IOException {
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            Matcher jacoco = JACOCO.matcher(option);
            if (jacoco.matches()) {
                String file = jacoco.group(1) + "-" + UUID.randomUUID() + ".exec";
                return List.of(option + ",output=none", "-javaagent:" + writeJar(directory) + "=" + file);
            }
        }
        return List.of();
    }

    private static Path writeJar(Path directory) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", CoverageAgent.class.getName());
        String name = CoverageAgent.class.getName().replace('.', '/') + ".class";
        Path jar = Files.createTempFile(directory, "coverage-", ".jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream code = CoverageAgent.class.getResourceAsStream("/" + name)) {
            out.putNextEntry(new JarEntry(name));
            code.transferTo(out);
        }
        return jar;
    }

    /** Starts to save the data to the file. The server's JVM calls this after it has started JaCoCo. */
    public static void premain(String file) {
        Thread saver = new Thread(() -> savePeriodically(Path.of(file)), "coverage");
        saver.setDaemon(true);
        saver.start();
    }

    private static void savePeriodically(Path file) {
        Path partial = Path.of(file + ".tmp");
        try {
            // JaCoCo is no dependency: its classes exist only in a JVM that runs its agent.
            Object jacoco = Class.forName("org.jacoco.agent.rt.RT")
                    .getMethod("getAgent")
                    .invoke(null);
            while (true) {
                Object data = jacoco.getClass()
                        .getMethod("getExecutionData", boolean.class)
                        .invoke(jacoco, false);
                Files.move(Files.write(partial, (byte[]) data), file, StandardCopyOption.ATOMIC_MOVE);
                Thread.sleep(PERIOD_MS);
            }
        } catch (IOException | ReflectiveOperationException | InterruptedException e) {
            throw new IllegalStateException("cannot save the coverage data to " + file, e);
        }
    }
}
