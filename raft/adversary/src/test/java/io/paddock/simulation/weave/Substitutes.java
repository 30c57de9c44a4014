package io.paddock.simulation.weave;

import io.paddock.simulation.boot.Parking;
import io.paddock.simulation.boot.Systems;
import io.paddock.simulation.boot.Threads;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import net.bytebuddy.jar.asm.Type;

/**
 * Decides which methods woven code calls instead of others. A substitute is a class of static methods. Each has the
 * name of the method it replaces, and takes the object as its first parameter if that is an instance method.
 */
public final class Substitutes {

    private final Map<String, Class<?>> classes = new HashMap<>();
    private final Map<String, Class<?>> constructed = new HashMap<>();
    private final Set<String> owned = new HashSet<>();
    private final Set<String> initialisers = new HashSet<>();
    private final Set<String> methods = new HashSet<>();
    private final Set<String> revertible = new HashSet<>();

    /** The substitutes for classes of the JDK. */
    static Substitutes ofThreads() {
        return new Substitutes()
                .replace(System.class, Systems.class)
                .replace(Thread.class, Threads.class)
                .replace(LockSupport.class, Parking.class);
    }

    /**
     * Redirects calls of {@code original}'s methods to the methods of {@code substitute} with the same name and
     * parameters.
     */
    public Substitutes replace(Class<?> original, Class<?> substitute) {
        classes.put(Type.getInternalName(original), substitute);
        for (Method method : substitute.getDeclaredMethods()) {
            if (Modifier.isStatic(method.getModifiers()) && Modifier.isPublic(method.getModifiers())) {
                methods.add(key(Type.getInternalName(original), method.getName(), Type.getMethodDescriptor(method)));
            }
        }
        return this;
    }

    /**
     * Makes woven code create a {@code substitute}, which must extend {@code original}, instead of an {@code original}.
     */
    public Substitutes construct(Class<?> original, Class<?> substitute) {
        constructed.put(Type.getInternalName(original), substitute);
        return this;
    }

    /**
     * Gives each process its own copy of the object that the static method {@code name} of a class with this simple
     * name returns.
     */
    public Substitutes own(String simpleName, String name) {
        owned.add("/" + simpleName + "." + name);
        return this;
    }

    /**
     * Marks a class of our build of Ratis whose static methods wrap methods of Ratis. While
     * {@link io.paddock.simulation.Reverted} contains the class, the wrapped methods are called instead.
     */
    public Substitutes revertible(String simpleName) {
        revertible.add("/" + simpleName);
        return this;
    }

    /**
     * Marks a method that computes a value at its first call. Like a static initialiser it keeps the turn, so that a run
     * does not depend on whether an earlier one has called it.
     */
    public Substitutes initialiser(String simpleName, String name) {
        initialisers.add("/" + simpleName + "." + name);
        return this;
    }

    boolean isInitialiser(String owner, String name) {
        return name.equals("<clinit>") || initialisers.contains(lastPart(owner) + "." + name);
    }

    private static String lastPart(String type) {
        return type.substring(Math.max(0, type.lastIndexOf('/')));
    }

    boolean isRevertible(String type) {
        return revertible.contains(lastPart(type));
    }

    boolean isOwn(String owner, String name) {
        return owned.contains(lastPart(owner) + "." + name);
    }

    private static String key(String owner, String name, String descriptor) {
        return owner + "." + name + descriptor;
    }

    /**
     * Returns the class to call instead of {@code owner}; {@code descriptor} includes the object of an instance method.
     */
    Optional<String> of(String owner, String name, String descriptor) {
        return methods.contains(key(owner, name, descriptor))
                ? Optional.of(Type.getInternalName(classes.get(owner)))
                : Optional.empty();
    }

    /** Returns the class to create instead of {@code original}, or {@code original} itself. */
    String constructedFor(String original) {
        Class<?> substitute = constructed.get(original);
        return substitute == null ? original : Type.getInternalName(substitute);
    }
}
