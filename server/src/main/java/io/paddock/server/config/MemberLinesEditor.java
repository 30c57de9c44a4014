package io.paddock.server.config;

import io.paddock.quorum.Vote;
import io.paddock.textfile.InvalidTextException;
import io.paddock.textfile.TextFile;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Replaces the {@code server.N}, {@code group.G} and {@code weight.N} lines in the contents of a {@code zoo.cfg}, and keeps every other byte. A pure function. */
public final class MemberLinesEditor {

    private static final Pattern CONTINUED = Pattern.compile("(?<!\\\\)(?:\\\\\\\\)*\\\\\\R\\z");
    private static final Pattern COMMENT_AND_END = Pattern.compile("(?:[ \\t]+#[^\\r\\n]*)?\\R?\\z");
    private static final Pattern END = Pattern.compile("(?:\\r\\n|\\r|\\n)\\z");
    private static final Pattern AFTER_END = Pattern.compile("(?<=\\n)|(?<=\\r)(?!\\n)");

    private MemberLinesEditor() {}

    /**
     * Returns the contents with these servers. Unchanged lines stay as they are written, and new ones follow the last.
     *
     * @throws ConfigException if a line is invalid, before or after the edit
     */
    public static byte[] edit(MemberFile file, byte[] content, List<EnsembleMember> members) throws ConfigException {
        String name = file.path().toString();
        TextFile.Mark mark = TextFile.markOf(content);
        // ISO 8859-1 keeps every byte of any encoding that includes ASCII.
        Charset charset = mark.charset().equals(StandardCharsets.UTF_8) ? StandardCharsets.ISO_8859_1 : mark.charset();
        String exact = new String(content, mark.length(), content.length - mark.length(), charset);
        List<String> lines = new ArrayList<>(List.of(AFTER_END.split(exact)));
        String lineEnd = find(END, lines.get(0)).orElse("\n");
        List<EnsembleMember> servers =
                members.stream().map(member -> member.withVote(Vote.PLAIN)).toList();
        List<EnsembleMember> added = new ArrayList<>(servers);
        List<String> groups = new ArrayList<>(GroupLines.votersOf(members).lines());
        int end = lines.size();
        for (SettingLines.Line line : SettingLines.read(name, text(name, content))) {
            SettingSource setting = new SettingSource(name, List.of(line));
            for (SettingSource.Setting old : EnsembleReader.groupLines(setting).values()) {
                if (!groups.remove(old.key() + "=" + old.plain())) {
                    Collections.fill(lines.subList(line.number() - 1, endOf(line, lines)), "");
                }
            }
            for (EnsembleMember old : EnsembleReader.servers(setting)) {
                end = endOf(line, lines);
                added.removeIf(member -> member.id() == old.id());
                if (!servers.contains(old)) {
                    replace(
                            lines.subList(line.number() - 1, end),
                            members.stream()
                                    .filter(member -> member.id() == old.id())
                                    .findFirst());
                }
            }
        }
        StringBuilder text = new StringBuilder(String.join("", lines.subList(0, end)));
        if (added.size() + groups.size() > 0
                && !text.isEmpty()
                && !END.matcher(text).find()) {
            text.append(lineEnd);
        }
        added.forEach(member -> text.append(textOf(member)).append(lineEnd));
        groups.forEach(group -> text.append(group).append(lineEnd));
        byte[] edited = (new String(content, 0, mark.length(), charset)
                        + text
                        + String.join("", lines.subList(end, lines.size())))
                .getBytes(charset);
        if (!file.membersIn(text(name, edited)).equals(members)) {
            throw new ConfigException(name + ": the edited file would list other servers");
        }
        return edited;
    }

    /** Returns the number of the last line of a setting, which backslashes may continue. */
    private static int endOf(SettingLines.Line setting, List<String> lines) {
        int end = setting.number();
        while (end < lines.size() && CONTINUED.matcher(lines.get(end - 1)).find()) {
            end++;
        }
        return end;
    }

    private static String text(String name, byte[] content) throws ConfigException {
        try {
            return TextFile.decodeLeniently(content);
        } catch (InvalidTextException invalid) {
            throw new ConfigException(name + ": " + invalid.getMessage(), invalid);
        }
    }

    /** Leaves empty strings, so that the later lines keep their numbers. */
    private static void replace(List<String> setting, Optional<EnsembleMember> member) {
        String rest = find(COMMENT_AND_END, setting.get(setting.size() - 1)).orElseThrow();
        Collections.fill(setting, "");
        member.ifPresent(changed -> setting.set(0, textOf(changed) + rest));
    }

    private static Optional<String> find(Pattern pattern, String line) {
        return pattern.matcher(line).results().map(match -> match.group()).findFirst();
    }

    private static String textOf(EnsembleMember member) {
        return "server." + member.id() + "=" + member.text();
    }
}
