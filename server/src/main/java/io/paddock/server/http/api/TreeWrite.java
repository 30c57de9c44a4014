package io.paddock.server.http.api;

import io.paddock.acl.AccessCheck;
import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclFixup;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeStat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes znodes with everything that a copy keeps. Owned by the thread that processes the request.
 *
 * <p>One transaction creates, changes and deletes the znodes, and raises their numbers. ACLs follow, which no transaction
 * can change. An ACL that protects new data also precedes the transaction. Until the end, the caller has further
 * permissions on such a znode, and on a new one whose ACL would keep the caller from filling it; nobody else has.
 */
final class TreeWrite {

    private static final int ANY_VERSION = -1;
    private static final AclEntry WHILE_FILLING =
            new AclEntry(Permission.CREATE | Permission.DELETE | Permission.ADMIN, AclScheme.AUTH, "");
    private static final AclEntry WHILE_WRITING = new AclEntry(Permission.ALL, AclScheme.AUTH, "");

    /** No client can delete the root. With this last step, the ensemble decides all others and then undoes them. */
    private static final Command ALWAYS_FAILS = new Command.Delete(ZnodePath.ROOT, ANY_VERSION);

    private final Exchange exchange;
    private final List<Step> steps = new ArrayList<>();
    private final List<Command.SetAcl> aclChanges = new ArrayList<>();
    private final Map<String, Integer> nextSequences = new LinkedHashMap<>();
    private final Map<String, Integer> newChildren = new HashMap<>();
    private final Set<String> created = new HashSet<>();
    private final Set<String> overwritten = new HashSet<>();

    /** @param number the position in the request, which a failure names */
    private record Step(int number, Command command) {}

    TreeWrite(Exchange exchange) {
        this.exchange = exchange;
    }

    /** Adds a creation to the transaction. Parents come before their children. */
    void create(int number, String path, Bytes data, Creation creation) throws Failure {
        exchange.checkKind(creation);
        add(number, creation.command(path, data));
        created.add(path);
        newChildren.merge(ZnodePath.parentOf(path), 1, Integer::sum);
    }

    /** Adds any other step to the transaction. */
    void add(int number, Command command) {
        steps.add(new Step(number, command));
        if (command instanceof Command.SetData set) {
            overwritten.add(set.path());
        }
    }

    /** Replaces the ACL of an existing znode after the transaction. */
    void changeAcl(Command.SetAcl change) {
        aclChanges.add(change);
    }

    /** Raises the number of the next sequential child of a znode. It is never lowered. */
    void advance(String path, int nextSequence) {
        nextSequences.put(path, nextSequence);
    }

    /** Changes nothing, but fails as {@link #run} would. */
    void dryRun() throws Failure, IOException {
        check(transaction(sequenceNumbers()));
    }

    /** Writes everything, or fails. A failure after the first write says what has changed, and names no step. */
    void run() throws Failure, IOException {
        List<Command.SetAcl> protections = protections();
        List<Command> commands = transaction(sequenceNumbers());
        if (protections.isEmpty()) {
            execute(commands, commands.size());
        } else {
            executeProtected(protections, commands);
        }
        List<Failure> failures = changeAcls(aclChanges);
        if (!failures.isEmpty()) {
            throw combined("the znodes were written, but ", failures);
        }
    }

    /** Returns the changes that precede the transaction, and lets the final ones expect the versions after them. */
    private List<Command.SetAcl> protections() throws Failure {
        List<Command.SetAcl> protections = new ArrayList<>();
        for (int i = 0; i < aclChanges.size(); i++) {
            Command.SetAcl change = aclChanges.get(i);
            if (overwritten.contains(change.path())
                    && !AccessCheck.allows(Acls.stored(exchange, change.acl()), Permission.READ, List.of())) {
                List<AclEntry> wider = new ArrayList<>(change.acl());
                wider.add(WHILE_WRITING);
                protections.add(new Command.SetAcl(change.path(), wider, change.version()));
                int next = change.version() == ANY_VERSION ? ANY_VERSION : change.version() + 1;
                aclChanges.set(i, new Command.SetAcl(change.path(), change.acl(), next));
            }
        }
        return protections;
    }

    private void executeProtected(List<Command.SetAcl> protections, List<Command> commands)
            throws Failure, IOException {
        check(commands);
        String effect = "znodes whose data was to change may have their new ACLs, with all permissions for you, but ";
        List<Failure> failures = changeAcls(protections);
        if (!failures.isEmpty()) {
            throw combined(effect, failures);
        }
        try {
            execute(commands, commands.size());
        } catch (Failure failed) {
            throw combined(effect, List.of(failed.causing("the transaction has failed")));
        }
    }

    private static Failure combined(String effect, List<Failure> failures) {
        Failure first = failures.get(0);
        return new Failure(
                first.status(),
                first.error(),
                effect
                        + String.join(
                                "; ", failures.stream().map(Failure::getMessage).toList()));
    }

    private SequenceNumbers sequenceNumbers() throws Failure {
        SequenceNumbers numbers = new SequenceNumbers();
        for (Map.Entry<String, Integer> wanted : nextSequences.entrySet()) {
            String path = wanted.getKey();
            boolean isNew = created.contains(path);
            int before = isNew
                    ? 0
                    : exchange.storedStat(path).map(ZnodeStat::childCreates).orElse(0);
            int permissions =
                    isNew ? Permission.ALL : exchange.permissions(path).orElse(0);
            numbers.plan(path, before + newChildren.getOrDefault(path, 0), wanted.getValue(), permissions);
        }
        return numbers;
    }

    private List<Command> transaction(SequenceNumbers numbers) throws Failure {
        List<Command> commands = new ArrayList<>();
        for (Step step : steps) {
            commands.add(step.command() instanceof Command.Create create ? fillable(create, numbers) : step.command());
        }
        commands.addAll(numbers.raises());
        return commands;
    }

    private Command fillable(Command.Create create, SequenceNumbers numbers) throws Failure {
        int needed = (newChildren.containsKey(create.path()) ? Permission.CREATE : 0) | numbers.needs(create.path());
        Acl stored = AclFixup.fixUp(create.acl(), exchange.identities());
        if (stored.isEmpty() || (AccessCheck.granted(stored, exchange.identities()) & needed) == needed) {
            return create;
        }
        aclChanges.add(new Command.SetAcl(create.path(), create.acl(), 0));
        List<AclEntry> wider = new ArrayList<>(create.acl());
        wider.add(WHILE_FILLING);
        return new Command.Create(create.form(), create.path(), create.data(), wider, create.flags(), create.ttlMs());
    }

    /** Changes nothing, but fails if one of the commands would. */
    private void check(List<Command> commands) throws Failure, IOException {
        List<Command> failing = new ArrayList<>(commands);
        failing.add(ALWAYS_FAILS);
        execute(failing, commands.size());
    }

    /** Fails if one of the first {@code count} commands does. */
    private void execute(List<Command> commands, int count) throws Failure, IOException {
        if (count == 0) {
            return;
        }
        Reply reply = exchange.transact(commands);
        for (int at = 0; at < count; at++) {
            Optional<ErrorCode> error = reply.partError();
            if (error.isEmpty()) {
                return;
            }
            if (error.get() != ErrorCode.OK && error.get() != ErrorCode.RUNTIME_INCONSISTENCY) {
                Failure failure = Failure.of(error.get());
                throw at < steps.size() ? failure.atStep(steps.get(at).number()) : failure;
            }
        }
    }

    private List<Failure> changeAcls(List<Command.SetAcl> changes) {
        List<Reply> replies;
        try {
            replies =
                    exchange.callAll(changes.stream().<Call>map(Call.Write::new).toList());
        } catch (Failure lost) {
            return new ArrayList<>(List.of(lost.causing("not all have their ACLs")));
        }
        List<Failure> failures = new ArrayList<>();
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i).error() != ErrorCode.OK) {
                failures.add(Failure.of(replies.get(i).error())
                        .causing("the ACL of " + changes.get(i).path() + " was not set"));
            }
        }
        return failures;
    }
}
