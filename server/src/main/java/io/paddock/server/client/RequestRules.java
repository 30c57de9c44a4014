package io.paddock.server.client;

import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.tree.CreateMode;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Refuses requests because of this server's settings. A refused write keeps its place in the order and takes a zxid,
 * like every failed one. The log contains the refusal, so the outcome does not depend on the settings of other
 * replicas. Immutable.
 *
 * @param hasExtendedTypes whether TTL znodes are enabled ({@code extendedTypesEnabled})
 * @param isReconfigEnabled the setting of nearly that name: whether clients may change the ensemble
 * @param isEnsemble whether this server belongs to an ensemble
 * @param onlyReads whether writes are refused because there is no leader
 * @param aclSchemes the schemes that ACLs may contain
 */
public record RequestRules(
        boolean hasExtendedTypes,
        boolean isReconfigEnabled,
        boolean isEnsemble,
        boolean onlyReads,
        Set<String> aclSchemes) {

    /** An ACL that the state machine refuses, with the usual precedence of errors. */
    private static final List<AclEntry> NOT_LEGAL = List.of();

    public RequestRules {
        aclSchemes = Set.copyOf(aclSchemes);
    }

    /** Returns the rules for a server without a leader. */
    public RequestRules withReadsOnly() {
        return new RequestRules(hasExtendedTypes, isReconfigEnabled, isEnsemble, true, aclSchemes);
    }

    /** Returns the call, or its replacement. */
    Call applyTo(Call call) {
        Call replaced = replace(call);
        if (onlyReads
                && replaced instanceof Call.Operate operate
                && !operate.request().readsZnodes()) {
            return new Call.Refused(ErrorCode.NOT_READ_ONLY, false, Optional.of(replaced));
        }
        if (onlyReads && replaced.isWrite()) {
            boolean ends = call instanceof Call.Write write && write.command() instanceof Command.CloseSession;
            return new Call.Refused(ends ? ErrorCode.OK : ErrorCode.NOT_READ_ONLY, ends);
        }
        return replaced;
    }

    private Call replace(Call call) {
        return switch (call.kind()) {
            case WRITE -> {
                Command command = ((Call.Write) call).command();
                yield OperatorPaths.operationOf(command).orElseGet(() -> new Call.Write(applyTo(command)));
            }
            case RECONFIG -> applyTo((Call.Reconfig) call);
            case GET_DATA -> OperatorPaths.operationOr((Call.GetData) call);
            case SYNC,
                    EXISTS,
                    GET_CHILDREN,
                    GET_ACL,
                    COUNT_DESCENDANTS,
                    GET_EPHEMERALS,
                    WHO_AM_I,
                    MULTI_READ,
                    QUERIES,
                    CONSTANT,
                    SET_WATCHES,
                    ADD_WATCH,
                    REMOVE_WATCHES,
                    PING,
                    AUTHENTICATE,
                    SASL,
                    OPERATE,
                    REFUSED -> call;
        };
    }

    private Call applyTo(Call.Reconfig call) {
        if (!isReconfigEnabled) {
            return new Call.Write(new Command.Refused(ErrorCode.RECONFIG_DISABLED));
        }
        return isEnsemble ? call : new Call.Write(new Command.Refused(ErrorCode.UNIMPLEMENTED));
    }

    private Command applyTo(Command given) {
        Command command = OperatorPaths.guarded(given);
        if (command instanceof Command.Create create) {
            return applyTo(create);
        }
        if (command instanceof Command.SetData set) {
            return OperatorPaths.raisingOr(set);
        }
        if (command instanceof Command.SetAcl setAcl && !isKnown(setAcl.acl())) {
            return new Command.SetAcl(setAcl.path(), NOT_LEGAL, setAcl.version());
        }
        if (command instanceof Command.Multi multi) {
            return new Command.Multi(multi.parts().stream().map(this::applyTo).toList());
        }
        return command;
    }

    private Command applyTo(Command.Create create) {
        // ZooKeeper 3.9.5 decides this by the mode, whatever the opcode is.
        boolean hasTtl = CreateMode.isKnown(create.flags())
                && CreateMode.ofFlags(create.flags()).hasTtl();
        if (hasTtl && !hasExtendedTypes) {
            return new Command.Refused(ErrorCode.UNIMPLEMENTED);
        }
        return isKnown(create.acl())
                ? create
                : new Command.Create(
                        create.form(), create.path(), create.data(), NOT_LEGAL, create.flags(), create.ttlMs());
    }

    private boolean isKnown(List<AclEntry> acl) {
        for (AclEntry entry : acl) {
            if (!aclSchemes.contains(entry.scheme())) {
                return false;
            }
        }
        return true;
    }
}
