package io.paddock.provision;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Reads YAML. A scalar is taken as it is written: {@code 1.10} stays 1.10 and {@code no} stays no; only null is special.
 * Anchors, aliases and merge keys work.
 */
final class YamlSource {
    private static final int CODE_POINTS_MAX = 200_000_000;
    private static final int NODES_MAX = 1_000_000;

    /** The tags that mean what the node says without them, and the two that this class converts. */
    private static final Map<NodeId, Set<Tag>> TAGS = Map.of(
            NodeId.scalar,
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.TIMESTAMP, Tag.MERGE, Tag.NULL, Tag.BINARY),
            NodeId.sequence,
            Set.of(Tag.SEQ),
            NodeId.mapping,
            Set.of(Tag.MAP));

    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");

    /** The parts of the parser's reasons that quote the text, which may be secret. */
    private static final Pattern QUOTATION =
            Pattern.compile("(?<=undefined alias|tag handle|escape character) .*|,? but found.*", Pattern.DOTALL);

    private final String file;
    private final Set<Node> open = Collections.newSetFromMap(new IdentityHashMap<>());

    /** Limits what aliases expand to. A file without them, such as an export, has fewer values than characters. */
    private final int countMax;

    private final long charsMax;
    private int count;
    private long chars;

    private YamlSource(String file, int countMax, long charsMax) {
        this.file = file;
        this.countMax = countMax;
        this.charsMax = charsMax;
    }

    /**
     * Parses a text.
     *
     * @param file the name of the file, for messages
     */
    static SourceNode parse(String file, String text) {
        return parse(file, text, List.of()).get(0);
    }

    /** Parses the documents with these numbers, counted from 1, or without numbers the only one. */
    static List<SourceNode> parse(String file, String text, List<Integer> numbers) {
        return parse(file, text, numbers, Math.max(NODES_MAX, text.length()), Long.MAX_VALUE);
    }

    /** Does the same, but fails if the aliases expand to more than {@code countMax} values or {@code charsMax} characters. */
    static List<SourceNode> parse(String file, String text, List<Integer> numbers, int countMax, long charsMax) {
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(CODE_POINTS_MAX);
        options.setMaxAliasesForCollections(NODES_MAX);
        options.setNestingDepthLimit(SourceNode.LEVELS_MAX);
        YamlSlips.refuseUnprintable(file, text);
        YamlCharacters characters = new YamlCharacters(text);
        try {
            Composer composer = new Composer(new ParserImpl(characters, options), new Resolver(), options);
            List<Node> documents = new ArrayList<>();
            while (composer.checkNode()) {
                documents.add(composer.getNode());
            }
            return new YamlSource(file, countMax, charsMax).select(documents, numbers);
        } catch (MarkedYAMLException e) {
            YamlSlips.refuseFalseBlankNear(file, text, e.getProblemMark());
            String context = e.getContext() == null ? "" : e.getContext() + ", ";
            throw SourceNode.failure(
                    where(file, e.getProblemMark()),
                    "not YAML: " + context + QUOTATION.matcher(e.getProblem()).replaceAll(""));
        } catch (YAMLException e) {
            // If a limit is exceeded, SnakeYAML's message has no position.
            String where = where(file, characters.getMark());
            boolean isTooDeep = e.getMessage().startsWith("Nesting Depth");
            throw isTooDeep ? SourceNode.tooDeep(where) : SourceNode.failure(where, "not YAML: " + e.getMessage());
        }
    }

    private List<SourceNode> select(List<Node> documents, List<Integer> numbers) {
        if (numbers.isEmpty()) {
            if (documents.size() > 1) {
                throw SourceNode.failure(
                        where(file, documents.get(1).getStartMark()),
                        "the file has " + documents.size()
                                + " YAML documents, separated by ---; select some with --document NUMBER, or store the file in one znode with 'put PATH @FILE' or by applying its directory");
            }
            return new ArrayList<>(List.of(documents.isEmpty() ? SourceNode.nothing(file) : convert(documents.get(0))));
        }
        List<SourceNode> selected = new ArrayList<>();
        for (int number : numbers) {
            if (number < 1 || number > documents.size()) {
                throw SourceNode.failure(file, "there is no document " + number + "; the file has " + documents.size());
            }
            selected.add(convert(documents.get(number - 1)));
        }
        return selected;
    }

    private SourceNode convert(Node node) {
        String where = where(file, node.getStartMark());
        if (++count > countMax) {
            throw SourceNode.failure(where, "more than " + countMax + " values, aliases counted each time");
        }
        if (open.size() > SourceNode.LEVELS_MAX) {
            // The parser's limit does not follow aliases.
            throw SourceNode.tooDeep(where);
        }
        if (!open.add(node)) {
            throw SourceNode.failure(where, "this alias refers to a value that contains it");
        }
        try {
            refuseLostMeaning(node, where);
            if (node instanceof ScalarNode scalar) {
                check(scalar, where);
                return scalar(scalar, where);
            }
            if (node instanceof SequenceNode sequence) {
                List<SourceNode> members = new ArrayList<>();
                sequence.getValue().forEach(member -> members.add(convert(member)));
                return SourceNode.list(members, where);
            }
            return mapping((MappingNode) node, where);
        } finally {
            open.remove(node);
        }
    }

    private void check(ScalarNode scalar, String where) {
        chars += scalar.getValue().length();
        if (chars > charsMax) {
            throw SourceNode.failure(where, "more than " + charsMax + " characters, aliases counted each time");
        }
        YamlSlips.refuseSlips(file, scalar);
    }

    /** Fails for a tag or an anchor whose text would be dropped. It may be a password that lacks its quotes. */
    private static void refuseLostMeaning(Node node, String where) {
        Tag tag = node.getTag();
        boolean isKnown = TAGS.getOrDefault(node.getNodeId(), Set.of()).contains(tag);
        boolean isEmpty = node instanceof ScalarNode scalar
                && scalar.isPlain()
                && scalar.getValue().isEmpty();
        if (isEmpty && !isKnown) {
            throw SourceNode.failure(
                    where, "this is an unknown YAML tag without a value; put a text that begins with ! in quotes");
        }
        if (isEmpty && node.getAnchor() != null) {
            throw SourceNode.failure(
                    where,
                    "this is a YAML anchor without a value; put a text that begins with & in quotes, or add null");
        }
        if (!isKnown) {
            throw SourceNode.failure(
                    where,
                    "the YAML tag " + tag.getValue().replace(Tag.PREFIX, "!!") + " has no meaning here; use $secret for"
                            + " a secret and $base for another file, or put a text that begins with ! in quotes");
        }
        if (node instanceof ScalarNode scalar && tag.equals(Tag.NULL) && !NULLS.contains(scalar.getValue())) {
            throw SourceNode.failure(where, "the YAML tag !!null would drop this value; remove one of them");
        }
    }

    private static SourceNode scalar(ScalarNode scalar, String where) {
        if (scalar.getTag().equals(Tag.NULL)) {
            return SourceNode.nothing(where);
        }
        if (scalar.getTag().equals(Tag.BINARY)) {
            SourceNode binary = SourceNode.parent(where);
            binary.add("$base64", SourceNode.text(scalar.getValue(), where));
            return binary;
        }
        boolean isTyped = scalar.getTag().equals(Tag.BOOL)
                || scalar.getTag().equals(Tag.INT)
                || scalar.getTag().equals(Tag.FLOAT);
        return isTyped || (scalar.isPlain() && !scalar.getTag().equals(Tag.STR))
                ? SourceNode.bare(scalar.getValue(), where)
                : SourceNode.text(scalar.getValue(), where);
    }

    private SourceNode mapping(MappingNode mapping, String where) {
        SourceNode parent = SourceNode.parent(where);
        List<SourceNode> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            String whereKey = where(file, entry.getKeyNode().getStartMark());
            if (!(entry.getKeyNode() instanceof ScalarNode key) || key.getTag().equals(Tag.BINARY)) {
                throw SourceNode.failure(whereKey, "a name must be a string");
            }
            refuseLostMeaning(key, whereKey);
            check(key, whereKey);
            SourceNode value = convert(entry.getValueNode());
            if (key.getTag().equals(Tag.MERGE)) {
                merged.addAll(value.kind() == SourceNode.Kind.LIST ? value.list() : List.of(value));
            } else {
                parent.add(key.getValue(), value);
            }
        }
        for (SourceNode one : merged) {
            if (one.kind() != SourceNode.Kind.CHILDREN) {
                throw SourceNode.failure(one.where(), "<< merges only mappings; write a znode of that name as \"<<\"");
            }
            one.children().forEach((name, child) -> parent.children().putIfAbsent(name, child));
        }
        return parent;
    }

    static String where(String file, Mark mark) {
        return mark == null ? file : file + ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1);
    }
}
