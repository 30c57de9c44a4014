package io.paddock.testing.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Loads the server and its libraries from the nested jars, in preference to the application's versions. It shares only
 * SLF4J with the application, so that messages reach the application's provider.
 */
final class ServerClassLoader extends ClassLoader {
    static final String ADAPTER = "io.paddock.testing.isolation.ServerAdapter";

    private static final String BUNDLE = "META-INF/paddock-testing/";
    private static final ClassLoader APPLICATION = ServerClassLoader.class.getClassLoader();

    /** One for all servers, because each loader would load the native library of RocksDB again. */
    private static final Supplier<ClassLoader> SHARED = new Supplier<>() {
        private ClassLoader loader;

        @Override
        public synchronized ClassLoader get() {
            if (loader == null) {
                loader = create();
            }
            return loader;
        }
    };

    static {
        registerAsParallelCapable();
    }

    private final List<NestedJar> jars;
    private final boolean sharesLogging = APPLICATION.getResource("org/slf4j/LoggerFactory.class") != null;

    private ServerClassLoader(List<NestedJar> jars) {
        super("paddock", APPLICATION);
        this.jars = jars;
    }

    static ClassLoader shared() {
        return SHARED.get();
    }

    private static ClassLoader create() {
        try (InputStream list = APPLICATION.getResourceAsStream(BUNDLE + "class-path")) {
            // Before this module is packaged, the server is on the class path.
            if (list == null) {
                return APPLICATION;
            }
            List<NestedJar> jars = new ArrayList<>();
            for (String name : new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .strip()
                    .split(":", -1)) {
                try (InputStream jar = APPLICATION.getResourceAsStream(BUNDLE + name)) {
                    if (jar == null) {
                        throw new IOException(BUNDLE + name + " is missing");
                    }
                    jars.add(new NestedJar(jar));
                }
            }
            return new ServerClassLoader(jars);
        } catch (IOException failed) {
            throw new UncheckedIOException("cannot unpack Paddock's server into java.io.tmpdir: " + failed, failed);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (sharesLogging && name.startsWith("org.slf4j.")) {
            return APPLICATION.loadClass(name);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            if (loaded != null) {
                return loaded;
            }
            String file = name.replace('.', '/') + ".class";
            List<URL> own = name.startsWith(ADAPTER) ? List.of(APPLICATION.getResource(file)) : nested(file);
            if (!own.isEmpty()) {
                return define(name, own.get(0));
            }
        }
        // Netty looks for optional parts of itself, and those of another version would not fit.
        if (name.startsWith("io.netty.")) {
            throw new ClassNotFoundException(name);
        }
        return APPLICATION.loadClass(name);
    }

    private Class<?> define(String name, URL file) throws ClassNotFoundException {
        if (name.startsWith("io.paddock.")) {
            defineVersion(name.substring(0, name.lastIndexOf('.')));
        }
        try (InputStream in = file.openStream()) {
            byte[] bytes = in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length, ServerClassLoader.class.getProtectionDomain());
        } catch (IOException failed) {
            throw new ClassNotFoundException(name, failed);
        }
    }

    /** The server reads its version from its package. */
    private synchronized void defineVersion(String packageName) {
        if (getDefinedPackage(packageName) == null) {
            String version = ServerClassLoader.class.getPackage().getImplementationVersion();
            definePackage(packageName, null, null, null, null, version, null, null);
        }
    }

    @Override
    public URL getResource(String name) {
        List<URL> own = nested(name);
        if (!own.isEmpty()) {
            return own.get(0);
        }
        return isShared(name) ? APPLICATION.getResource(name) : null;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> own = nested(name);
        return own.isEmpty() && isShared(name) ? APPLICATION.getResources(name) : Collections.enumeration(own);
    }

    /** The application's native libraries belong to its version of Netty, and may lack functions that ours calls. */
    private static boolean isShared(String resource) {
        return !resource.startsWith("META-INF/native/");
    }

    private List<URL> nested(String name) {
        return jars.stream().flatMap(jar -> jar.find(name).stream()).toList();
    }
}
