package io.paddock.simulation.weave;

import java.util.Optional;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Replaces calls according to {@link Substitutes}. */
class CallWeaver extends MethodVisitor {

    private static final String THREAD = "java/lang/Thread";
    private static final String THREADS = "io/paddock/simulation/boot/Threads";

    private final Substitutes substitutes;

    CallWeaver(MethodVisitor next, Substitutes substitutes) {
        super(Opcodes.ASM9, next);
        this.substitutes = substitutes;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (opcode == Opcodes.INVOKESPECIAL) {
            String made = name.equals("<init>") ? substitutes.constructedFor(owner) : owner;
            super.visitMethodInsn(opcode, made, name, descriptor, isInterface);
            return;
        }
        // A thread pool starts its threads through this class, which no substitute can name.
        if (owner.equals("jdk/internal/vm/SharedThreadContainer") && name.equals("start")) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, THREADS, name, descriptor, false);
            super.visitInsn(Opcodes.POP);
            return;
        }
        Optional<Handle> substitute = substituteOf(opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
        if (substitute.isPresent()) {
            Handle called = substitute.get();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, called.getOwner(), called.getName(), called.getDesc(), false);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
        if (opcode == Opcodes.INVOKESTATIC && substitutes.isOwn(owner, name)) {
            super.visitMethodInsn(
                    Opcodes.INVOKESTATIC,
                    "io/paddock/simulation/boot/Turn",
                    "own",
                    "(Ljava/lang/Object;)Ljava/lang/Object;",
                    false);
            super.visitTypeInsn(
                    Opcodes.CHECKCAST, Type.getReturnType(descriptor).getInternalName());
        }
    }

    /** Returns the static method to call instead of a method that is not a constructor. */
    Optional<Handle> substituteOf(boolean isStatic, String owner, String name, String descriptor) {
        String known = !owner.equals(THREAD) && Hierarchy.isThread(owner) ? THREAD : owner;
        String called = isStatic ? descriptor : "(L" + known + ";" + descriptor.substring(1);
        return substitutes
                .of(known, name, called)
                .map(substitute -> new Handle(Opcodes.H_INVOKESTATIC, substitute, name, called, false));
    }

    /** Method references are calls too. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] woven = arguments.clone();
        String called = descriptor;
        for (int i = 0; i < woven.length; i++) {
            if (woven[i] instanceof Handle handle) {
                Handle substitute = woven(handle);
                woven[i] = substitute;
                called = substitute.getTag() == handle.getTag() ? called : withReceiver(called, substitute);
            }
        }
        super.visitInvokeDynamicInsn(name, called, bootstrap, woven);
    }

    /** The object whose method is referred to must have exactly the type that the substitute takes. */
    private static String withReceiver(String descriptor, Handle substitute) {
        Type[] captured = Type.getArgumentTypes(descriptor);
        if (captured.length > 0) {
            captured[0] = Type.getArgumentTypes(substitute.getDesc())[0];
        }
        return Type.getMethodDescriptor(Type.getReturnType(descriptor), captured);
    }

    private Handle woven(Handle handle) {
        return switch (handle.getTag()) {
            case Opcodes.H_INVOKEVIRTUAL, Opcodes.H_INVOKEINTERFACE, Opcodes.H_INVOKESTATIC ->
                substituteOf(
                                handle.getTag() == Opcodes.H_INVOKESTATIC,
                                handle.getOwner(),
                                handle.getName(),
                                handle.getDesc())
                        .orElse(handle);
            case Opcodes.H_NEWINVOKESPECIAL ->
                new Handle(
                        handle.getTag(),
                        substitutes.constructedFor(handle.getOwner()),
                        handle.getName(),
                        handle.getDesc(),
                        false);
            default -> handle;
        };
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? substitutes.constructedFor(type) : type);
    }
}
