package io.paddock.shell.command.znode;

import io.paddock.provision.file.InputFiles;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.FileFailures;
import io.paddock.shell.outcome.ShellFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Data for a znode on the command line.
 *
 * <p>Text is used as typed, {@code @FILE} is the contents of a file, {@code -} is standard input, and {@code @@text} is
 * text that starts with an at sign. Options change this: {@code -b} for base64, {@code -x} for hexadecimal, {@code
 * --text} for text without these rules.
 */
final class DataArgument {
    private DataArgument() {}

    /** Adds the options that {@link #read} supports. */
    static Syntax options(Syntax syntax) {
        return syntax.flag("the data is given in base64", "-b", "--base64")
                .flag("the data is given in hexadecimal", "-x", "--hex")
                .flag("take the data literally, including @ and -", "--text");
    }

    /** Returns the bytes of an argument. */
    static byte[] read(Invocation call, int index) {
        String typed = call.argument(index);
        if (call.has("--text")) {
            return typed.getBytes(StandardCharsets.UTF_8);
        }
        if (call.has("-b")) {
            return decode(
                    call,
                    text(call, typed),
                    "base64",
                    text -> Base64.getDecoder().decode(text));
        }
        if (call.has("-x")) {
            return decode(
                    call,
                    text(call, typed),
                    "hexadecimal",
                    text -> HexFormat.of().parseHex(text));
        }
        return source(call, typed);
    }

    /** Returns the contents of {@code @FILE} or {@code -}, or the text itself. */
    static byte[] source(Invocation call, String typed) {
        if (typed.equals("-")) {
            return call.host().standardInput();
        }
        if (typed.startsWith("@@")) {
            return typed.substring(1).getBytes(StandardCharsets.UTF_8);
        }
        if (typed.startsWith("@") && typed.length() > 1) {
            return file(Path.of(typed.substring(1)));
        }
        return typed.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] file(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw ShellFailure.usage("Cannot read the file " + file + " (" + FileFailures.reason(e)
                    + "); write @@ for text with an at sign");
        }
    }

    /** Returns the text from {@code @FILE} or {@code -}, or the argument itself. */
    static String text(Invocation call, String typed) {
        return InputFiles.decode(typed.equals("-") ? "standard input" : typed, source(call, typed));
    }

    private static byte[] decode(Invocation call, String encoded, String what, Decoder decoder) {
        try {
            return decoder.decode(encoded.replaceAll("[\\s\\p{Z}]", ""));
        } catch (IllegalArgumentException e) {
            throw call.usage("The data is not " + what + ": " + e.getMessage());
        }
    }

    private interface Decoder {
        byte[] decode(String text);
    }
}
