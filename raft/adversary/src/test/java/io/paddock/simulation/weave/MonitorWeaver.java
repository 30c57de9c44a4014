package io.paddock.simulation.weave;

import java.util.Optional;
import java.util.Set;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Redirects the use of monitors to the simulation, including those of synchronized methods. Lets other threads run
 * before accesses that they can see.
 */
final class MonitorWeaver extends CallWeaver {

    private static final String MONITORS = "io/paddock/simulation/boot/Monitors";
    private static final String TURN = "io/paddock/simulation/boot/Turn";
    private static final Set<String> OF_MONITORS =
            Set.of("wait()V", "wait(J)V", "wait(JI)V", "notify()V", "notifyAll()V");

    private final String owner;
    private final boolean isSynchronized;
    private final boolean isStatic;
    private final String descriptor;
    private final Label begin = new Label();
    private final Label end = new Label();

    /** {@code isSynchronized} means that the original method is synchronized. */
    MonitorWeaver(
            MethodVisitor next,
            Substitutes substitutes,
            String owner,
            boolean isSynchronized,
            boolean isStatic,
            String descriptor) {
        super(next, substitutes);
        this.owner = owner;
        this.isSynchronized = isSynchronized;
        this.isStatic = isStatic;
        this.descriptor = descriptor;
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (isSynchronized) {
            loadMonitor();
            call("enter");
            super.visitLabel(begin);
        }
    }

    private void loadMonitor() {
        if (isStatic) {
            super.visitLdcInsn(Type.getObjectType(owner));
        } else {
            super.visitVarInsn(Opcodes.ALOAD, 0);
        }
    }

    private void call(String name) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, MONITORS, name, "(Ljava/lang/Object;)V", false);
    }

    @Override
    public void visitInsn(int opcode) {
        boolean returns = opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN;
        if (opcode == Opcodes.MONITORENTER) {
            call("enter");
        } else if (opcode == Opcodes.MONITOREXIT) {
            call("exit");
        } else {
            if (returns && isSynchronized) {
                loadMonitor();
                call("exit");
            }
            super.visitInsn(opcode);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String called, boolean isInterface) {
        if (opcode != Opcodes.INVOKESPECIAL
                && type.startsWith("java/util/concurrent/")
                && !type.endsWith("/TimeUnit")) {
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, TURN, "point", "()V", false);
        }
        super.visitMethodInsn(opcode, type, name, called, isInterface);
    }

    @Override
    Optional<Handle> substituteOf(boolean isStaticCall, String type, String name, String called) {
        return !isStaticCall && OF_MONITORS.contains(name + called)
                ? Optional.of(new Handle(
                        Opcodes.H_INVOKESTATIC, MONITORS, name, "(Ljava/lang/Object;" + called.substring(1), false))
                : super.substituteOf(isStaticCall, type, name, called);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        if (isSynchronized) {
            super.visitLabel(end);
            super.visitTryCatchBlock(begin, end, end, null);
            Object[] locals = FrameTypes.onEntry(owner, isStatic, descriptor);
            super.visitFrame(Opcodes.F_FULL, locals.length, locals, 1, new Object[] {"java/lang/Throwable"});
            loadMonitor();
            call("exit");
            super.visitInsn(Opcodes.ATHROW);
        }
        super.visitMaxs(maxStack, maxLocals);
    }
}
