package io.paddock.server.ensemble;

import io.paddock.raft.RaftMember;
import io.paddock.raft.RaftNode;
import io.paddock.server.config.EnsembleSettings;
import io.paddock.server.ensemble.reconfig.ConfigNode;
import io.paddock.server.ensemble.reconfig.EnsembleMirror;
import io.paddock.server.ensemble.reconfig.ListedMembers;
import io.paddock.server.ensemble.reconfig.MembersLeader;
import io.paddock.server.ensemble.replica.FormatAgreement;
import io.paddock.server.ensemble.replica.Leadership;
import io.paddock.server.process.ProductVersion;
import io.paddock.server.request.state.PublishedState;
import java.util.concurrent.ExecutorService;

/**
 * The leader's work for the whole ensemble in each tick: it keeps the members and the format up to date.
 *
 * <p>Owned by the timer's thread.
 */
public final class EnsembleDuties {

    private final boolean isStandalone;
    private final Replication replication;
    private final Leadership leadership;
    private final RaftNode raft;

    private final MembersLeader members;
    private final EnsembleMirror mirror;
    private final ListedMembers listed;
    private final FormatAgreement formats;

    /**
     * @param worker has one thread, for changes of members
     */
    public EnsembleDuties(
            EnsembleSettings settings,
            Membership membership,
            Replication replication,
            PublishedState published,
            ConfigNode config,
            ExecutorService worker) {
        int self = membership.id();
        this.isStandalone = settings.isStandalone();
        this.replication = replication;
        this.leadership = replication.leadership();
        this.raft = replication.raft();

        this.members =
                new MembersLeader(self, settings.syncLimitMs(), raft, membership.peers(), config, membership.listed());
        this.mirror = new EnsembleMirror(config, membership.listed(), replication.batcher(), membership.owner());
        this.listed = new ListedMembers(self, membership.listed(), config, membership.peers(), worker);
        this.formats = new FormatAgreement(
                self,
                ProductVersion.release(),
                settings.finalizesUpgrades(),
                published::machine,
                membership.peers()::status,
                replication.proposer());
    }

    /** Changes the members. */
    public MembersLeader members() {
        return members;
    }

    /** Upgrades the format of log entries. */
    public FormatAgreement formats() {
        return formats;
    }

    /** Does what is due. Does nothing on other servers. */
    public void run() {
        if (leadership.standing() != Leadership.Standing.LEADING) {
            return;
        }

        formats.run(raft.members().stream().map(RaftMember::id).toList(), replication.leadsNewEnsemble());
        if (!isStandalone) {
            mirror.run(raft, members);
            listed.run(raft, members);
        }
    }
}
