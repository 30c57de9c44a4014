package io.paddock.ratis.build;

import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.commons.Remapper;

/** Moves names from Ratis' package to ours: of classes, and of classes that are loaded by name. */
final class RelocatedNames extends Remapper {
    static final String UPSTREAM = "org/apache/ratis/";
    static final String OURS = "io/paddock/ratis/";

    private static final String UPSTREAM_DOTTED = dotted(UPSTREAM);
    private static final String OURS_DOTTED = dotted(OURS);
    private static final Pattern CLASS_NAME = Pattern.compile("org\\.apache\\.ratis(\\.[\\w$]+)+");

    private final Consumer<String> seen;

    /** Tells {@code seen} each class of Ratis that it comes across, by its old name. */
    RelocatedNames(Consumer<String> seen) {
        super(Opcodes.ASM9);
        this.seen = seen;
    }

    @Override
    public String map(String name) {
        if (!name.startsWith(UPSTREAM)) {
            return name;
        }
        seen.accept(name);
        return relocated(name);
    }

    /** As people write it. */
    static String dotted(String name) {
        return name.replace('/', '.');
    }

    static String relocated(String name) {
        return OURS + name.substring(UPSTREAM.length());
    }

    @Override
    public Object mapValue(Object value) {
        if (value instanceof String text && CLASS_NAME.matcher(text).matches()) {
            return OURS_DOTTED + text.substring(UPSTREAM_DOTTED.length());
        }
        return super.mapValue(value);
    }
}
