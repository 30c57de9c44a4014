package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.acl.AclScheme;
import io.paddock.acl.Permission;
import io.paddock.acltext.AclNotation;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import io.paddock.tree.ZnodeOwner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How to create a znode. Immutable. */
record Creation(CreateForm form, CreateMode mode, long ttlMs, List<AclEntry> acl) {

    private static final List<AclEntry> OPEN = List.of(new AclEntry(Permission.ALL, AclScheme.WORLD, AclScheme.ANYONE));

    Creation {
        acl = List.copyOf(acl);
    }

    /** The parameters of a request. */
    record Options(
            boolean isSequential,
            boolean isContainer,
            boolean isEphemeral,
            Optional<Long> ttlMs,
            Optional<String> acl) {}

    /** Checks the parameters. */
    static Creation of(Options options) throws Failure {
        List<AclEntry> acl = acl(options.acl());
        boolean isSequential = options.isSequential();
        if (options.isContainer()) {
            if (isSequential || options.isEphemeral() || options.ttlMs().isPresent()) {
                throw Failure.badRequest("a container cannot be sequential or ephemeral, or have a ttl");
            }
            return new Creation(CreateForm.CONTAINER, CreateMode.CONTAINER, 0, acl);
        }
        if (options.ttlMs().isPresent()) {
            if (options.isEphemeral() || options.ttlMs().get() > ZnodeOwner.TTL_MS_MAX) {
                throw Failure.badRequest("the ttl is too long, or the znode is ephemeral");
            }
            CreateMode mode = isSequential ? CreateMode.TTL_SEQUENTIAL : CreateMode.TTL;
            return new Creation(CreateForm.TTL, mode, options.ttlMs().get(), acl);
        }
        if (options.isEphemeral()) {
            CreateMode mode = isSequential ? CreateMode.EPHEMERAL_SEQUENTIAL : CreateMode.EPHEMERAL;
            return new Creation(CreateForm.CREATE2, mode, 0, acl);
        }
        CreateMode mode = isSequential ? CreateMode.PERSISTENT_SEQUENTIAL : CreateMode.PERSISTENT;
        return new Creation(CreateForm.CREATE2, mode, 0, acl);
    }

    /** Returns how to create the copy of a znode with this {@link ZnodeOwner}, which is no session. */
    static Creation like(long owner, List<AclEntry> acl) {
        return switch (ZnodeOwner.kindOf(owner)) {
            case PERSISTENT -> new Creation(CreateForm.CREATE2, CreateMode.PERSISTENT, 0, acl);
            case CONTAINER -> new Creation(CreateForm.CONTAINER, CreateMode.CONTAINER, 0, acl);
            case TTL -> new Creation(CreateForm.TTL, CreateMode.TTL, ZnodeOwner.ttlMs(owner), acl);
            case EPHEMERAL -> throw new IllegalArgumentException("expected no session but " + Json.hex(owner));
        };
    }

    /** Reads a list of {@code scheme:id:permissions}. */
    private static List<AclEntry> acl(Optional<String> text) throws Failure {
        if (text.isEmpty()) {
            return OPEN;
        }
        String form = Parameter.ACL.text() + " must be a list of scheme:id:permissions, such as auth::cdrwa";
        List<AclEntry> entries = new ArrayList<>();
        try {
            for (AclNotation.Entry entry : AclNotation.parse(text.get())) {
                if (!entry.letters().matches("[cdrwa]+")) {
                    throw Failure.badRequest(form);
                }
                entries.add(new AclEntry(Permission.ofLetters(entry.letters()), entry.scheme(), entry.id()));
            }
        } catch (IllegalArgumentException e) {
            throw Failure.badRequest(form);
        }
        return List.copyOf(entries);
    }

    /** Returns the command that creates the znode. */
    Command command(String path, Bytes data) {
        return new Command.Create(form, path, data, acl, mode.flags(), ttlMs);
    }

    /** Returns the command that creates a missing parent. */
    Command parent(String path) {
        return new Command.Create(CreateForm.CREATE2, path, Bytes.EMPTY, acl, CreateMode.PERSISTENT.flags(), 0);
    }
}
