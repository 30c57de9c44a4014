package io.paddock.provision;

import io.paddock.provision.file.SecretSource;
import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.Content;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.PathMaps;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodeKind;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;

/**
 * The znodes that a source describes, by path below the root of the source: {@code ""} is the root, {@code "db/host"} a
 * znode under it.
 *
 * <p>Names that start with a dollar sign are the directives that {@code docs/reference/sources.md} lists. A name with a dollar
 * sign of its own has two.
 */
public final class DesiredTree {
    private static final Pattern BLANKS = Pattern.compile("\\s+");

    /** The znodes without inherited ACLs, on which an overlay builds. */
    private final NavigableMap<String, Desired> written;

    /** By path with a leading slash. */
    private final Map<String, List<ACL>> subtreeAcls;

    /** By path with a leading slash. An overlay continues with them. */
    private final Map<String, ListFormat> listFormats;

    private final NavigableMap<String, Desired> znodes;

    /** The position of a file or document without content, or an empty string. It may have lost its znodes by mistake. */
    private final String withoutContent;

    private DesiredTree(
            NavigableMap<String, Desired> written,
            Map<String, List<ACL>> subtreeAcls,
            Map<String, ListFormat> listFormats,
            String withoutContent) {
        this.withoutContent = withoutContent;
        this.listFormats = listFormats;
        this.written = written;
        this.subtreeAcls = subtreeAcls;
        NavigableMap<String, Desired> resolved = new TreeMap<>(written);
        resolved.replaceAll((path, znode) -> znode.acl().isEmpty() ? inheriting(path, znode) : znode);
        // A URL that contains the variable of a password is as secret as the password.
        Set<String> secretSources = secretSources();
        if (!secretSources.isEmpty()) {
            resolved.replaceAll((path, znode) ->
                    znode.supply().variables().stream().anyMatch(secretSources::contains) ? znode.asSecret() : znode);
        }
        this.znodes = Collections.unmodifiableNavigableMap(resolved);
    }

    /** Returns the {@code env:NAME} and {@code @FILE} of each {@code $secret}, sorted. */
    Set<String> secretSources() {
        return written.values().stream()
                .map(znode -> znode.supply().secret())
                .filter(source -> !source.isEmpty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Desired inheriting(String path, Desired znode) {
        return subtreeAcl(path)
                .map(znode::withAcl)
                .orElseGet(() -> znode.isAclGiven() ? znode.withAcl(ZooDefs.Ids.OPEN_ACL_UNSAFE) : znode);
    }

    /** Returns the nearest {@code $subtreeAcl} at or above a path. */
    Optional<List<ACL>> subtreeAcl(String path) {
        return subtreeAcls.isEmpty()
                ? Optional.empty()
                : ZnodePaths.innermost(subtreeAcls.keySet(), "/" + path).map(subtreeAcls::get);
    }

    /**
     * Returns whether a path is at or below a numbered child of a znode that this source stores with {@code $lists:
     * children}. A list is one value, so its surplus elements go even without {@code --prune}: a program would otherwise
     * still read them.
     */
    boolean isInElement(String path) {
        for (String at = "/" + path; !at.equals("/"); at = ZnodePaths.parent(at)) {
            String list = ZnodePaths.parent(at).substring(1);
            if (ListFormat.isElement(ZnodePaths.name(at)) && hasDataOf(list) && hasElements(listFormats, list)) {
                return true;
            }
        }
        return false;
    }

    private static Optional<ListFormat> listFormat(Map<String, ListFormat> formats, String path) {
        return formats.isEmpty()
                ? Optional.empty()
                : ZnodePaths.innermost(formats.keySet(), "/" + path).map(formats::get);
    }

    private static boolean hasElements(Map<String, ListFormat> formats, String path) {
        return listFormat(formats, path).filter(ListFormat.CHILDREN::equals).isPresent();
    }

    /** Returns the same tree, which leaves all sequence numbers as they come. */
    public DesiredTree withoutNumbers() {
        NavigableMap<String, Desired> changed = new TreeMap<>(written);
        changed.replaceAll((path, znode) -> znode.withNumber(0));
        return new DesiredTree(changed, subtreeAcls, listFormats, withoutContent);
    }

    /** Returns the same tree, mounted on {@code root}, with at least these sequence numbers by absolute path. */
    public DesiredTree withNumbers(String root, Map<String, Integer> numbers) {
        NavigableMap<String, Desired> changed = new TreeMap<>(written);
        changed.replaceAll((path, znode) ->
                znode.withNumber(Math.max(znode.sequence(), numbers.getOrDefault(ZnodePaths.under(root, path), 0))));
        return new DesiredTree(changed, subtreeAcls, listFormats, withoutContent);
    }

    /** Returns whether a znode has an ACL of its own, and not only one from {@code $subtreeAcl} or {@code $exact}. */
    boolean hasOwnAcl(String path) {
        return !written.get(path).acl().isEmpty();
    }

    /** Returns whether no file or document has stated any znodes. */
    boolean isUnstated() {
        return written.isEmpty();
    }

    /** Fails if a part of the source has no content, because only {@code {}} states that it has no znodes. */
    void requireContentToPrune() {
        if (!withoutContent.isEmpty()) {
            throw SourceNode.failure(
                    withoutContent, "it has no content, so --prune removes nothing; write {} if it is to be empty");
        }
    }

    /** Fails if a part of the source has no content, because it may have lost the values that override others. */
    void requireContentToChange() {
        if (!withoutContent.isEmpty()) {
            throw SourceNode.failure(
                    withoutContent, "it has no content, so nothing was changed; write {} if it is to be empty");
        }
    }

    List<String> secrets() {
        return znodes.entrySet().stream()
                .filter(entry -> entry.getValue().isSecret())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the length of the longest data. */
    public int dataBytesMax() {
        return znodes.values().stream()
                .mapToInt(desired -> desired.content().size())
                .max()
                .orElse(0);
    }

    NavigableMap<String, Desired> znodes() {
        return znodes;
    }

    /** Returns the tree for a subtree that was read from an ensemble, with the same secrets. */
    public static DesiredTree of(Tree tree, String root, Collection<FetchedZnode> read)
            throws KeeperException, InterruptedException {
        return of(
                root,
                read.stream()
                        .filter(znode -> !znode.isEphemeral() && !Marker.isWithinOne(znode.path()))
                        .toList(),
                Markers.of(read).andAbove(tree, root));
    }

    /** Returns the tree with exactly these znodes and all that a copy keeps of them. */
    public static DesiredTree of(String root, Collection<FetchedZnode> originals, Markers markers) {
        List<Desired> all = new ArrayList<>();
        for (FetchedZnode znode : originals) {
            String path = znode.path();
            all.add(new Desired(
                    true,
                    znode.content(),
                    markers.isSecret(path),
                    true,
                    znode.acl(),
                    znode.kind(),
                    znode.sequence(),
                    path,
                    Supply.NONE));
        }
        return new DesiredTree(
                PathMaps.of(all, znode -> ZnodePaths.relative(root, znode.where())), Map.of(), Map.of(), "");
    }

    /** Returns whether it contains the data of a znode. */
    boolean hasDataOf(String path) {
        Desired desired = znodes.get(path);
        return desired != null && desired.isContentGiven();
    }

    /** Returns a digest of what the plan leaves public of this tree, which is its revision unless the user gives one. */
    public String revision(Plan plan) {
        return Digest.of(this, plan);
    }

    static NavigableMap<String, Desired> emptyMap() {
        return new TreeMap<>(ZnodePaths.ORDER);
    }

    /**
     * Converts a parsed source to a tree, as an overlay on another one.
     *
     * @param base the tree below
     * @param root the parsed source
     * @param reading how to read texts
     */
    static DesiredTree over(DesiredTree base, SourceNode root, Reading reading) {
        NavigableMap<String, Desired> znodes = emptyMap();
        znodes.putAll(base.written);
        if (root.kind() != SourceNode.Kind.CHILDREN && root.kind() != SourceNode.Kind.NOTHING) {
            throw SourceNode.failure(root.where(), "the source must be a mapping from znode names to their content");
        }
        Builder builder = new Builder(znodes, reading, base.listFormats);
        builder.subtreeAcls.putAll(base.subtreeAcls);
        builder.listFormats.putAll(base.listFormats);
        builder.add("", root);
        if (builder.isTrue(root, "$exact")) {
            znodes.replaceAll((path, desired) -> desired.exact());
        }
        String withoutContent = root.kind() == SourceNode.Kind.NOTHING ? root.where() : base.withoutContent;
        return new DesiredTree(znodes, builder.subtreeAcls, builder.listFormats, withoutContent);
    }

    /** Returns an empty tree. */
    public static DesiredTree empty() {
        return new DesiredTree(emptyMap(), Map.of(), Map.of(), "");
    }

    /**
     * How to read the texts of a source.
     *
     * @param environment the variables
     * @param isSubstituting whether to replace {@code ${NAME}}
     * @param isLiteral whether a key that begins with a dollar sign may be a name, see {@link Directives#isOne}
     * @param folder the folder for the files of secrets
     */
    record Reading(Map<String, String> environment, boolean isSubstituting, boolean isLiteral, Path folder) {
        Reading(Map<String, String> environment, boolean isSubstituting, Path folder) {
            this(environment, isSubstituting, false, folder);
        }

        String substitute(String text, String where, Variables.Listener listener) {
            return isSubstituting ? Variables.replace(environment, text, where, listener) : text;
        }

        /** Returns the source of a secret with the whole path of its file. */
        String secretSource(String source, String where) {
            if (!SecretSource.isSource(source)) {
                throw SourceNode.failure(where, "a secret must be @FILE or env:NAME");
            }
            return source.startsWith("@") ? "@" + folder.resolve(source.substring(1)) : source;
        }
    }

    static Content secret(Map<String, String> environment, String source, String where) {
        try {
            return Content.of(new SecretSource(environment).read(source));
        } catch (ShellFailure e) {
            throw SourceNode.failure(where, e.getMessage());
        }
    }

    /** Converts a parsed source. */
    private static final class Builder {
        private final NavigableMap<String, Desired> znodes;
        private final Reading reading;
        private final Map<String, List<ACL>> subtreeAcls = new HashMap<>();

        /** By path with a leading slash. */
        private final Map<String, ListFormat> listFormats = new HashMap<>();

        private final List<String> variables = new ArrayList<>();
        private final List<String> emptyVariables = new ArrayList<>();
        private String secretSource = "";

        /** The formats of the tree below, whose lists an overlay replaces as a whole. */
        private final Map<String, ListFormat> formatsBelow;

        Builder(NavigableMap<String, Desired> znodes, Reading reading, Map<String, ListFormat> formatsBelow) {
            this.znodes = znodes;
            this.reading = reading;
            this.formatsBelow = formatsBelow;
        }

        void add(String path, SourceNode node) {
            checkPath(path, node.where());
            if (isTrue(node, "$delete")) {
                refuseOtherKeys(path, node);
                remove(path);
                return;
            }
            SourceNode lists = node.children().get("$lists");
            if (lists != null) {
                listFormats.put("/" + path, ListFormat.of(lists));
            }
            Desired desired = desired(path, node);
            znodes.merge(path, desired, Desired::under);
            if (desired.isContentGiven() && hasElements(formatsBelow, path)) {
                removeElements(path);
            }
            SourceNode data = node.children().getOrDefault("$data", node);
            if (data.kind() == SourceNode.Kind.LIST && hasElements(listFormats, path)) {
                addElements(path, node, data);
            }
            for (Map.Entry<String, SourceNode> child : node.children().entrySet()) {
                if (!Directives.isOne(child.getKey(), reading.isLiteral())) {
                    add(below(path, name(child.getKey(), child.getValue())), child.getValue());
                }
            }
        }

        private static String below(String path, String name) {
            return path.isEmpty() ? name : path + "/" + name;
        }

        private static String name(String key, SourceNode value) {
            String name = Directives.name(key);
            if (name.isEmpty()) {
                throw SourceNode.failure(value.where(), "'' is not a valid znode name");
            }
            if (name.indexOf('/') >= 0) {
                throw SourceNode.failure(
                        value.where(),
                        "'" + name + "' is not a valid znode name, because a slash separates znodes; nest its parts,"
                                + " as in {a: {b: value}} for a/b, or store the whole file with 'put PATH @FILE'");
            }
            return name;
        }

        private static void refuseOtherKeys(String path, SourceNode node) {
            node.children().forEach((key, value) -> {
                if (!key.equals("$delete") && !isOfTop(path, key)) {
                    throw SourceNode.failure(
                            value.where(), "'" + key + "' has no effect next to $delete; remove one of them");
                }
            });
        }

        private void remove(String path) {
            Iterator<String> following = znodes.tailMap(path, true).keySet().iterator();
            while (following.hasNext() && ZnodePaths.isWithin("/" + path, "/" + following.next())) {
                following.remove();
            }
            subtreeAcls.keySet().removeIf(other -> ZnodePaths.isWithin("/" + path, other));
        }

        private void removeElements(String path) {
            for (int index = 0; znodes.containsKey(below(path, ListFormat.element(index))); index++) {
                remove(below(path, ListFormat.element(index)));
            }
        }

        private void addElements(String path, SourceNode node, SourceNode list) {
            boolean isAclShallow =
                    node.children().containsKey("$acl") && !node.children().containsKey("$subtreeAcl");
            if (isAclShallow || isTrue(node, "$sensitive")) {
                throw SourceNode.failure(
                        list.where(),
                        "the elements of this list are znodes, which $acl and $sensitive do not cover;"
                                + " use $subtreeAcl, and mark each secret element");
            }
            for (int index = 0; index < list.list().size(); index++) {
                SourceNode element = list.list().get(index);
                if (isTrue(element, "$delete")) {
                    throw SourceNode.failure(element.where(), "$delete would leave a gap; write the list without it");
                }
                add(below(path, ListFormat.element(index)), element);
            }
            // Another element may have been at the same position before, and none of its data must remain.
            for (Map.Entry<String, Desired> znode : znodes.tailMap(path, false).entrySet()) {
                if (!ZnodePaths.isWithin("/" + path, "/" + znode.getKey())) {
                    break;
                }
                if (!znode.getValue().isContentGiven()) {
                    znodes.put(znode.getKey(), znode.getValue().withGivenContent());
                }
            }
        }

        boolean isTrue(SourceNode node, String directive) {
            SourceNode value = node.children().get(directive);
            if (value == null) {
                return false;
            }
            return switch (text(value)) {
                case "true" -> true;
                case "false" -> false;
                default -> throw SourceNode.failure(value.where(), directive + " must be true or false");
            };
        }

        private Desired desired(String path, SourceNode node) {
            boolean isGiven = false;
            boolean isSecret = false;
            Content content = Content.NULL;
            List<ACL> acl = List.of();
            int sequence = Sequences.NOT_GIVEN;
            variables.clear();
            emptyVariables.clear();
            secretSource = "";
            if (node.kind() != SourceNode.Kind.CHILDREN) {
                isGiven = !(path.isEmpty() && node.kind() == SourceNode.Kind.NOTHING);
                content = data(path, node);
            }
            for (Map.Entry<String, SourceNode> entry : node.children().entrySet()) {
                SourceNode value = entry.getValue();
                switch (entry.getKey()) {
                    case "$data", "$base64", "$secret" -> {
                        if (isGiven) {
                            throw SourceNode.failure(value.where(), "use only one of $data, $base64 and $secret");
                        }
                        isGiven = true;
                        isSecret = entry.getKey().equals("$secret");
                        content = content(path, entry.getKey(), value);
                    }
                    case "$acl" -> acl = acl(value);
                    case "$subtreeAcl" -> subtreeAcls.put("/" + path, acl(value));
                    case "$sequence" -> sequence = (int) number("$sequence", value, 0, Integer.MAX_VALUE);
                    case "$delete", "$sensitive", "$container", "$ttl", "$lists" -> {
                        // These are looked up by name.
                    }
                    default -> checkDirective(path, entry.getKey(), value);
                }
            }
            return new Desired(
                    isGiven,
                    content,
                    isTrue(node, "$sensitive") || isSecret,
                    !acl.isEmpty(),
                    acl,
                    kind(node),
                    sequence,
                    node.where(),
                    new Supply(secretSource, variables, emptyVariables));
        }

        private ZnodeKind kind(SourceNode node) {
            SourceNode ttl = node.children().get("$ttl");
            if (isTrue(node, "$container")) {
                if (ttl != null) {
                    throw SourceNode.failure(ttl.where(), "use only one of $container and $ttl");
                }
                return ZnodeKind.CONTAINER;
            }
            if (ttl != null) {
                return ZnodeKind.ofTtl(number("$ttl", ttl, 1, ZnodeKind.TTL_MS_MAX));
            }
            return node.children().containsKey("$container") ? ZnodeKind.PERSISTENT : ZnodeKind.UNKNOWN;
        }

        private long number(String directive, SourceNode value, long min, long max) {
            String text = text(value);
            long number = text.matches("\\d{1,18}") ? Long.parseLong(text) : -1;
            if (number < min || number > max) {
                throw SourceNode.failure(value.where(), directive + " must be a number from " + min + " to " + max);
            }
            return number;
        }

        private Content content(String path, String directive, SourceNode value) {
            if (directive.equals("$data")) {
                return data(path, value);
            }
            if (directive.equals("$secret")) {
                secretSource = reading.secretSource(text(value), value.where());
                return secret(reading.environment(), secretSource, value.where());
            }
            String text = text(value, this::note);
            try {
                return Content.ofNullable(
                        Base64.getDecoder().decode(BLANKS.matcher(text).replaceAll("")));
            } catch (IllegalArgumentException e) {
                throw SourceNode.failure(value.where(), "not base64: " + e.getMessage());
            }
        }

        private Content data(String path, SourceNode value) {
            return switch (value.kind()) {
                case NOTHING -> Content.NULL;
                case TEXT -> Content.of(text(value, this::note));
                case BYTES ->
                    value.bytes()
                            .text()
                            .map(text -> Content.of(reading.substitute(text, value.where(), this::note)))
                            .orElse(value.bytes());
                case LIST -> list(path, value);
                case CHILDREN -> throw notData(value);
            };
        }

        private void note(String variable, boolean isMissing) {
            variables.add("env:" + variable);
            if (isMissing) {
                emptyVariables.add(variable);
            }
        }

        private Content list(String path, SourceNode value) {
            ListFormat format = listFormat(listFormats, path).orElseThrow(() -> withoutFormat(path, value));
            if (format.equals(ListFormat.CHILDREN)) {
                return Content.NULL;
            }
            return Content.of(format.text(value, element -> text(element, this::note), reading.isLiteral()));
        }

        private static ShellFailure withoutFormat(String path, SourceNode list) {
            return notData(list)
                    .withHint((path.isEmpty() ? "the whole source" : "'" + path + "'")
                            + " is a list. Add '$lists: children' above it to store its elements as children, [0], [1]"
                            + " and so on, which Spring binds. For a program that parses one value, add '$lists: json'"
                            + " or '$lists: {join: \",\"}'. 'put PATH @FILE' stores a whole file.");
        }

        private static ShellFailure notData(SourceNode value) {
            return SourceNode.failure(value.where(), "data must be a string, not a list or a mapping");
        }

        private List<ACL> acl(SourceNode value) {
            String text = value.kind() == SourceNode.Kind.LIST
                    ? String.join(",", value.list().stream().map(this::text).toList())
                    : text(value);
            try {
                return AclText.parse(text);
            } catch (ShellFailure e) {
                throw SourceNode.failure(value.where(), e.getMessage());
            }
        }

        private String text(SourceNode value) {
            return text(value, (name, isMissing) -> {});
        }

        private String text(SourceNode value, Variables.Listener listener) {
            if (value.kind() != SourceNode.Kind.TEXT) {
                throw SourceNode.failure(value.where(), "expected a string");
            }
            return reading.substitute(value.text(), value.where(), listener);
        }

        private void checkDirective(String path, String key, SourceNode value) {
            if (Directives.isOne(key, reading.isLiteral()) && !isOfTop(path, key)) {
                throw SourceNode.failure(
                        value.where(),
                        key + " is not a valid directive here; write a name that begins with a dollar sign as $" + key
                                + (Directives.isOne(key, true) ? "" : ", or add --literal"));
            }
        }

        private static boolean isOfTop(String path, String key) {
            return path.isEmpty() && (key.equals("$exact") || key.equals("$base") || Declaration.isKey(key));
        }

        private static void checkPath(String path, String where) {
            try {
                PathUtils.validatePath("/" + path);
            } catch (IllegalArgumentException e) {
                throw SourceNode.failure(where, e.getMessage());
            }
        }
    }
}
