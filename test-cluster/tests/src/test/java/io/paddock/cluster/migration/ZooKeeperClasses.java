package io.paddock.cluster.migration;

import io.paddock.server.config.SettingDefinition;
import io.paddock.server.config.SettingType.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Lets ZooKeeper's own classes read a configuration, in class loaders of their own and without opening a port. It replaces
 * the system properties meanwhile, so nothing else may run in this JVM.
 *
 * <p>A probe begins with one of these words, and continues with fields and methods:
 *
 * <ul>
 *   <li>{@code config}: the parsed {@code QuorumPeerConfig};
 *   <li>{@code load CLASS}: a new copy of a class that reads its settings when it is initialised;
 *   <li>{@code call CLASS}, {@code new CLASS}: a class or an instance that reads them each time;
 *   <li>{@code tls}: the {@code ZKConfig} of the TLS code; {@code commands}: whether {@code ruok} is allowed;
 *   <li>{@code effect}: the behaviour that {@link ZooKeeperEffects} observes;
 *   <li>{@code property CLASS}: a system property that the class reads only in a running server. This proves its
 *       name and how it gets there, but the conversion and the default are not ZooKeeper's code.
 * </ul>
 */
final class ZooKeeperClasses {
    private static final String PACKAGE = "org.apache.zookeeper.";

    private final Map<String, byte[]> classFiles = new ConcurrentHashMap<>();
    private final ClassLoader shared = new Copying(
            ZooKeeperClasses.class.getClassLoader(),
            name -> name.startsWith(PACKAGE) || name.startsWith("org.apache.jute.") || name.startsWith("org.slf4j."));

    /** Returns the effective value, an empty string for none, or empty if ZooKeeper fails. */
    Optional<String> read(String name, SettingDefinition row, String probe, String file, Map<String, String> options)
            throws IOException, ReflectiveOperationException {
        Properties original = System.getProperties();
        Properties replaced = new Properties();
        replaced.putAll(original);
        replaced.keySet()
                .removeIf(key -> key.toString().startsWith("zookeeper.")
                        || key.toString().startsWith("jute."));
        replaced.putAll(options);
        System.setProperties(replaced);
        try {
            Object value = evaluate(name, row, List.of(probe.split(" ")), parse(file));
            return Optional.of(
                    value instanceof Collection<?> ? value.toString().replaceAll("^.|.$", "") : value.toString());
        } catch (InvocationTargetException | ExceptionInInitializerError refused) {
            return Optional.empty();
        } finally {
            System.setProperties(original);
        }
    }

    private Object parse(String file) throws IOException, ReflectiveOperationException {
        Properties lines = new Properties();
        lines.load(new StringReader(file));
        Object config = create("server.quorum.QuorumPeerConfig");
        invoke(config, "setStandaloneEnabled", true);
        invoke(config, "setReconfigEnabled", false);
        invoke(type("server.auth.ProviderRegistry"), "reset");
        return invoke(config, "parseProperties", lines);
    }

    private Object evaluate(String name, SettingDefinition row, List<String> words, Object config)
            throws IOException, ReflectiveOperationException {
        List<String> steps = words.stream().skip(2).toList();
        return switch (words.get(0)) {
            case "config" -> follow(config, words.subList(1, words.size()));
            case "load" -> follow(copy(words.get(1)), steps);
            case "call" -> follow(type(words.get(1)), steps);
            case "new" -> follow(create(words.get(1)), steps);
            case "commands" -> invoke(copy("server.command.FourLetterCommands"), "isEnabled", "ruok");
            case "effect" -> new ZooKeeperEffects(this).of(name);
            case "tls" -> tls("zookeeper." + name, row);
            case "property" -> property(words.get(1), name, row);
            case "forwarded" -> System.getProperty("zookeeper." + name) != null;
            default -> throw new IllegalArgumentException("expected a probe but found " + words);
        };
    }

    private Object tls(String property, SettingDefinition row) throws ReflectiveOperationException {
        Object config = create("common.ZKConfig");
        if (row.type().kind() == Kind.FLAG) {
            return invoke(config, "getBoolean", property, Boolean.valueOf(row.defaultValue()));
        }
        Object text = invoke(config, "getProperty", property, row.defaultValue());
        String choice = property.endsWith(".type") ? "common.KeyStoreFileType" : "common.X509Util$ClientAuth";
        return row.type().kind() == Kind.CHOICE ? invoke(type(choice), "fromPropertyValue", text) : text;
    }

    private Object property(String reader, String property, SettingDefinition row) {
        if (!new String(classFile(PACKAGE + reader), StandardCharsets.ISO_8859_1).contains(property)) {
            throw new AssertionError(reader + " does not read " + property);
        }
        return switch (row.type().kind()) {
            case FLAG -> Boolean.valueOf(System.getProperty(property, row.defaultValue()));
            case NUMBER -> Integer.getInteger(property, Integer.parseInt(row.defaultValue()));
            case LONG -> Long.getLong(property, Long.parseLong(row.defaultValue()));
            default -> System.getProperty(property, row.defaultValue());
        };
    }

    Class<?> type(String name) throws ClassNotFoundException {
        return shared.loadClass(PACKAGE + name);
    }

    private Class<?> copy(String name) throws ClassNotFoundException {
        String full = name.startsWith("org.") ? name : PACKAGE + name;
        return Class.forName(
                full, true, new Copying(shared, other -> other.equals(full) || other.startsWith(full + "$")));
    }

    Object create(String name) throws ReflectiveOperationException {
        Constructor<?> shortest = Arrays.stream(type(name).getDeclaredConstructors())
                .reduce((one, other) -> one.getParameterCount() <= other.getParameterCount() ? one : other)
                .orElseThrow();
        shortest.setAccessible(true);
        return shortest.newInstance(new Object[shortest.getParameterCount()]);
    }

    static Object follow(Object start, List<String> steps) throws ReflectiveOperationException {
        Object value = start;
        for (String step : steps) {
            String[] parts = step.split("[()]", -1);
            if (value.equals("")) {
                return value;
            } else if (parts.length == 1) {
                value = field(value, step);
            } else {
                value = parts[1].isEmpty() ? invoke(value, parts[0]) : invoke(value, parts[0], parts[1]);
            }
        }
        return value;
    }

    static Object field(Object target, String name) throws ReflectiveOperationException {
        for (Class<?> type = classOf(target); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return Optional.ofNullable(field.get(target)).orElse("");
                }
            }
        }
        throw new NoSuchFieldException(name);
    }

    /** Returns the target if the method has no result. */
    static Object invoke(Object target, String name, Object... arguments) throws ReflectiveOperationException {
        for (Class<?> type = classOf(target); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name)
                        && method.getParameterCount() == arguments.length
                        && method.trySetAccessible()) {
                    return Optional.ofNullable(method.invoke(target, arguments))
                            .orElse(method.getReturnType() == void.class ? target : "");
                }
            }
        }
        throw new NoSuchMethodException(name);
    }

    private static Class<?> classOf(Object target) {
        return target instanceof Class<?> type ? type : target.getClass();
    }

    private byte[] classFile(String className) {
        return classFiles.computeIfAbsent(className, name -> {
            try (InputStream in = ZooKeeperClasses.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                return in == null ? new byte[0] : in.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Defines its own copy of some classes. It offers no services, so its SLF4J logs nothing. */
    private final class Copying extends ClassLoader {
        private final Predicate<String> isCopied;

        Copying(ClassLoader parent, Predicate<String> isCopied) {
            super(parent);
            this.isCopied = isCopied;
        }

        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!isCopied.test(name) || classFile(name).length == 0) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? defineClass(name, classFile(name), 0, classFile(name).length) : loaded;
        }

        @Override
        public Enumeration<URL> getResources(String name) {
            return Collections.emptyEnumeration();
        }
    }
}
