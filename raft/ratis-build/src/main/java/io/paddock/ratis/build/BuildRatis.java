package io.paddock.ratis.build;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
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
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2026, 1, 1, 0, 0);

    private final Changes changes;
    private final Set<String> seen = new HashSet<>();
    private final Deque<String> waiting = new ArrayDeque<>();

    private BuildRatis(Changes changes) {
        this.changes = changes;
    }

    /** The file with the {@link Changes}, the directory to write to, and a jar that gets the same files for an IDE. */
    public static void main(String[] arguments) throws IOException {
        Changes changes = Changes.read(Path.of(arguments[0]));
        Map<String, byte[]> files = new BuildRatis(changes).files();
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            write(Path.of(arguments[1], file.getKey()), file.getValue());
        }
        write(Path.of(arguments[2]), jarOf(files));
    }

    private Map<String, byte[]> files() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        checkOriginals();
        changes.roots().forEach(this::need);
        while (!waiting.isEmpty()) {
            String name = waiting.remove();
            files.put(RelocatedNames.relocated(name) + ".class", changed(name));
        }
        checkReached();
        for (Changes.CopiedFile file : changes.files()) {
            files.put(file.target(), contents(file));
        }
        return files;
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
        try (InputStream in = URI.create(type.toString().replace(neighbour, file.name()))
                .toURL()
                .openStream()) {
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

    /** The same files give the same bytes, so that a build without changes makes no IDE compile again. */
    private static byte[] jarOf(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
            jar.setLevel(Deflater.NO_COMPRESSION);
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                ZipEntry entry = new ZipEntry(file.getKey());
                entry.setTimeLocal(ENTRY_TIME);
                jar.putNextEntry(entry);
                jar.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /** Leaves a file alone that is as it should be: the compiler would take all for new. */
    private static void write(Path file, byte[] bytes) throws IOException {
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
            return;
        }
        Files.createDirectories(file.getParent());
        Files.write(file, bytes);
    }
}
