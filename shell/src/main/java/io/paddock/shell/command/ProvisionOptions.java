package io.paddock.shell.command;

import io.paddock.provision.Declaration;
import io.paddock.provision.DesiredTree;
import io.paddock.provision.Marker;
import io.paddock.provision.Plan;
import io.paddock.provision.PlanStep;
import io.paddock.provision.PlanText;
import io.paddock.provision.Planner;
import io.paddock.provision.RuleProtection;
import io.paddock.provision.Scope;
import io.paddock.provision.SourceFormat;
import io.paddock.provision.SourceReader;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import io.paddock.provision.tree.ZnodePaths;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.Colour;
import io.paddock.shell.output.Output;
import io.paddock.shell.session.ClientTree;
import io.paddock.shell.session.ShellSession;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Id;

/** The options, inputs and outputs that {@code plan}, {@code apply}, {@code mirror} and {@code rollback} share. */
public final class ProvisionOptions {
    /** By default, ZooKeeper accepts requests of one megabyte, which includes more than the data. */
    private static final int DATA_BYTES_MAX = 1_000_000;

    public static final String NO_NUMBERS = "do not continue the sequence numbers of sequential znodes";

    private ProvisionOptions() {}

    public static Syntax source(Syntax syntax) {
        return syntax.value("path", "the znode that the source is mounted on (default: as declared)", "--root")
                .values("file", "a source that overrides it; may be given several times", "--overlay")
                .flag("replace ${NAME} in the files of a directory too", "--env")
                .flag("store names such as $schema and all text as written, without replacing variables", "--literal")
                .value(
                        "format",
                        "yaml, json, properties, env, zkui or zk-shell (default: by name and content)",
                        "--format")
                .choices("format", List.of("yaml", "json", "properties", "env", "zkui", "zk-shell"))
                .values("number", "the YAML document to read, from 1; later ones override earlier ones", "--document");
    }

    public static Syntax record(Syntax syntax) {
        return syntax.value("path", "the znode outside the subtree that takes the place of .provisioned", "--record");
    }

    public static Syntax scope(Syntax syntax) {
        return record(syntax)
                .flag("fail even for a secret that is public on purpose, or open to an address", "--strict-secrets")
                .flag(NO_NUMBERS, "--no-numbers")
                .flag("remove znodes that are not in the source, where it owns them", "--prune")
                .flag("take ownership of the whole subtree, even from another source", "--adopt")
                .values("path", "a subtree to leave unchanged; may be given several times", "--protect")
                .value("name", "the owner name to record in the subtree (default: the file's full path)", "--source")
                .value("bytes", "the maximum size of a znode's data (default: " + DATA_BYTES_MAX + ")", "--max-bytes");
    }

    /** A source that was read. */
    public record Source(DesiredTree tree, Declaration declaration, boolean hasNameOfBase) {}

    public static DesiredTree read(Invocation call, String source) {
        return readWithDeclaration(call, source).tree();
    }

    public static Source readWithDeclaration(Invocation call, String source) {
        // Java reads an empty name as the current folder.
        if (source.isEmpty() || call.values("--overlay").contains("")) {
            throw call.usage("The name of a source is empty; write . for the current folder");
        }
        SourceReader reader = new SourceReader(
                call.host().environment(),
                call.host()::standardInput,
                substitution(call),
                warning -> call.output().remark("Warning: " + warning));
        try {
            DesiredTree tree = reader.read(source, selection(call), call.values("--overlay"));
            return new Source(tree, reader.declaration(), reader.hasNameOfBase());
        } catch (ShellFailure failure) {
            // The author of a source reads its errors in the log of a pipeline.
            throw failure.hint()
                    .filter(hint -> !call.output().showsAdvice())
                    .map(hint -> failure.withMessage(failure.getMessage() + System.lineSeparator() + "Hint: " + hint))
                    .orElse(failure);
        }
    }

    private static SourceReader.Substitution substitution(Invocation call) {
        if (!call.has("--literal")) {
            return call.has("--env") ? SourceReader.Substitution.EVERYWHERE : SourceReader.Substitution.IN_FILES;
        }
        if (call.has("--env")) {
            throw call.usage("--literal cannot be combined with --env");
        }
        return SourceReader.Substitution.NOWHERE;
    }

    private static SourceReader.Selection selection(Invocation call) {
        List<String> documents = call.values("--document");
        if (!documents.stream().allMatch(number -> number.matches("\\d{1,9}"))) {
            throw call.usage("--document takes the number of a document, from 1");
        }
        Optional<SourceFormat> format = call.value("--format")
                .map(name -> SourceFormat.named(name)
                        .orElseThrow(() ->
                                call.usage("Expected the format yaml, json, properties, env, zkui or zk-shell, not '"
                                        + name + "'")));
        return new SourceReader.Selection(
                format, documents.stream().map(Integer::valueOf).toList());
    }

    public static DesiredTree numbered(Invocation call, DesiredTree desired) {
        return call.has("--no-numbers") ? desired.withoutNumbers() : desired;
    }

    public static Scope scope(Invocation call, String root, String source) {
        if (call.value("--source").filter(String::isBlank).isPresent()) {
            throw call.usage("--source is empty; name the owner of the subtree");
        }
        Scope scope = new Scope(
                        root,
                        call.value("--source").orElse(source),
                        call.has("--prune"),
                        call.has("--adopt"),
                        call.values("--protect").stream().map(call::absolute).toList(),
                        call.intValue("--max-bytes", DATA_BYTES_MAX),
                        identities(call))
                .on(call.session().servers());
        return call.value("--record").map(call::absolute).map(scope::withMarker).orElse(scope);
    }

    /** Returns whether the command deletes what the source does not have. */
    public static boolean isPruning(Invocation call) {
        return call.has("--prune") && !call.has("--dry-run");
    }

    /** Returns the identities that {@code auth} in an ACL stands for. */
    public static List<Id> identities(Invocation call) {
        if (call.value("--as")
                .filter(user -> user.isBlank() || user.contains(":"))
                .isPresent()) {
            throw call.usage("--as takes the name of a digest user, without a scheme or a password");
        }
        return call.value("--as")
                .map(user -> List.of(HiddenAcl.ofUser(user)))
                .orElseGet(call.session()::authenticatedIds);
    }

    /** Continues the command with the profile that a file selects, unless that is an empty string. */
    public static void useProfile(Invocation call, String profile, String file) {
        if (profile.isEmpty()) {
            return;
        }
        call.host().useProfile(profile, file);
        if (!call.name().equals("plan") && !call.has("--dry-run")) {
            call.session().writes().requireWritable();
            call.session().writes().omitRemedy();
        }
    }

    /**
     * Checks the typed root of a plan that overwrites znodes outside the source's own subtree, as {@code /apps/$NAME}
     * does with an empty variable. A command that prunes has checked it before.
     */
    public static void checkOverwrittenRoot(Invocation call, String typed, Scope scope, Plan plan) {
        boolean isOverwriting = plan.changes().stream()
                .anyMatch(step -> step.kind() == PlanStep.Kind.SET || step.kind() == PlanStep.Kind.SET_ACL);
        if (isOverwriting
                && !call.has("--prune")
                && !call.has("--dry-run")
                && !new Planner(scope).owner(plan.actual()).equals(Optional.of(scope.source()))) {
            DoubtfulPath.check(call, typed);
        }
    }

    /** Adds the option that {@link #refuseExposure} names. */
    public static Syntax exposure(Syntax syntax) {
        return syntax.flag("copy secrets that only access rules protect to a place without them", "--with-secrets");
    }

    /** Fails if a copy would publish a secret. It takes the ACLs with it, but not the access rules. */
    public static void refuseExposure(Invocation call, Place from, Place to, Plan plan)
            throws KeeperException, InterruptedException {
        List<String> open = plan.openSecrets();
        if (open.isEmpty() || call.has("--with-secrets")) {
            return;
        }
        RuleProtection before = RuleProtection.of(new ClientTree(from.zooKeeper()), from.path());
        RuleProtection after = RuleProtection.of(new ClientTree(to.zooKeeper()), to.path());
        for (PlanStep step : plan.changes()) {
            String original = ZnodePaths.under(from.path(), ZnodePaths.relative(to.path(), step.path()));
            if (open.contains(step.path()) && before.covers(original) && !after.surelyCovers(step.path())) {
                throw ShellFailure.refused("Only access rules protect the secret " + original + ", so everybody could"
                        + " read its copy; give it an ACL first, or allow this with --with-secrets");
            }
        }
    }

    /** Returns the name of a file without its directory. */
    public static String nameOf(String source) {
        Path name = Path.of(source).toAbsolutePath().normalize().getFileName();
        return SourceReader.isStream(source) || name == null ? "standard input" : name.toString();
    }

    public static Plan plan(Invocation call, ZooKeeper zooKeeper, Scope scope, DesiredTree desired)
            throws KeeperException, InterruptedException {
        Planner planner = new Planner(withRoom(call, zooKeeper, scope, desired), new ClientTree(zooKeeper));
        NavigableMap<String, FetchedZnode> actual = actual(call, zooKeeper, planner);
        return planner.plan(numbered(call, desired), actual, planner.markers(new ClientTree(zooKeeper), actual));
    }

    /** Returns the plan for a part of the source, given as paths below its root. */
    public static Plan plan(Invocation call, ZooKeeper zooKeeper, Scope scope, DesiredTree desired, List<String> part)
            throws KeeperException, InterruptedException {
        Planner planner = new Planner(withRoom(call, zooKeeper, scope, desired), new ClientTree(zooKeeper));
        NavigableMap<String, FetchedZnode> actual = planner.read(new ClientTree(zooKeeper), part, desired);
        return planner.plan(numbered(call, desired), actual, planner.markers(new ClientTree(zooKeeper), actual));
    }

    public static Plan differences(Invocation call, ZooKeeper zooKeeper, Scope scope, DesiredTree desired)
            throws KeeperException, InterruptedException {
        Planner planner = new Planner(withRoom(call, zooKeeper, scope, desired), new ClientTree(zooKeeper));
        NavigableMap<String, FetchedZnode> actual = actual(call, zooKeeper, planner);
        return planner.differences(desired, actual, planner.markers(new ClientTree(zooKeeper), actual));
    }

    /**
     * The servers may allow longer data than the default. Unless the user has set a limit, they are asked if it
     * matters.
     */
    public static Scope withRoom(Invocation call, ZooKeeper zooKeeper, Scope scope, DesiredTree desired) {
        int needed = desired.dataBytesMax();
        boolean isAllowed = needed <= scope.dataBytesMax()
                || (!call.has("--max-bytes") && ShellSession.isWriteAllowed(zooKeeper, needed));
        return isAllowed ? scope.withDataBytesMax(Math.max(needed, scope.dataBytesMax())) : scope;
    }

    public static NavigableMap<String, FetchedZnode> actual(Invocation call, ZooKeeper zooKeeper, Planner planner)
            throws KeeperException, InterruptedException {
        try {
            return planner.read(
                    new ClientTree(zooKeeper), count -> call.output().progress("Read " + count + " znodes"));
        } finally {
            call.output().endProgress();
        }
    }

    /** Prints a plan that a command is about to execute on its own servers. */
    public static void announce(Invocation call, Plan plan) throws KeeperException, InterruptedException {
        print(call, PlanDisplay.shown(call, plan, List.of(new PlanDisplay.Side(call.zooKeeper(), plan.root()))));
    }

    public static void print(Invocation call, Plan plan) {
        if (call.output().isJson()) {
            call.output().json(PlanText.json(plan));
        } else {
            print(call, PlanText.lines(plan));
        }
    }

    public static void print(Invocation call, List<String> lines) {
        print(call.output(), lines);
    }

    /** Prints the lines of a plan, in the colours of their signs if a person sees them. */
    public static void print(Output output, List<String> lines) {
        if (output.isDataDisplayed()) {
            lines.forEach(line -> printColoured(output, line));
        } else {
            output.lines(lines);
        }
    }

    public static Marker marker(Invocation call, Scope scope, Plan plan, String revision) {
        String user = LocalNames.user(call.host().environment());
        String host = LocalNames.host(call.host().environment());
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return new Marker(scope.source(), revision, now, user + "@" + host, plan.secrets(), plan.ownership());
    }

    private static void printColoured(Output output, String line) {
        switch (line.charAt(line.startsWith(PlanText.INDENT) ? PlanText.INDENT.length() : 0)) {
            case '+' -> output.line(line, Colour.GREEN);
            case '-' -> output.line(line, Colour.RED);
            case '~' -> output.line(line, Colour.YELLOW);
            default -> output.line(line);
        }
    }
}
