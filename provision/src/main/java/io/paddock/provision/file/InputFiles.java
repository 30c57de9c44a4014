package io.paddock.provision.file;

import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the files that a user names, and reports their problems as failures of usage. */
public final class InputFiles {
    private InputFiles() {}

    /** Returns the text of a file. */
    public static String read(Path file) {
        return decode(file.toString(), readBytes(file));
    }

    /** Returns the bytes of a file. */
    public static byte[] readBytes(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw ShellFailure.usage("Cannot read " + file + ": " + FileFailures.reason(e));
        }
    }

    /** Like {@link #decode}, but reads a text that is not UTF-8 as ISO 8859-1, as {@code PropertyResourceBundle} does. */
    public static String decodeProperties(String name, byte[] bytes) {
        return decodeWith(TextFile::decodeProperties, name, bytes);
    }

    /** Returns the text of a configuration, which may be in Windows-1252. */
    public static String readLeniently(Path file) {
        return decodeWith(TextFile::decodeLeniently, file.toString(), readBytes(file));
    }

    /**
     * Decodes the bytes of a source, without its byte-order mark.
     *
     * @param name the name of the source, for messages
     */
    public static String decode(String name, byte[] bytes) {
        return decodeWith(TextFile::decodeStrictly, name, bytes);
    }

    private static String decodeWith(Decoder decoder, String name, byte[] bytes) {
        try {
            return decoder.decode(bytes);
        } catch (InvalidTextException e) {
            throw ShellFailure.usage(name + ":" + e.getMessage());
        }
    }

    private interface Decoder {
        String decode(byte[] bytes) throws InvalidTextException;
    }
}
