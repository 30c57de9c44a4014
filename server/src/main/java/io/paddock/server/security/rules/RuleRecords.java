package io.paddock.server.security.rules;

import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.acl.IpRange;
import io.paddock.acl.Permission;
import io.paddock.path.ZnodePath;
import io.paddock.store.StateStore;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts between a {@link RuleBook} and the children of {@link ZnodePath#RULES}. Each has lines {@code KEY=VALUE}, and
 * {@code docs/internals/formats.md} lists the keys. A line that cannot be read grants nothing, because a restored backup can
 * contain anything. Owned by one thread.
 */
public final class RuleRecords {
    public static final String MODE = "mode";

    /** Names the parts with the rules of the file, which may be too long for one znode. */
    public static final String FILE = "file";

    /** The beginning of the name of such a part. */
    public static final String PART = "file-";

    private static final String TENANT = "tenant-";
    private static final String RULE = "rule";
    private static final Pattern RULE_FIELDS =
            Pattern.compile("(\\d{1,9})\t(\\d{1,18})\t([cdrwa]+)\t(/[^\t]*)\t([^:]+):(.+)", Pattern.DOTALL);

    private final Map<String, byte[]> parts = new HashMap<>();
    private final SortedMap<String, Tenant> tenants = new TreeMap<>();
    private Optional<RuleMode> mode = Optional.empty();
    private Optional<Lines> index = Optional.empty();
    private Optional<FileRules> file = Optional.empty();
    private boolean isFileRead = true;

    private record Lines(List<String> all) {
        static Lines of(byte[] data) {
            return new Lines(new String(data, StandardCharsets.UTF_8).lines().toList());
        }

        List<String> values(String key) {
            String begin = key + "=";
            return all.stream()
                    .filter(line -> line.startsWith(begin))
                    .map(line -> line.substring(begin.length()))
                    .toList();
        }

        String value(String key) {
            return values(key).stream().findFirst().orElse("");
        }

        long limit(String key) {
            String text = value(key);
            return text.matches("\\d{1,18}") ? Long.parseLong(text) : Tenant.Limits.UNLIMITED;
        }

        List<Rule> rules() {
            return values(RULE).stream()
                    .map(RULE_FIELDS::matcher)
                    .filter(Matcher::matches)
                    .map(fields -> new Rule(
                            Integer.parseInt(fields.group(1)),
                            new Identity(fields.group(5), fields.group(6)),
                            fields.group(4),
                            Permission.ofLetters(fields.group(3)),
                            Long.parseLong(fields.group(2))))
                    .filter(rule -> ZnodePath.isLegal(rule.path()))
                    .filter(rule -> !rule.identity().scheme().equals(AclScheme.IP)
                            || IpRange.isLegal(rule.identity().id()))
                    .toList();
        }
    }

    /** Returns the rules in a store. For the thread that applies entries to it. */
    public static RuleRecords in(StateStore store) {
        RuleRecords records = new RuleRecords();
        List<String> names = new ArrayList<>();
        if (store.znode(ZnodePath.RULES).exists()) {
            store.forEachChild(ZnodePath.RULES, names::add);
        }
        names.forEach(name -> records.reread(name, store));
        return records;
    }

    /** Reads a child again, which may be gone. */
    public void reread(String name, StateStore store) {
        String path = pathOf(name);
        take(name, store.znode(path).exists() ? Optional.of(store.data(path).array()) : Optional.empty());
    }

    /** Takes the data of a child, or its absence. */
    public void take(String name, Optional<byte[]> data) {
        if (name.equals(MODE)) {
            mode = data.map(Lines::of)
                    .filter(lines -> !lines.value(MODE).equals(FILE))
                    .map(RuleRecords::modeIn);
        } else if (name.equals(FILE)) {
            index = data.map(Lines::of);
            isFileRead = false;
        } else if (name.startsWith(PART)) {
            data.ifPresentOrElse(part -> parts.put(name, part), () -> parts.remove(name));
        } else if (name.startsWith(TENANT)) {
            String tenant = name.substring(TENANT.length());
            data.ifPresentOrElse(
                    text -> tenants.put(tenant, tenantIn(tenant, Lines.of(text))), () -> tenants.remove(tenant));
        }
    }

    private static RuleMode modeIn(Lines lines) {
        return RuleMode.of(lines.value(MODE)).orElse(RuleMode.ENFORCE);
    }

    private static Tenant tenantIn(String name, Lines lines) {
        return new Tenant(
                name,
                new Identity(lines.value("scheme"), lines.value("id")),
                lines.value("root"),
                new Tenant.Passwords(lines.values("password"), lines.values("old-password")),
                new Tenant.Limits(lines.limit("nodes"), lines.limit("bytes"), (int)
                        Math.min(Integer.MAX_VALUE, lines.limit("rate"))),
                ZnodePath.isLegal(lines.value("root")) ? lines.rules() : List.of());
    }

    /** Returns the rules that were taken so far. */
    public RuleBook book() {
        if (!isFileRead) {
            file = index.map(this::fileIn);
            isFileRead = true;
        }
        return new RuleBook(mode, file, tenants);
    }

    private FileRules fileIn(Lines lines) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        lines.values("part").forEach(name -> text.writeBytes(parts.getOrDefault(name, new byte[0])));
        return new FileRules(Lines.of(text.toByteArray()).rules(), modeIn(lines) == RuleMode.TRIAL);
    }

    /** Returns the names of all parts, including those that an interrupted server has left. */
    public List<String> partNames() {
        return parts.keySet().stream().sorted().toList();
    }

    /** Returns the path of a child. */
    public static String pathOf(String name) {
        return ZnodePath.child(ZnodePath.RULES, name);
    }

    /** Returns the name of the child for a tenant. */
    public static String nameOf(Tenant tenant) {
        return TENANT + tenant.name();
    }

    /** Returns the data of {@link #MODE}. */
    public static byte[] encode(RuleMode mode) {
        return bytesOf(Stream.of(MODE + "=" + mode.word()));
    }

    /** Returns the data of {@link #MODE} that lets the file decide. Without that record, a backup would bring its own. */
    public static byte[] encodeModeOfFile() {
        return bytesOf(Stream.of(MODE + "=" + FILE));
    }

    /** Returns the data of {@link #FILE}. */
    public static byte[] encodeIndex(FileRules file, List<String> partNames) {
        return bytesOf(Stream.concat(
                Stream.of(MODE + "=" + file.mode().word()), partNames.stream().map(name -> "part=" + name)));
    }

    /** Returns the data of all parts together. */
    public static byte[] encode(FileRules file) {
        return bytesOf(file.all().stream().map(RuleRecords::lineOf));
    }

    /** Returns the data of a tenant. */
    public static byte[] encode(Tenant tenant) {
        List<String> lines = new ArrayList<>(List.of(
                "scheme=" + tenant.login().scheme(),
                "id=" + tenant.login().id(),
                "root=" + tenant.root(),
                "nodes=" + tenant.limits().nodes(),
                "bytes=" + tenant.limits().bytes(),
                "rate=" + tenant.limits().rate()));
        tenant.passwords().current().forEach(id -> lines.add("password=" + id));
        tenant.passwords().old().forEach(id -> lines.add("old-password=" + id));
        tenant.rules().forEach(rule -> lines.add(lineOf(rule)));
        return bytesOf(lines.stream());
    }

    private static String lineOf(Rule rule) {
        return RULE + "=" + rule.line() + "\t" + rule.sinceZxid() + "\t" + Permission.letters(rule.permissions()) + "\t"
                + rule.path() + "\t" + rule.identity().scheme() + ":"
                + rule.identity().id();
    }

    private static byte[] bytesOf(Stream<String> lines) {
        return lines.map(line -> line + "\n").collect(Collectors.joining()).getBytes(StandardCharsets.UTF_8);
    }
}
