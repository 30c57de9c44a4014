package io.paddock.server.config;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** A text in the ways in which editors, PowerShell and web pages leave it in a file; each differs from the text in one way. */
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
        files.put("non-breaking spaces at the ends of lines", utf8(text.replace("\n", "\u00a0\n")));
        files.put("invisible spaces at the ends of lines", utf8(text.replace("\n", "\u200b\n")));
        files.put(
                "non-breaking spaces before lines", utf8("\u00a0" + text.strip().replace("\n", "\n\u00a0")));
        return files;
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
