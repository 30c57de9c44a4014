package io.paddock.simulation.weave;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Removes two inputs of the JDK that no seed controls: the salt that orders {@code Set.of} and {@code Map.of} in each
 * JVM, and the thread's id, which {@code ThreadLocalRandom} adds to its seed.
 */
final class SaltRemover extends MethodVisitor {

    private static final String COLLECTIONS = "java/util/ImmutableCollections";

    SaltRemover(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    static boolean hasSalt(String type) {
        return type.startsWith(COLLECTIONS) || type.equals("java/util/concurrent/ThreadLocalRandom");
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        boolean isRead = opcode == Opcodes.GETSTATIC && owner.equals(COLLECTIONS);
        if (isRead && name.equals("SALT32L")) {
            super.visitInsn(Opcodes.LCONST_0);
        } else if (isRead && name.equals("REVERSE")) {
            super.visitInsn(Opcodes.ICONST_0);
        } else {
            super.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals("java/lang/Thread") && (name.equals("getId") || name.equals("threadId"))) {
            super.visitInsn(Opcodes.POP);
            super.visitInsn(Opcodes.LCONST_0);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }
}
