package io.paddock.server.tool.recover;

import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.ClusterId;
import io.paddock.server.ensemble.admission.Phase;
import io.paddock.server.ensemble.admission.ServerReport;
import java.util.Optional;

/**
 * The data that one server still has.
 *
 * @param line where the server was found
 * @param isRunning false for the local server if its directory was read instead
 * @param tree the state that it has applied, where known
 * @param remark for people; may be empty
 */
record ServerCopy(RaftMember line, boolean isRunning, ServerReport report, Optional<Tree> tree, String remark) {

    /** The last transaction and the number of znodes, as {@code srvr} reports them. */
    record Tree(long zxid, long znodes) {}

    int id() {
        return line.id();
    }

    long clusterId() {
        return report.clusterId();
    }

    boolean hasData() {
        return report.copy() != ServerReport.Copy.NONE;
    }

    boolean isFenced() {
        return report.phase() == Phase.FENCED;
    }

    boolean isStandalone() {
        return line.raftPort() == RaftMember.NO_PORT;
    }

    /** Returns whether the server knows of no loss, so that it votes as soon as a quorum runs. */
    boolean isIntact() {
        return report.phase().isSound() || (report.phase() == Phase.ASKING && report.hasLog());
    }

    boolean isForeignTo(ServerCopy other) {
        return ClusterId.differ(clusterId(), other.clusterId());
    }

    /** Returns whether an operator has let the ensemble of {@code other} continue from this copy. */
    boolean replaces(ServerCopy other) {
        return isForeignTo(other)
                && report.branch()
                        .filter(branch -> branch.parent() == other.clusterId())
                        .isPresent();
    }

    /** Returns the end of the copy for people. */
    String end() {
        return "entry " + report.last().index() + " of term " + report.last().term();
    }
}
