package io.paddock.ratis.build;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.commons.ClassRemapper;

/**
 * Writes Ratis' classes, changed and in a package of ours, to where the compiler then puts those that replace Ratis' own.
 *
 * <p>Upstream's jars are on this program's class path. It keeps only what the roots refer to.
 */
public final class BuildRatis {
    private final Changes changes;
    private final Path target;
    private final Set<String> seen = new HashSet<>();
    private final Deque<String> waiting = new ArrayDeque<>();

    private BuildRatis(Changes changes, Path target) {
        this.changes = changes;
        this.target = target;
    }

    /** The file with the {@link Changes}, and the folder to write to. */
    public static void main(String[] arguments) throws IOException {
        Changes changes = Changes.read(Path.of(arguments[0]));
        new BuildRatis(changes, Path.of(arguments[1])).run();
    }

    private void run() throws IOException {
        checkOriginals();
        changes.roots().forEach(this::need);
        while (!waiting.isEmpty()) {
            String name = waiting.remove();
            write(RelocatedNames.relocated(name) + ".class", changed(name));
        }
        checkReached();
        for (Changes.CopiedFile file : changes.files()) {
            write(file.target(), contents(file));
        }
    }

    /** A change was made for one text of the class, which has to be read again when it is another. */
    private void checkOriginals() throws IOException {
        StringBuilder wrong = new StringBuilder();
        for (Map<String, String> digests : List.of(changes.replaced(), changes.opened(), changes.checked())) {
            for (Map.Entry<String, String> entry : digests.entrySet()) {
                String name = entry.getKey();
                String digest = sha256(original(name));
                if (!digest.equals(entry.getValue())) {
                    Set<String> methods = changes.methodsOf(name);
                    wrong.append("\n  ")
                            .append(RelocatedNames.dotted(name))
                            .append(' ')
                            .append(digest);
                    wrong.append(methods.isEmpty() ? "" : ", of which we change " + String.join(", ", methods));
                }
            }
        }
        if (!wrong.isEmpty()) {
            throw new IOException("these classes of Ratis are not those that our changes were made for;"
                    + " raft/README.md explains the next steps:" + wrong);
        }
    }

    private void checkReached() throws IOException {
        for (String name : changes.opened().keySet()) {
            if (!seen.contains(name)) {
                throw new IOException("changes.txt changes " + RelocatedNames.dotted(name) + ", which no root needs");
            }
        }
    }

    private static String sha256(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException everyJdkHasIt) {
            throw new IllegalStateException(everyJdkHasIt);
        }
    }

    private static byte[] original(String name) throws IOException {
        try (InputStream in = BuildRatis.class.getClassLoader().getResourceAsStream(name + ".class")) {
            if (in == null) {
                throw new IOException("Ratis has no class " + RelocatedNames.dotted(name));
            }
            return in.readAllBytes();
        }
    }

    private static byte[] contents(Changes.CopiedFile file) throws IOException {
        String neighbour = file.neighbour() + ".class";
        URL type = BuildRatis.class.getClassLoader().getResource(neighbour);
        if (type == null) {
            throw new IOException("Ratis has no " + neighbour);
        }
        try (InputStream in = new URL(type.toString().replace(neighbour, file.name())).openStream()) {
            return in.readAllBytes();
        }
    }

    private void need(String name) {
        if (!changes.isLeftOut(name) && seen.add(name)) {
            waiting.add(name);
        }
    }

    private byte[] changed(String name) throws IOException {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor relocated = new ClassRemapper(writer, new RelocatedNames(this::need));
        new ClassReader(original(name)).accept(new ChangedClass(relocated, name, changes), 0);
        return writer.toByteArray();
    }

    /** Leaves a file alone that is as it should be: the compiler would take all for new. */
    private void write(String name, byte[] bytes) throws IOException {
        Path file = target.resolve(name);
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
            return;
        }
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
