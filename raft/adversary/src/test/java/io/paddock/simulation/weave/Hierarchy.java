package io.paddock.simulation.weave;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import net.bytebuddy.jar.asm.ClassReader;

/** Finds out from class files, without loading them, which classes extend {@link Thread}. */
final class Hierarchy {

    private static final Map<String, Boolean> THREADS = new ConcurrentHashMap<>(Map.of("java/lang/Thread", true));

    private Hierarchy() {}

    static boolean isThread(String type) {
        Boolean known = THREADS.get(type);
        if (known == null) {
            known = !type.startsWith("[") && isThreadBySuper(type);
            THREADS.put(type, known);
        }
        return known;
    }

    private static boolean isThreadBySuper(String type) {
        try (InputStream file = ClassLoader.getSystemResourceAsStream(type + ".class")) {
            String parent = file == null ? null : new ClassReader(file).getSuperName();
            return parent != null && isThread(parent);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
