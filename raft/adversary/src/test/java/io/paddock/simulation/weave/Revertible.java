package io.paddock.simulation.weave;

import java.util.Arrays;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Changes a static method that wraps a method of Ratis: while its fix is reverted, it only calls the wrapped method.
 * See {@code raft/ratis-build}.
 */
final class Revertible extends MethodVisitor {

    private final String fix;
    private final String name;
    private final String descriptor;

    /** {@code method} is the name followed by the descriptor. */
    Revertible(MethodVisitor next, String type, String method) {
        super(Opcodes.ASM9, next);
        this.fix = type.substring(type.lastIndexOf('/') + 1);
        this.name = method.substring(0, method.indexOf('('));
        this.descriptor = method.substring(name.length());
    }

    @Override
    public void visitCode() {
        super.visitCode();
        Label ours = new Label();
        mv.visitLdcInsn(fix);
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, "io/paddock/simulation/Reverted", "has", "(Ljava/lang/String;)Z", false);
        mv.visitJumpInsn(Opcodes.IFEQ, ours);
        callOriginal();
        mv.visitLabel(ours);
        mv.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        // The method's own first frame may follow, and two frames in one place are not allowed.
        mv.visitInsn(Opcodes.NOP);
    }

    private void callOriginal() {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        Type result = Type.getReturnType(descriptor);
        int slot = 0;
        for (Type argument : arguments) {
            mv.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), slot);
            slot += argument.getSize();
        }
        mv.visitMethodInsn(
                Opcodes.INVOKEVIRTUAL,
                arguments[0].getInternalName(),
                name + "$ratis",
                Type.getMethodDescriptor(result, Arrays.copyOfRange(arguments, 1, arguments.length)),
                false);
        mv.visitInsn(result.getOpcode(Opcodes.IRETURN));
    }
}
