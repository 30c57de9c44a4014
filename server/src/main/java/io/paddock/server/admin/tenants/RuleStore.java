package io.paddock.server.admin.tenants;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Identity;
import io.paddock.command.Command;
import io.paddock.command.FormatFeature;
import io.paddock.machine.CoordinationMachine;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.state.PublishedState;
import io.paddock.server.request.state.RuleFollower;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.write.OwnWrites;
import io.paddock.server.security.rules.AccessControl;
import io.paddock.server.security.rules.RuleBook;
import io.paddock.server.security.rules.RuleRecords;
import io.paddock.server.security.rules.Tenant;
import io.paddock.store.StateStore;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;

/** Loads the stored rules in the apply thread, and writes their records in other threads. Each write waits for the log. */
public final class RuleStore implements RuleFollower {
    private static final List<AclEntry> CLOSED = List.of(new AclEntry(0, AclScheme.WORLD, AclScheme.ANYONE));
    private static final int ANY_VERSION = -1;

    private final PublishedState state;
    private final AccessControl control;
    private final OwnWrites writes;

    /** These two belong to the apply thread. */
    private final Set<String> changed = new HashSet<>();

    private RuleRecords records = new RuleRecords();

    private volatile Loaded loaded = new Loaded(RuleBook.EMPTY, 0, OptionalInt.empty(), List.of());

    /**
     * The rules, with what a change of them must find unchanged.
     *
     * @param version that of {@link ZnodePath#RULES}, which each command raises
     * @param fileVersion that of {@link RuleRecords#FILE}
     */
    record Loaded(RuleBook book, int version, OptionalInt fileVersion, List<String> parts) {}

    public RuleStore(PublishedState state, AccessControl control, OwnWrites writes) {
        this.state = state;
        this.control = control;
        this.writes = writes;
    }

    /** Loads the rules, and follows them from now on. Call it before the client ports open and Raft starts. */
    public void start() {
        replacing(state.store(), state.machine());
        state.followRules(this);
    }

    @Override
    public void changed(String path) {
        changed.add(path);
    }

    @Override
    public void applied(StateStore store, CoordinationMachine machine) {
        if (!changed.isEmpty() || isShared(machine) != control.current().isShared()) {
            changed.stream()
                    .filter(path -> ZnodePath.isChild(path, ZnodePath.RULES))
                    .forEach(path -> records.reread(ZnodePath.nameOf(path), store));
            publish(store, machine);
        }
    }

    @Override
    public void replacing(StateStore store, CoordinationMachine machine) {
        records = RuleRecords.in(store);
        publish(store, machine);
    }

    private static boolean isShared(CoordinationMachine machine) {
        return FormatFeature.TENANTS.isIn(machine.format());
    }

    private void publish(StateStore store, CoordinationMachine machine) {
        changed.clear();
        Znode file = store.znode(RuleRecords.pathOf(RuleRecords.FILE));
        loaded = new Loaded(
                records.book(),
                store.znode(ZnodePath.RULES).stat().version(),
                file.exists() ? OptionalInt.of(file.stat().version()) : OptionalInt.empty(),
                records.partNames());
        control.use(loaded.book(), isShared(machine), machine.position().zxid());
    }

    boolean has(String name) {
        return state.znode(RuleRecords.pathOf(name)).exists();
    }

    Loaded loaded() {
        return loaded;
    }

    /** Writes the steps of a command in one transaction, unless another command has followed {@code before}. */
    void commit(Loaded before, List<Command> steps, List<Identity> author) throws RefusedChangeException {
        List<Command> all =
                new ArrayList<>(List.of(new Command.SetData(ZnodePath.RULES, Bytes.EMPTY, before.version())));
        all.addAll(steps);
        write(all, author);
    }

    /** Writes steps in one transaction, and waits until this server enforces them. */
    void write(List<Command> steps, List<Identity> author) throws RefusedChangeException {
        List<Command> all = new ArrayList<>();
        if (!state.znode(ZnodePath.RULES).exists()) {
            Znode parent = state.znode(OperatorPaths.ROOT);
            if (parent.exists()
                    && !parent.acl().equals(Acl.READ_ONLY)
                    && !state.znode(ZnodePath.CLIENT_LIMITS).exists()) {
                throw RefusedChangeException.conflict(
                        "Old data is in the place of the rules: run 'deleteall /zookeeper/paddock' first");
            }
            if (!parent.exists()) {
                all.add(creation(OperatorPaths.ROOT, Bytes.EMPTY, Acl.READ_ONLY.entries()));
            }
            all.add(creation(ZnodePath.RULES, Bytes.EMPTY, CLOSED));
        }
        all.addAll(steps);
        ErrorCode error = writes.write(new Command.Multi(all), author);
        ErrorCode caughtUp = error == ErrorCode.OPERATION_TIMEOUT ? error : writes.catchUp();
        RefusedChangeException.requireDone(error == ErrorCode.OK ? caughtUp : error);
    }

    /** Returns the step that stores a tenant. */
    static Command put(Tenant tenant, RuleBook before) {
        return put(
                RuleRecords.nameOf(tenant),
                RuleRecords.encode(tenant),
                before.tenants().containsKey(tenant.name()));
    }

    /** Returns the step that stores a record. */
    static Command put(String name, byte[] data, boolean exists) {
        return put(name, data, exists ? OptionalInt.of(ANY_VERSION) : OptionalInt.empty());
    }

    /** Returns the step that replaces a version of a record, or creates one that has none. */
    static Command put(String name, byte[] data, OptionalInt version) {
        return version.isPresent()
                ? new Command.SetData(RuleRecords.pathOf(name), Bytes.of(data), version.getAsInt())
                : creation(RuleRecords.pathOf(name), Bytes.of(data), CLOSED);
    }

    /** Returns the step that deletes a record, if it exists. */
    static Command removal(String name) {
        return new Command.DeleteIfPossible(RuleRecords.pathOf(name), ANY_VERSION);
    }

    static Command creation(String path, Bytes data, List<AclEntry> acl) {
        return new Command.Create(Command.CreateForm.CREATE, path, data, acl, 0, 0);
    }
}
