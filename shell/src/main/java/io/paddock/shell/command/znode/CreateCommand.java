package io.paddock.shell.command.znode;

import io.paddock.provision.text.Json;
import io.paddock.provision.tree.AclText;
import io.paddock.shell.command.DoubtfulPath;
import io.paddock.shell.command.Invocation;
import io.paddock.shell.command.ShellCommand;
import io.paddock.shell.command.Syntax;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.output.StatText;
import io.paddock.shell.session.Parents;
import java.util.List;
import java.util.Objects;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.EphemeralType;

/** Creates a znode. */
public final class CreateCommand implements ShellCommand {
    private static final long NO_TTL = -1;

    @Override
    public Syntax syntax() {
        return DataArgument.options(LockOut.option(Syntax.named("create", "Creates a znode."))
                        .flag("ephemeral: deleted when this session ends", "-e")
                        .flag("sequential: the server adds a number to the name", "-s")
                        .flag("container: deleted some time after its last child", "-c")
                        .value("ttl", "delete it once it is unchanged and childless for this many ms", "-t")
                        .flag("create missing parents", "-p"))
                .argument(Syntax.PATH, "the znode to create")
                .optional("data", "its data: text, @FILE, or - for standard input (default: none)")
                .optional("acl", "the ACL: scheme:id:cdrwa,...")
                .example("create /app hello", "a znode with the data hello")
                .example("create -e -s /locks/lock-", "creates /locks/lock-0000000000")
                .example("create -p /a/b/c @config.json", "with the parents, data from a file")
                .example("create /mine x auth::cdrwa", "only for this session's identities");
    }

    @Override
    public void run(Invocation call) throws KeeperException, InterruptedException {
        CreateMode mode = mode(call);
        long ttlMs = ttl(call);
        String path = mode.isSequential() ? sequentialPath(call) : DoubtfulPath.argument(call, 0);
        byte[] data = call.count() > 1 ? EmptyData.readNew(call) : null;
        List<ACL> acl = call.count() > 2 ? AclText.parse(call.argument(2)) : ZooDefs.Ids.OPEN_ACL_UNSAFE;
        LockOut.checkHashes(call, acl);
        LockOut.checkEntries(call, path, acl);
        if (call.has("-p")) {
            Parents.create(call.zooKeeper(), path, acl);
        }
        // ZooKeeper 3.4 knows only the request without a stat.
        String created = mode.isTTL()
                ? call.zooKeeper().create(path, data, acl, mode, new Stat(), ttlMs)
                : call.zooKeeper().create(path, data, acl, mode);
        if (call.output().isJson()) {
            Stat stat = Objects.requireNonNullElseGet(call.zooKeeper().exists(created, false), Stat::new);
            call.output().json(Json.object("created", Json.string(created)).and("stat", StatText.json(stat)));
        } else {
            call.output().line("Created " + created);
        }
    }

    /** Returns the command as a part of a transaction. */
    static Op op(Invocation call) {
        if (call.has("-p")) {
            throw call.usage("-p is not allowed in a transaction: create each parent on its own line");
        }
        CreateMode mode = mode(call);
        String path = mode.isSequential() ? sequentialPath(call) : DoubtfulPath.argument(call, 0);
        byte[] data = call.count() > 1 ? EmptyData.readNew(call) : null;
        List<ACL> acl = call.count() > 2 ? AclText.parse(call.argument(2)) : ZooDefs.Ids.OPEN_ACL_UNSAFE;
        LockOut.checkHashes(call, acl);
        LockOut.checkEntries(call, path, acl);
        return Op.create(path, data, acl, mode.toFlag(), ttl(call));
    }

    private static CreateMode mode(Invocation call) {
        boolean isEphemeral = call.has("-e");
        boolean isSequential = call.has("-s");
        boolean hasTtl = call.has("-t");
        if (call.has("-c")) {
            if (isEphemeral || isSequential) {
                throw call.usage(
                        "-c cannot be combined with -s or -e." + " Containers cannot be ephemeral or sequential.");
            }
            if (hasTtl) {
                throw call.usage("TTLs cannot be used with Container znodes");
            }
            return CreateMode.CONTAINER;
        }
        if (isEphemeral) {
            if (hasTtl) {
                throw call.usage("TTLs cannot be used with Ephemeral znodes");
            }
            return isSequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
        }
        if (hasTtl) {
            return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL : CreateMode.PERSISTENT_WITH_TTL;
        }
        return isSequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
    }

    private static long ttl(Invocation call) {
        if (!call.has("-t")) {
            return NO_TTL;
        }
        long ttlMs = call.number("-t", NO_TTL);
        try {
            EphemeralType.TTL.toEphemeralOwner(ttlMs);
        } catch (IllegalArgumentException e) {
            throw call.usage(e.getMessage());
        }
        return ttlMs;
    }

    /** The name of a sequential znode may consist of only its number. Then the slash at the end of the path matters. */
    private static String sequentialPath(Invocation call) {
        String typed = call.argument(0);
        String path = call.session().workingPath().resolve(typed);
        String full = typed.endsWith("/") && !path.equals("/") ? path + "/" : path;
        try {
            PathUtils.validatePath(full, true);
        } catch (IllegalArgumentException e) {
            throw ShellFailure.usage(e.getMessage());
        }
        return full;
    }
}
