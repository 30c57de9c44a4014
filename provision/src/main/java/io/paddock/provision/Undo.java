package io.paddock.provision;

import io.paddock.provision.tree.AclText;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.HiddenAcl;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.jspecify.annotations.Nullable;

/**
 * A change in a backup that can be undone.
 *
 * @param kind the operation
 * @param path the znode
 * @param before its previous state; absent if it was created
 * @param afterDigest the digest of the data that was written
 * @param afterAcl the ACL that was written
 * @param isSecret whether the data must not be printed
 * @param step the number of the step that makes the change; 0 in files without a {@link Journal}
 * @param mzxid that of the previous state; -1 if it is unknown
 * @param afterAversion the version of the ACL after the whole apply; the highest one if it is unknown
 */
record Undo(
        PlanStep.Kind kind,
        String path,
        State before,
        String afterDigest,
        String afterAcl,
        boolean isSecret,
        int step,
        long mzxid,
        int afterAversion) {
    static Undo of(SourceNode entry) {
        PlanStep.Kind kind =
                PlanStep.Kind.valueOf(RollbackFile.field(entry, "change").text());
        return new Undo(
                kind,
                RollbackFile.field(entry, "path").text(),
                kind == PlanStep.Kind.CREATE ? State.ABSENT : RollbackFile.state(RollbackFile.field(entry, "before")),
                RollbackFile.afterDigest(entry),
                RollbackFile.field(entry, "afterAcl").text(),
                RollbackFile.field(entry, "secret").text().equals("true"),
                entry.textOf("step").isEmpty() ? 0 : Integer.parseInt(entry.textOf("step")),
                entry.textOf("mzxid").isEmpty() ? -1 : Long.decode(entry.textOf("mzxid")),
                entry.textOf("afterAversion").isEmpty()
                        ? Integer.MAX_VALUE
                        : Integer.parseInt(entry.textOf("afterAversion")));
    }

    /** Returns whether the znode is as it was before the change. */
    boolean isUndone(@Nullable FetchedZnode now) {
        return switch (kind) {
            case CREATE -> now == null;
            case DELETE, SET -> now != null && now.content().equals(before.content());
            case SET_ACL -> now != null && now.acl().equals(before.acl());
            case SET_SEQUENCE -> true;
        };
    }

    /**
     * Returns whether the znode is as the change has left it.
     *
     * @param isInterrupted whether the ACL may still have the entry that {@link AclSchedule} adds for the apply
     */
    boolean isAsWritten(@Nullable FetchedZnode now, boolean isInterrupted) {
        if (now == null) {
            return kind == PlanStep.Kind.DELETE;
        }
        return switch (kind) {
            case CREATE, SET -> Digest.of(now.content()).equals(afterDigest);
            case SET_ACL ->
                AclText.isTextOf(afterAcl, now.acl())
                        || (isInterrupted
                                && now.acl().containsAll(AclText.parse(afterAcl))
                                && (now.acl().get(now.acl().size() - 1).getPerms() & ZooDefs.Perms.ADMIN) != 0);
            case DELETE, SET_SEQUENCE -> false;
        };
    }

    /** Returns whether another client has changed the ACL of a znode that the apply has created. */
    boolean hasOtherAcl(@Nullable FetchedZnode now) {
        if (kind != PlanStep.Kind.CREATE
                || step == 0
                || now == null
                || now.stat().getAversion() == 0) {
            return false;
        }
        List<ACL> written = AclText.parse(afterAcl);
        return !now.acl().equals(written) && !now.acl().equals(HiddenAcl.hide(written));
    }

    /** Returns whether undoing a change of an ACL gives an identity a permission that it lacks now. */
    boolean opens(FetchedZnode now) {
        return kind == PlanStep.Kind.SET_ACL
                && !before.acl().stream()
                        .allMatch(entry -> Permissions.grants(now.acl(), entry.getPerms(), List.of(entry.getId())));
    }

    /** Returns whether the znode proves that the change was never made. */
    boolean isUntouched(@Nullable FetchedZnode now) {
        return now != null && kind != PlanStep.Kind.SET_ACL && now.stat().getMzxid() == mzxid;
    }

    /** Returns the step that gives a znode its previous state, whatever it has now. */
    Optional<PlanStep> reverse(@Nullable FetchedZnode now) {
        if (now == null) {
            return kind == PlanStep.Kind.CREATE
                    ? Optional.empty()
                    : Optional.of(
                            new PlanStep(PlanStep.Kind.CREATE, path, State.ABSENT, before.withSequence(0), isSecret));
        }
        return switch (kind) {
            case CREATE -> Optional.of(new PlanStep(PlanStep.Kind.DELETE, path, State.of(now), State.ABSENT, isSecret));
            case DELETE, SET -> Optional.of(data(now));
            case SET_ACL ->
                Optional.of(new PlanStep(
                        PlanStep.Kind.SET_ACL,
                        path,
                        State.of(now),
                        State.wanted(now.content(), before.acl()),
                        isSecret));
            case SET_SEQUENCE -> Optional.empty();
        };
    }

    private PlanStep data(FetchedZnode now) {
        return new PlanStep(
                PlanStep.Kind.SET, path, State.of(now), State.wanted(before.content(), now.acl()), isSecret);
    }
}
