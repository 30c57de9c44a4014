package io.paddock.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/** The classes of this module fit together: those of Ratis, and those of ours that it calls. */
class LinkTest {
    private static final String PACKAGE = "io/paddock/ratis/";

    /** Left out with all that Paddock does not use of Ratis: data streams and a few helpers. */
    private static final List<String> LEFT_OUT =
            List.of(PACKAGE + "thirdparty/io/netty/", PACKAGE + "thirdparty/com/google/common/");

    private final Map<String, Optional<ClassNode>> known = new HashMap<>();

    @Test
    void everyCalledMethodExists() throws Exception {
        Set<String> missing = new TreeSet<>();

        for (Path file : classFiles()) {
            new ClassReader(Files.readAllBytes(file)).accept(new Calls(missing), ClassReader.SKIP_DEBUG);
        }

        assertThat(missing).isEmpty();
    }

    private static List<Path> classFiles() throws IOException, URISyntaxException {
        Path root = Path.of(io.paddock.ratis.server.RaftServer.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }

    private boolean has(String owner, String method, String descriptor) {
        if (owner.equals("java/lang/Object")) {
            return method.equals("<init>")
                    || Stream.of(Object.class.getDeclaredMethods())
                            .anyMatch(m -> m.getName().equals(method));
        }
        if (!owner.startsWith(PACKAGE)) {
            return true;
        }
        Optional<ClassNode> type = known.computeIfAbsent(owner, LinkTest::read);
        if (type.isEmpty()) {
            return LEFT_OUT.stream().anyMatch(owner::startsWith);
        }
        ClassNode found = type.get();
        return found.methods.stream().anyMatch(m -> m.name.equals(method) && m.desc.equals(descriptor))
                || has(found.superName, method, descriptor)
                || found.interfaces.stream().anyMatch(parent -> has(parent, method, descriptor));
    }

    private static Optional<ClassNode> read(String name) {
        try (var in = LinkTest.class.getClassLoader().getResourceAsStream(name + ".class")) {
            if (in == null) {
                return Optional.empty();
            }
            ClassNode node = new ClassNode();
            new ClassReader(in).accept(node, ClassReader.SKIP_CODE);
            return Optional.of(node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Collects the calls of missing methods in a class. */
    private final class Calls extends ClassVisitor {
        private final Set<String> missing;
        private String caller = "";

        Calls(Set<String> missing) {
            super(Opcodes.ASM9);
            this.missing = missing;
        }

        @Override
        public void visit(int version, int access, String name, String signature, String parent, String[] interfaces) {
            caller = name;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public void visitMethodInsn(int opcode, String owner, String called, String type, boolean isInterface) {
                    if (!has(owner, called, type)) {
                        missing.add(caller + '.' + name + " calls " + owner + '.' + called + type);
                    }
                }
            };
        }
    }
}
