package io.paddock.server.client;

import io.paddock.acl.Permission;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.request.pipeline.AncestorCreates;
import io.paddock.server.request.read.ServerFeatures;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.KeeperExtensions;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Query;
import io.paddock.server.request.wire.ReservedRequest;
import io.paddock.server.security.rules.ClientAccess;
import io.paddock.tree.CreateMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Knows the grant that each request needs, and replaces a request that lacks it. A new kind of request fails until it is
 * listed here.
 */
record RequestGrants(ClientAccess access) {
    private static final Command DENIED_PART = new Command.Refused(ErrorCode.NO_AUTH);
    private static final Call DENIED = new Call.Refused(ErrorCode.NO_AUTH, false);
    private static final Call MISSING = new Call.Refused(ErrorCode.NO_NODE, false);

    /** Returns the call, or its replacement. {@link WithheldWatches} handles the watches that a client restores. */
    Call applyTo(Call call) {
        return switch (call.kind()) {
            case WRITE -> write((Call.Write) call);
            case OPERATE -> audited(call, permits((Call.Operate) call));
            case RECONFIG -> audited(call, access.permits(Permission.WRITE, ZnodePath.CONFIG));
            case EXISTS -> unless(permitsStatOf(((Call.Exists) call).path()), call);
            case GET_DATA -> getData((Call.GetData) call);
            case GET_CHILDREN -> getChildren((Call.GetChildren) call);
            case GET_ACL -> getAcl((Call.GetAcl) call);
            case COUNT_DESCENDANTS -> unless(permitsSubtree(((Call.CountDescendants) call).path()), call);
            case ADD_WATCH -> unless(permitsSubtree(((Call.AddWatch) call).path()), call);
            case MULTI_READ -> {
                Call.MultiRead read = (Call.MultiRead) call;
                yield new Call.MultiRead(
                        read.parts().stream().map(this::applyTo).toList(), read.isSpoiled());
            }
            case QUERIES -> {
                Call.Queries read = (Call.Queries) call;
                yield new Call.Queries(read.queries().stream().map(this::query).toList(), read.codes());
            }
            case SYNC, GET_EPHEMERALS -> unless(access.permitsAnything(), call);
            case SET_WATCHES, REMOVE_WATCHES, WHO_AM_I, CONSTANT, PING, AUTHENTICATE, SASL, REFUSED -> call;
        };
    }

    private static Call unless(boolean isPermitted, Call call) {
        return isPermitted ? call : DENIED;
    }

    private static Call audited(Call call, boolean isPermitted) {
        return isPermitted ? call : new Call.Refused(ErrorCode.NO_AUTH, false, Optional.of(call));
    }

    /** ClickHouse gives up its connection unless the paths of Keeper are missing. */
    private Call getData(Call.GetData read) {
        if (KeeperExtensions.isForDiscovery(read.path()) && (access.grantedOn(read.path()) & Permission.READ) == 0) {
            return access.isEnforced() ? MISSING : read;
        }
        if ((read.path().equals(ServerFeatures.PATH) && !read.watch()) || access.reads(read.path())) {
            return read;
        }
        return unless(
                access.permitsDataAbove(read.path()), new Call.GetData(read.path(), read.watch(), access.isEnforced()));
    }

    private Call getChildren(Call.GetChildren read) {
        String path = read.path().isEmpty() ? ZnodePath.ROOT : read.path();
        if (access.reads(path)) {
            return read;
        }
        return unless(
                access.permitsChildrenOf(path),
                new Call.GetChildren(read.path(), read.watch(), read.withStat(), access.filterFor(path)));
    }

    private Call getAcl(Call.GetAcl read) {
        if (access.seesAclOnlyAsAncestor(read.path())) {
            return new Call.GetAcl(read.path(), access.isEnforced());
        }
        return unless(access.permits(Permission.READ | Permission.ADMIN, read.path()), read);
    }

    private boolean permitsStatOf(String path) {
        return path.equals(ServerFeatures.PATH)
                ? access.permitsAnything()
                : access.permitsStatOf(path.isEmpty() ? ZnodePath.ROOT : path);
    }

    private boolean permitsSubtree(String path) {
        return access.permits(Permission.READ, path);
    }

    private Query query(Query query) {
        String path = query.path().isEmpty() ? ZnodePath.ROOT : query.path();
        if (access.reads(path)) {
            return query;
        }
        Query denied = new Query.Denied(query.path());
        return switch (query) {
            case Query.Stat _ -> permitsStatOf(path) ? query : denied;
            case Query.Data data ->
                access.permitsDataAbove(path) ? new Query.Data(data.path(), data.watch(), access.isEnforced()) : denied;
            case Query.Children list ->
                access.permitsChildrenOf(path)
                        ? new Query.Children(
                                list.path(), list.watch(), list.filter(), list.withStats(), list.withData(), access)
                        : denied;
            case Query.Descendants _, Query.Denied _ -> permitsSubtree(path) ? query : denied;
        };
    }

    /** Reports a request that an ACL has denied. Leaves out requests with several parts. */
    void reportAclDenial(Call call) {
        switch (call) {
            case Call.Exists read -> access.deniedByAcl(Permission.READ, read.path());
            case Call.GetData read -> access.deniedByAcl(Permission.READ, read.path());
            case Call.GetChildren read -> access.deniedByAcl(Permission.READ, read.path());
            case Call.Write(Command.Create create, Command _) -> access.deniedByAcl(Permission.CREATE, create.path());
            case Call.Write(Command.Delete delete, Command _) -> access.deniedByAcl(Permission.DELETE, delete.path());
            case Call.Write(Command.SetData set, Command _) -> access.deniedByAcl(Permission.WRITE, set.path());
            case Call.Write(Command.SetAcl set, Command _) -> access.deniedByAcl(Permission.ADMIN, set.path());
            default -> {}
        }
    }

    private boolean permits(Call.Operate wanted) {
        String argument = wanted.argument();
        ReservedRequest request = wanted.request();
        if (request.isForOperators()) {
            // An argument that begins with a digit continues a query, which only its sender can do.
            boolean beginsQuery = request == ReservedRequest.PAST && !beginsWithDigit(argument);
            return access.permitsOperating() && (!beginsQuery || permitsSubtree(pathIn(argument)));
        }
        // The shell asks for the place of the secret before it can log in.
        if (request == ReservedRequest.RIGHTS || request == ReservedRequest.ACCESS) {
            return true;
        }
        return switch (request) {
            // A reading checks the grants for each of its znodes.
            case LAST_RESTORE, SERVERS, HEALTH, TOP, SUBTREE -> access.permitsAnything();
            case CHILDREN -> access.permitsChildrenOf(pathIn(argument));
            case CHANGES -> permitsSubtree(pathIn(argument));
            case KINDS -> List.of(argument.split("//", -1)).stream().allMatch(path -> permitsStatOf("/" + path));
            case DELETE_TREE -> permits(wanted.write()) && access.permitsAnything();
            default -> throw new IllegalStateException("expected to know the grant that " + request + " needs");
        };
    }

    private static boolean beginsWithDigit(String text) {
        return !text.isEmpty() && Character.isDigit(text.charAt(0));
    }

    private static String pathIn(String argument) {
        int slash = argument.indexOf('/');
        return slash < 0 ? ZnodePath.ROOT : argument.substring(slash);
    }

    /** A denied write takes no zxid. Only a multi enters the log, because its reply has the error of each part. */
    private Call write(Call.Write call) {
        Command command = call.command();
        if (command instanceof Command.CloseSession) {
            return call;
        }
        if (!(command instanceof Command.Multi multi)) {
            return meetsAncestor(command)
                    ? AncestorCreates.alone((Command.Create) command)
                    : audited(call, permits(command) && permitsLog());
        }
        List<Command> parts = new ArrayList<>(multi.parts().size());
        boolean isDenied = false;
        for (Command part : multi.parts()) {
            if (!isDenied && meetsAncestor(part)) {
                parts.add(AncestorCreates.standIn((Command.Create) part));
            } else {
                isDenied = isDenied || !permits(part);
                parts.add(isDenied ? DENIED_PART : part);
            }
        }
        if (!permitsLog()) {
            return audited(call, false);
        }
        return parts.equals(multi.parts()) ? call : new Call.Write(new Command.Multi(parts), multi);
    }

    private boolean permitsLog() {
        return !(access.isStranger() && access.isEnforced());
    }

    /** Applications create their root level by level, and expect NodeExists for the levels above it. */
    private boolean meetsAncestor(Command command) {
        return access.isEnforced() && isOfAncestor(command);
    }

    private boolean isOfAncestor(Command command) {
        return command instanceof Command.Create create
                && !isSequential(create)
                && (access.grantedOn(create.path()) & Permission.CREATE) == 0
                && access.leadsToGrant(create.path());
    }

    private static boolean isSequential(Command.Create create) {
        return CreateMode.isKnown(create.flags())
                && CreateMode.ofFlags(create.flags()).isSequential();
    }

    private boolean permits(Command command) {
        String path = OperatorPaths.pathOf(command);
        return switch (command.kind()) {
            case CREATE ->
                isOfAncestor(command)
                        || (isSequential((Command.Create) command)
                                ? permitsNumbered(path)
                                : access.permits(Permission.CREATE, path));
            case RAISE_SEQUENCE -> access.permits(Permission.CREATE, path);
            // A dry run ends with a deletion that nobody can make.
            case DELETE, DELETE_TREE, DELETE_IF_POSSIBLE, DELETE_TREE_IF_PRESENT ->
                ZnodePath.isSpecial(path) || access.permits(Permission.DELETE, path);
            case SET_DATA -> access.permits(Permission.WRITE, path);
            case SET_ACL -> access.permits(Permission.ADMIN, path);
            case CHECK -> access.permitsStatOf(((Command.Check) command).path());
            case CHECK_ABSENT -> access.permitsStatOf(((Command.CheckAbsent) command).path());
            case CHECK_STAT -> access.permitsStatOf(((Command.CheckStat) command).path());
            case REFUSED -> true;
            case MULTI,
                    CREATE_SESSION,
                    ATTACH_SESSION,
                    CLOSE_SESSION,
                    EXPIRE_SESSION,
                    SYNC,
                    REMOVE_UNUSED,
                    SET_ENSEMBLE ->
                throw new IllegalStateException("expected a change of a znode but got " + command.kind());
        };
    }

    /** The number makes a sequential znode a sibling of its path. Only a rule for siblings covers a name that ends with a star. */
    private boolean permitsNumbered(String path) {
        return (access.grantedOn(path + "*") & Permission.CREATE) != 0
                || access.permits(Permission.CREATE, parentOf(path));
    }

    /** The path may be invalid. */
    private static String parentOf(String path) {
        return path.lastIndexOf('/') < 0 ? ZnodePath.ROOT : ZnodePath.parentOf(path);
    }
}
