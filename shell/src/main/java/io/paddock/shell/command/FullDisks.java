package io.paddock.shell.command;

import io.paddock.shell.outcome.KeeperFailures;
import io.paddock.shell.outcome.ShellFailure;
import io.paddock.shell.session.OtherSession;
import io.paddock.shell.session.ShellSession;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Recognises a write that has failed for lack of disk space. The protocol has no error for that, so Paddock sends that of a
 * quota, or SystemError for an ephemeral or a container. Its health has the reason.
 */
public final class FullDisks {
    private static final Set<String> KINDS = Set.of(Code.QUOTAEXCEEDED.name(), Code.SYSTEMERROR.name());

    private FullDisks() {}

    /** Returns the failure as that of a quota, followed by the reason, if full disks explain it. */
    public static ShellFailure explain(ShellFailure failure, ShellSession session) {
        return behind(failure, session)
                .map(problem -> KeeperFailures.asQuota(
                        failure.withMessage(failure.getMessage() + ". " + problem.text() + " " + problem.remedy())))
                .orElse(failure);
    }

    /** Returns the problem of the ensemble that explains the failure, if any. */
    public static Optional<HealthReport.Problem> behind(ShellFailure failure, ShellSession session) {
        if (!KINDS.contains(failure.originalKind())) {
            return Optional.empty();
        }
        try (OtherSession server = session.openWithoutRoot()) {
            return HealthReport.read(server).stream()
                    .flatMap(report -> report.problems().stream())
                    .filter(problem -> problem.kind().equals("no-space"))
                    .findFirst();
        } catch (KeeperException | ShellFailure | InterruptedException unexplained) {
            // The command has failed anyway, and its own error matters more. Ctrl-C ends only this question.
            return Optional.empty();
        }
    }
}
