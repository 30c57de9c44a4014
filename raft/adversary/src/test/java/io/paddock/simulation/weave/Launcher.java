package io.paddock.simulation.weave;

import io.paddock.simulation.boot.Machine;
import io.paddock.simulation.boot.Monitors;
import io.paddock.simulation.boot.Parking;
import io.paddock.simulation.boot.Systems;
import io.paddock.simulation.boot.Threads;
import io.paddock.simulation.boot.Turn;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Creates the command that runs a simulation in a separate JVM with woven classes. */
public final class Launcher {

    private static final List<Class<?>> BOOT =
            List.of(Machine.class, Turn.class, Monitors.class, Parking.class, Systems.class, Threads.class);

    private Launcher() {}

    /**
     * Returns the command.
     *
     * @param directory for the agent's file
     * @param plan has a public constructor without parameters
     * @param main the class to run
     */
    public static List<String> command(
            Path directory,
            Class<? extends WeavingPlan> plan,
            Class<?> main,
            List<String> options,
            List<String> arguments)
            throws IOException {
        Path agent = directory.resolve("weaving.jar");
        write(agent);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-javaagent:" + agent + "=" + plan.getName(),
                "--add-opens=java.base/java.lang=ALL-UNNAMED",
                // All identity hash codes are equal. Even a counter would make the order of hash maps depend on the
                // class path.
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2"));
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(arguments);
        return command;
    }

    private static void write(Path agent) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue("Premain-Class", WeavingAgent.class.getName());
        attributes.putValue("Can-Retransform-Classes", "true");
        attributes.putValue("Boot-Class-Path", agent.getFileName().toString());
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(agent), manifest)) {
            for (Class<?> type : BOOT) {
                String name = type.getName().replace('.', '/') + ".class";
                jar.putNextEntry(new JarEntry(name));
                try (InputStream file = type.getClassLoader().getResourceAsStream(name)) {
                    file.transferTo(jar);
                }
            }
        }
    }
}
