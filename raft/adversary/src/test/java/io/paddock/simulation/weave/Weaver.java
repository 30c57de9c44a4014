package io.paddock.simulation.weave;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Weaves the JDK's threads and locks, and the whole product. */
final class Weaver implements ClassFileTransformer {

    private static final String TURN = "io/paddock/simulation/boot/Turn";
    private static final String THREAD = "java/lang/Thread";
    private static final int STATIC_AND_PRIVATE = Opcodes.ACC_STATIC | Opcodes.ACC_PRIVATE;
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String FUTURE = CONCURRENT + "CompletableFuture";
    /** The methods of that class that choose the JVM's common pool. */
    private static final List<String> DEFAULT_EXECUTORS = List.of("defaultExecutor(", "runAsync(", "supplyAsync(");
    /** Classes in which no thread waits. */
    private static final List<String> LEFT_ALONE = List.of("ConcurrentHashMap", "ConcurrentSkipList", "ForkJoin");

    private final Substitutes ofThreads = Substitutes.ofThreads();
    private final Substitutes ofAll;
    private final List<String> product;
    private final List<String> exceptions;

    /** {@code product} and {@code exceptions} are prefixes of class names, with slashes. */
    Weaver(Substitutes ofAll, List<String> product, List<String> exceptions) {
        this.ofAll = ofAll;
        this.product = List.copyOf(product);
        this.exceptions = List.copyOf(exceptions);
    }

    /** How much of a class is woven. */
    private enum Depth {
        NOTHING,
        SALT,
        BEGIN_AND_END,
        CALLS,
        ALL
    }

    private Depth depthOf(String type) {
        if (type.equals(THREAD)) {
            return Depth.BEGIN_AND_END;
        }
        if (SaltRemover.hasSalt(type)) {
            return Depth.SALT;
        }
        if (type.startsWith(CONCURRENT)) {
            String name = type.substring(CONCURRENT.length());
            return LEFT_ALONE.stream().anyMatch(name::startsWith) ? Depth.NOTHING : Depth.CALLS;
        }
        if (type.startsWith("java/util/Timer")) {
            return Depth.ALL;
        }
        boolean isProduct = product.stream().anyMatch(type::startsWith)
                && exceptions.stream().noneMatch(type::startsWith);
        return isProduct ? Depth.ALL : Depth.NOTHING;
    }

    boolean isWoven(Class<?> type) {
        return depthOf(type.getName().replace('.', '/')) != Depth.NOTHING;
    }

    @Override
    public byte[] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] original) {
        if (name == null) {
            return null;
        }
        Depth depth = depthOf(name);
        if (depth == Depth.NOTHING) {
            return null;
        }
        try {
            ClassReader reader = new ClassReader(original);
            ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
            reader.accept(new WovenClass(writer, name, depth, loader == null ? ofThreads : ofAll), 0);
            return writer.toByteArray();
        } catch (RuntimeException | Error fault) {
            // The JVM would silently continue with the original class.
            fault.printStackTrace();
            Runtime.getRuntime().halt(3);
            throw fault;
        }
    }

    private static final class WovenClass extends ClassVisitor {
        private final String name;
        private final Depth depth;
        private final Substitutes substitutes;

        WovenClass(ClassVisitor next, String name, Depth depth, Substitutes substitutes) {
            super(Opcodes.ASM9, next);
            this.name = name;
            this.depth = depth;
            this.substitutes = substitutes;
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String method, String descriptor, String signature, String[] exceptions) {
            boolean isSynchronized = depth == Depth.ALL && (access & Opcodes.ACC_SYNCHRONIZED) != 0;
            int woven = isSynchronized ? access & ~Opcodes.ACC_SYNCHRONIZED : access;
            MethodVisitor next = prefixed(
                    method + descriptor, access, super.visitMethod(woven, method, descriptor, signature, exceptions));
            boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
            return switch (depth) {
                case ALL -> new MonitorWeaver(next, substitutes, name, isSynchronized, isStatic, descriptor);
                case CALLS -> new CallWeaver(next, substitutes);
                case SALT -> new SaltRemover(next);
                case BEGIN_AND_END, NOTHING -> next;
            };
        }

        /** Adds code at the beginning of some methods. */
        private MethodVisitor prefixed(String method, int access, MethodVisitor next) {
            if ((access & Opcodes.ACC_ABSTRACT) != 0) {
                return next;
            }
            if (method.equals("run()V")) {
                return new Prologue(next, "begin");
            }
            if (method.equals("exit()V") && name.equals(THREAD)) {
                return new Prologue(next, "end");
            }
            if (name.equals(FUTURE) && DEFAULT_EXECUTORS.stream().anyMatch(method::startsWith)) {
                return new ThreadPerTask(next);
            }
            if (substitutes.isInitialiser(name, method.substring(0, method.indexOf('(')))) {
                return depth == Depth.ALL ? new Initialisation(next) : next;
            }
            if (substitutes.isRevertible(name) && (access & STATIC_AND_PRIVATE) == Opcodes.ACC_STATIC) {
                return new Revertible(next, name, method);
            }
            return next;
        }
    }

    /** Replaces the JVM's common pool, whose threads belong to no simulated process. */
    private static final class ThreadPerTask extends MethodVisitor {

        ThreadPerTask(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            if (name.equals("ASYNC_POOL")) {
                mv.visitMethodInsn(
                        Opcodes.INVOKESTATIC,
                        "io/paddock/simulation/boot/Threads",
                        "threadPerTask",
                        "()Ljava/util/concurrent/Executor;",
                        false);
            } else {
                super.visitFieldInsn(opcode, owner, name, descriptor);
            }
        }
    }

    /** Calls {@code Turn} at the beginning of a method. */
    private static final class Prologue extends MethodVisitor {
        private final String called;

        Prologue(MethodVisitor next, String called) {
            super(Opcodes.ASM9, next);
            this.called = called;
        }

        @Override
        public void visitCode() {
            super.visitCode();
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, TURN, called, "()V", false);
        }
    }

    /**
     * Keeps the turn while a class is initialised. Otherwise other threads could wait for the class in the JVM, outside
     * the simulation.
     */
    private static final class Initialisation extends MethodVisitor {

        Initialisation(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            pin(Opcodes.ICONST_1);
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode == Opcodes.RETURN || opcode == Opcodes.ARETURN) {
                pin(Opcodes.ICONST_M1);
            }
            super.visitInsn(opcode);
        }

        private void pin(int more) {
            mv.visitInsn(more);
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, TURN, "pin", "(I)V", false);
        }
    }
}
