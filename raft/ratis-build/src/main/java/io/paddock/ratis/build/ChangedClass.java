package io.paddock.ratis.build;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Applies the changes to one class, while its names are still upstream's. */
final class ChangedClass extends ClassVisitor {
    private static final String ORIGINAL = "$ratis";
    private static final String CONSTRUCTOR = "<init>";
    private static final int VISIBILITY = Opcodes.ACC_PRIVATE | Opcodes.ACC_PROTECTED | Opcodes.ACC_PUBLIC;

    private final String name;
    private final boolean isOpened;
    private final Changes changes;
    private final Map<String, String> calls;
    /** The changes of this class that have not been applied yet. */
    private final Set<String> missing;

    ChangedClass(ClassVisitor next, String name, Changes changes) {
        super(Opcodes.ASM9, next);
        this.name = name;
        this.isOpened = changes.opened().containsKey(name);
        this.changes = changes;
        this.calls = changes.callsOf(name);
        this.missing = new HashSet<>(changes.methodsOf(name));
    }

    private int visible(int access) {
        boolean isByHand = (access & Opcodes.ACC_SYNTHETIC) == 0;
        return isOpened && isByHand ? (access & ~VISIBILITY) | Opcodes.ACC_PUBLIC : access;
    }

    @Override
    public void visit(int version, int access, String type, String signature, String parent, String[] interfaces) {
        super.visit(version, visible(access), type, signature, parent, interfaces);
    }

    @Override
    public void visitInnerClass(String type, String outer, String simpleName, int access) {
        super.visitInnerClass(type, outer, simpleName, type.equals(name) ? visible(access) : access);
    }

    @Override
    public FieldVisitor visitField(int access, String field, String descriptor, String signature, Object value) {
        if (changes.fieldsOf(name).containsKey(field)) {
            throw new IllegalStateException(
                    "changes.txt adds a field that " + RelocatedNames.dotted(name) + " already has: " + field);
        }
        return super.visitField(visible(access), field, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String method, String descriptor, String signature, String[] exceptions) {
        missing.remove(method);
        missing.remove(method + descriptor);
        String wrapper = changes.wrapperOf(name, method, descriptor);
        if (wrapper != null) {
            MethodVisitor body = super.visitMethod(visible(access), method, descriptor, signature, exceptions);
            passOn(body, access, method, descriptor, wrapper);
        }
        String kept = wrapper == null ? method : method + ORIGINAL;
        MethodVisitor body = super.visitMethod(visible(access), kept, descriptor, signature, exceptions);
        return new RedirectedCalls(
                method.equals(CONSTRUCTOR) ? settingAddedFields(body) : body, calls, missing::remove);
    }

    /** Sets the added fields even before the superclass's constructor runs, so that no method sees them unset. */
    private MethodVisitor settingAddedFields(MethodVisitor constructor) {
        return new MethodVisitor(Opcodes.ASM9, constructor) {
            @Override
            public void visitCode() {
                super.visitCode();
                changes.fieldsOf(name).forEach((field, type) -> {
                    visitVarInsn(Opcodes.ALOAD, 0);
                    visitTypeInsn(Opcodes.NEW, type);
                    visitInsn(Opcodes.DUP);
                    visitMethodInsn(Opcodes.INVOKESPECIAL, type, CONSTRUCTOR, "()V", false);
                    visitFieldInsn(Opcodes.PUTFIELD, name, field, descriptorOf(type));
                });
            }
        };
    }

    private static String descriptorOf(String type) {
        return Type.getObjectType(type).getDescriptor();
    }

    private void passOn(MethodVisitor body, int access, String method, String descriptor, String wrapper) {
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        String target = isStatic ? descriptor : RedirectedCalls.withReceiver(name, descriptor);
        body.visitCode();
        int local = 0;
        for (Type argument : Type.getArgumentTypes(target)) {
            body.visitVarInsn(argument.getOpcode(Opcodes.ILOAD), local);
            local += argument.getSize();
        }
        body.visitMethodInsn(Opcodes.INVOKESTATIC, wrapper, method, target, false);
        body.visitInsn(Type.getReturnType(target).getOpcode(Opcodes.IRETURN));
        body.visitMaxs(0, 0);
        body.visitEnd();
    }

    /** A change that changes nothing would be a fix that is missing. */
    @Override
    public void visitEnd() {
        if (!missing.isEmpty()) {
            throw new IllegalStateException("changes.txt changes methods or calls that " + RelocatedNames.dotted(name)
                    + " does not have: " + String.join(", ", missing));
        }
        for (Map.Entry<String, String> field : changes.fieldsOf(name).entrySet()) {
            int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL;
            super.visitField(access, field.getKey(), descriptorOf(field.getValue()), null, null)
                    .visitEnd();
        }
        super.visitEnd();
    }
}
