package io.paddock.raft;

import java.lang.reflect.Field;

/** Replaces a part of a running Ratis server, so that a test can force an order of threads. */
final class FinalFields {
    private FinalFields() {}

    static void set(Object owner, String name, Object value) throws ReflectiveOperationException {
        Field field = owner.getClass().getField(name);
        field.setAccessible(true);
        field.set(owner, value);
    }
}
