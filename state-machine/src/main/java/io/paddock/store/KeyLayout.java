package io.paddock.store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The keys of the store. The first byte is the kind of record. Numbers are big-endian, and text is UTF-8.
 *
 * <pre>
 *   m  name                     the format, the position
 *   z  path (see below)         a znode
 *   d  path (see below)         the data of a znode, if it is long
 *   s  session id               a session
 *   e  session id, path         an ephemeral, by its session
 *   u  path                     a container or TTL znode
 *   o  server id                the last batch of a server
 * </pre>
 *
 * <p>In the keys of znodes, a 0 byte replaces the last slash of the path. No legal path contains this byte. So the keys of a znode's
 * children are exactly those that start with its path and a 0 byte. Deeper descendants start with the path and a slash. The root has an
 * empty name, so it is the first among its own children.
 */
final class KeyLayout {

    static final byte META = 'm';
    static final byte ZNODE = 'z';
    static final byte DATA = 'd';
    static final byte SESSION = 's';
    static final byte EPHEMERAL = 'e';
    static final byte UNUSABLE = 'u';
    static final byte ORIGIN = 'o';

    static final byte[] FORMAT_KEY = meta("format");
    static final byte[] POSITION_KEY = meta("position");

    private KeyLayout() {}

    private static byte[] meta(String name) {
        return text(META, name);
    }

    /** Returns the key of a znode or of its data. */
    static byte[] ofPath(byte kind, String path) {
        byte[] key = text(kind, path);
        int slash = key.length - 1;
        while (key[slash] != '/') {
            slash--;
        }
        key[slash] = 0;
        return key;
    }

    /** Returns the path from the key of a znode or of its data. */
    static String pathOf(byte[] key) {
        byte[] path = Arrays.copyOfRange(key, 1, key.length);
        for (int i = 0; i < path.length; i++) {
            if (path[i] == 0) {
                path[i] = '/';
            }
        }
        return new String(path, StandardCharsets.UTF_8);
    }

    /** Returns the common prefix of the keys of all children of {@code parent}. */
    static byte[] childrenPrefix(String parent) {
        return text(ZNODE, isRoot(parent) ? "\0" : parent + '\0');
    }

    /** Returns a key after that of the child {@code name}, and not after that of any later one. The name may be empty. */
    static byte[] afterChild(String parent, String name) {
        return text(ZNODE, (isRoot(parent) ? "" : parent) + '\0' + name + '\0');
    }

    /** Returns the common prefix of the keys of all descendants of {@code path} that are not its children. */
    static byte[] deeperPrefix(String path) {
        return text(ZNODE, isRoot(path) ? "/" : path + '/');
    }

    static byte[] session(long id) {
        return number(SESSION, id, 8, 0);
    }

    static byte[] ephemeral(long session, String path) {
        byte[] tail = path.getBytes(StandardCharsets.UTF_8);
        byte[] key = number(EPHEMERAL, session, 8, tail.length);
        System.arraycopy(tail, 0, key, 9, tail.length);
        return key;
    }

    static byte[] unusable(String path) {
        return text(UNUSABLE, path);
    }

    static byte[] origin(int server) {
        return number(ORIGIN, server, 4, 0);
    }

    /** Returns the number with {@code length} bytes after the kind. */
    static long numberOf(byte[] key, int length) {
        long number = 0;
        for (int i = 1; i <= length; i++) {
            number = (number << 8) | (key[i] & 0xff);
        }
        return number;
    }

    /** Returns the text from {@code offset} to the end. */
    static String textOf(byte[] key, int offset) {
        return new String(key, offset, key.length - offset, StandardCharsets.UTF_8);
    }

    static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Returns the first key after all keys with {@code prefix}, whose last byte must not be 0xff. */
    static byte[] endOf(byte[] prefix) {
        byte[] end = prefix.clone();
        end[end.length - 1]++;
        return end;
    }

    private static boolean isRoot(String path) {
        return path.length() == 1;
    }

    private static byte[] text(byte kind, String text) {
        byte[] tail = text.getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[1 + tail.length];
        key[0] = kind;
        System.arraycopy(tail, 0, key, 1, tail.length);
        return key;
    }

    private static byte[] number(byte kind, long number, int length, int tail) {
        byte[] key = new byte[1 + length + tail];
        key[0] = kind;
        for (int i = 0; i < length; i++) {
            key[1 + i] = (byte) (number >>> (8 * (length - 1 - i)));
        }
        return key;
    }
}
