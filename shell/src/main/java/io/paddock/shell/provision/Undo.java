package io.paddock.shell.provision;

import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.tree.AclText;
import io.paddock.shell.tree.FetchedZnode;
import java.util.Optional;

/**
 * A change in a backup that can be undone.
 *
 * @param kind the operation
 * @param path the znode
 * @param before its previous state; absent if it was created
 * @param afterDigest the digest of the data that was written
 * @param afterAcl the ACL that was written
 * @param isSecret whether the data must not be printed
 */
record Undo(PlanStep.Kind kind, String path, State before, String afterDigest, String afterAcl, boolean isSecret) {
    static Undo of(SourceNode entry) {
        PlanStep.Kind kind =
                PlanStep.Kind.valueOf(RollbackFile.field(entry, "change").text());
        return new Undo(
                kind,
                RollbackFile.field(entry, "path").text(),
                kind == PlanStep.Kind.CREATE ? State.ABSENT : RollbackFile.state(RollbackFile.field(entry, "before")),
                RollbackFile.afterDigest(entry),
                RollbackFile.field(entry, "afterAcl").text(),
                RollbackFile.field(entry, "secret").text().equals("true"));
    }

    /** Returns the reverse change. Empty if the znode has its previous state already. */
    Optional<PlanStep> change(FetchedZnode nowOrNull, boolean isForced) {
        return switch (kind) {
            case CREATE -> remove(nowOrNull, isForced);
            case DELETE -> make(nowOrNull, isForced);
            case SET -> resetData(nowOrNull, isForced);
            case SET_ACL -> resetAcl(nowOrNull, isForced);
            case SET_SEQUENCE -> Optional.empty();
        };
    }

    private Optional<PlanStep> remove(FetchedZnode now, boolean isForced) {
        if (now == null) {
            return Optional.empty();
        }
        refuseUnless(isForced || Digest.of(now.content()).equals(afterDigest));
        return Optional.of(new PlanStep(PlanStep.Kind.DELETE, path, State.of(now), State.ABSENT, isSecret));
    }

    private Optional<PlanStep> make(FetchedZnode now, boolean isForced) {
        if (now == null) {
            return Optional.of(
                    new PlanStep(PlanStep.Kind.CREATE, path, State.ABSENT, before.withSequence(0), isSecret));
        }
        boolean isAsBefore = now.content().equals(before.content());
        refuseUnless(isForced || isAsBefore);
        return isAsBefore ? Optional.empty() : Optional.of(data(now));
    }

    private Optional<PlanStep> resetData(FetchedZnode now, boolean isForced) {
        refuseUnless(now != null);
        if (now.content().equals(before.content())) {
            return Optional.empty();
        }
        refuseUnless(isForced || Digest.of(now.content()).equals(afterDigest));
        return Optional.of(data(now));
    }

    private Optional<PlanStep> resetAcl(FetchedZnode now, boolean isForced) {
        refuseUnless(now != null);
        if (now.acl().equals(before.acl())) {
            return Optional.empty();
        }
        refuseUnless(isForced || AclText.text(now.acl()).equals(afterAcl));
        State after = State.wanted(now.content(), before.acl());
        return Optional.of(new PlanStep(PlanStep.Kind.SET_ACL, path, State.of(now), after, isSecret));
    }

    private PlanStep data(FetchedZnode now) {
        return new PlanStep(
                PlanStep.Kind.SET, path, State.of(now), State.wanted(before.content(), now.acl()), isSecret);
    }

    private void refuseUnless(boolean isAsExpected) {
        if (!isAsExpected) {
            throw ShellFailure.refused(
                    path + " was changed by somebody else since the apply; --force rolls back anyway");
        }
    }
}
