package io.paddock.server.config;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** A text in the ways in which editors and PowerShell leave it in a file; each differs from the text in one way. */
public final class SavedText {
    private SavedText() {}

    /** The files, by what is different. */
    public static Map<String, byte[]> variants(String text) {
        Map<String, byte[]> files = new LinkedHashMap<>();
        files.put("UTF-8 with a byte-order mark", marked(text, StandardCharsets.UTF_8));
        files.put("UTF-16 with a byte-order mark", marked(text, StandardCharsets.UTF_16LE));
        files.put("big-endian UTF-16 with a byte-order mark", marked(text, StandardCharsets.UTF_16BE));
        files.put("Windows' own encoding", text.getBytes(Charset.forName("windows-1252")));
        files.put("Windows' line ends", utf8(text.replace("\n", "\r\n")));
        files.put("PowerShell's >", marked(text.replace("\n", "\r\n"), StandardCharsets.UTF_16LE));
        files.put("old Macs' line ends", utf8(text.replace("\n", "\r")));
        files.put("no end of the last line", utf8(text.strip()));
        files.put("blank lines at the end", utf8(text + "\n  \n\n"));
        files.put("blanks at the ends of lines", utf8(text.replace("\n", " \t\n")));
        return files;
    }

    /** Returns the text with a random mixture of these differences. */
    public static byte[] random(String text, Random random) {
        String end = pick(random, "\n", "\r\n", "\r");
        StringBuilder saved = new StringBuilder();
        text.lines()
                .forEach(line ->
                        saved.append(line).append(pick(random, "", " ", " \t")).append(end));
        String whole = pick(random, saved.toString(), saved.toString().strip(), saved + end + " " + end);
        return pick(
                random,
                utf8(whole),
                whole.getBytes(Charset.forName("windows-1252")),
                marked(whole, StandardCharsets.UTF_8),
                marked(whole, StandardCharsets.UTF_16LE),
                marked(whole, StandardCharsets.UTF_16BE));
    }

    /** Returns the text with an invisible character from a web page at an end of one line, or next to its equals sign. */
    public static byte[] pasted(String text, Random random) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int number = random.nextInt(lines.size());
        String line = lines.get(number);
        int sign = line.indexOf('=');
        int at = pick(random, 0, line.length(), Math.max(0, sign), sign + 1);
        lines.set(number, line.substring(0, at) + pick(random, "\u00a0", "\u200b") + line.substring(at));
        return utf8(String.join("\n", lines));
    }

    /** Returns one of the choices. */
    @SafeVarargs
    public static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] marked(String text, Charset charset) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes("\ufeff".getBytes(charset));
        bytes.writeBytes(text.getBytes(charset));
        return bytes.toByteArray();
    }
}
