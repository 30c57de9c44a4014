package io.paddock.provision;

import io.paddock.provision.file.InputFiles;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.zookeeper.data.Id;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.parser.ParserImpl;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * A source that a caller has sent to a server.
 *
 * <p>The shell reads a source with the files, the variables and the memory of its user. A server must lend none of them.
 * So an upload stands alone: it has no base, no secret from a file and no variable. Its values are counted before a
 * parser keeps any of them, and what they expand to is measured before it is built.
 *
 * @param declaration where the source says that it belongs
 * @param bytesMax the limit with which it was read
 */
public record Upload(DesiredTree tree, Declaration declaration, int bytesMax) {
    private static final String NAME = "the file";
    private static final Pattern VARIABLE = Pattern.compile("(?<!\\$)\\$\\{");

    /** A parsed value takes several hundred bytes, however short it is. So each value counts as this much text. */
    private static final int BYTES_OF_A_VALUE = 64;

    /**
     * Reads a source in JSON or YAML.
     *
     * @param format {@code json} or {@code yaml}
     * @param bytesMax limits the text, and also the paths, data and ACLs that it expands to
     */
    public static Upload read(String format, byte[] bytes, int bytesMax) {
        if (bytes.length > bytesMax) {
            throw tooLarge(bytesMax);
        }
        String text = InputFiles.decode(NAME, bytes);
        if (text.isBlank()) {
            throw SourceNode.failure(NAME, "it is empty; write {} if the tree is to be empty");
        }
        if (OwnFiles.isOne(text)) {
            throw SourceNode.failure(NAME, "it is a rollback file or a saved plan, which only the shell reads");
        }
        Export.refuseIncomplete(NAME, text);
        boolean isJson = format.equals("json");
        int valuesMax = bytesMax / BYTES_OF_A_VALUE;
        if ((isJson ? jsonValues(text, valuesMax) : yamlValues(text, valuesMax)) > valuesMax) {
            throw tooLarge(bytesMax);
        }
        SourceNode top = isJson
                ? JsonSource.parse(NAME, text)
                : YamlSource.parse(NAME, text, List.of(), valuesMax, bytesMax).getFirst();
        if (expandedSize(top, 0) > bytesMax) {
            throw tooLarge(bytesMax);
        }
        Declaration declaration = Declaration.NONE.under(top, Map.of());
        // A file that is cut off after its declaration must not prune everything.
        boolean isOnlyDeclaration =
                declaration.isPresent() && top.children().keySet().stream().allMatch(Declaration::isKey);
        return new Upload(
                DesiredTree.over(
                        DesiredTree.empty(),
                        isOnlyDeclaration ? SourceNode.nothing(NAME) : top,
                        new DesiredTree.Reading(Map.of(), true, Path.of(""))),
                declaration,
                bytesMax);
    }

    /** Fails if a plan would repeat too much: the root in each path and missing parent, and the caller for each {@code auth}. */
    void checkSizeAt(String root, List<Id> identities) {
        long caller = identities.stream().mapToLong(id -> id.getId().length()).sum();
        long paths = tree.znodes().size() + root.chars().filter(c -> c == '/').count();
        long callers = tree.znodes().values().stream()
                .flatMap(znode -> znode.acl().stream())
                .filter(entry -> entry.getId().getScheme().equals("auth"))
                .count();
        if (paths * root.length() + callers * caller > bytesMax) {
            throw tooLarge(bytesMax);
        }
    }

    /** Counts up to the first mistake, at which the real parser will stop too, and explain it. */
    private static int jsonValues(String text, int valuesMax) {
        StreamReadConstraints asInSources = StreamReadConstraints.builder()
                .maxStringLength(text.length())
                .maxNumberLength(text.length())
                .maxNameLength(text.length())
                .maxNestingDepth(SourceNode.LEVELS_MAX)
                .build();
        int count = 0;
        try (JsonParser parser = JsonFactory.builder()
                .streamReadConstraints(asInSources)
                .build()
                .createParser(ObjectReadContext.empty(), text)) {
            for (JsonToken token = parser.nextToken();
                    token != null && count <= valuesMax;
                    token = parser.nextToken()) {
                count += token.isStructEnd() ? 0 : 1;
            }
            return count;
        } catch (JacksonException malformed) {
            return count;
        }
    }

    /** Counts up to the first mistake, at which the real parser will stop too, and explain it. */
    private static int yamlValues(String text, int valuesMax) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        ParserImpl parser = new ParserImpl(new YamlCharacters(text), options);
        int count = 0;
        try {
            while (count <= valuesMax && parser.peekEvent() != null) {
                count += parser.getEvent() instanceof CollectionEndEvent ? 0 : 1;
            }
            return count;
        } catch (YAMLException malformed) {
            return count;
        }
    }

    /**
     * Returns the length of all paths, data and ACLs. Fails for a directive that names a file or a variable.
     *
     * @param inherited the length of the path, the ACLs and the separators that each value below this node may repeat
     */
    private static long expandedSize(SourceNode node, long inherited) {
        if (VARIABLE.matcher(node.text()).find()) {
            // Even its default would be a guess.
            throw SourceNode.failure(node.where(), "a variable needs the shell; write a literal ${ as $${");
        }
        long size = (long) node.text().length() + node.bytes().size();
        SourceNode acl = node.children().get("$subtreeAcl");
        SourceNode lists = node.children().get("$lists");
        long repeated = inherited
                + (lists == null ? 0 : lists.textOf("join").length())
                + (acl == null
                        ? 0
                        : acl.text().length()
                                + String.join(",", node.textsOf("$subtreeAcl")).length());
        long ofElement = repeated + ListFormat.element(node.list().size()).length();
        for (SourceNode element : node.list()) {
            size += ofElement + expandedSize(element, ofElement);
        }
        for (Map.Entry<String, SourceNode> child : node.children().entrySet()) {
            String key = child.getKey();
            if (key.equals("$secret") || key.equals("$base")) {
                throw SourceNode.failure(
                        child.getValue().where(), key + " needs your files or variables; apply it with the shell");
            }
            long path = Directives.isOne(key, false) ? 0 : repeated + key.length();
            size += path + expandedSize(child.getValue(), Math.max(path, repeated));
        }
        return size;
    }

    private static ShellFailure tooLarge(int bytesMax) {
        return ShellFailure.refused(
                "The file is too large for this server, which reads up to " + bytesMax / BYTES_OF_A_VALUE
                        + " names and values with " + bytesMax + " bytes; use the shell's commands export and apply");
    }
}
