package io.paddock.raft.election;

import io.paddock.raft.ratis.RatisTypes;
import io.paddock.ratis.protocol.ClientId;
import io.paddock.ratis.protocol.LeaderElectionManagementRequest;
import io.paddock.ratis.protocol.RaftClientReply;
import io.paddock.ratis.protocol.RaftGroupId;
import io.paddock.ratis.protocol.RaftPeerId;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.util.LifeCycle;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Prevents a server from becoming a candidate, and permits it again. */
public final class ElectionPause {

    private static final Logger LOG = LoggerFactory.getLogger(ElectionPause.class);

    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client;
    private final long callId;

    /** @param callId a number that the client has not used */
    public ElectionPause(RaftServer.Division division, ClientId client, long callId) {
        this.server = division.getRaftServer();
        this.division = division;
        this.client = client;
        this.callId = callId;
    }

    /**
     * Returns when the change is effective, or when an election came first and Raft ended by itself, in which case the
     * caller restarts it.
     *
     * @throws IOException if Raft is running and refuses the change
     */
    public void run(boolean isPause) throws IOException {
        if (!isPause && division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
            // Ratis refuses both changes until a leader has added this server, so elections are not paused.
            return;
        }
        RaftPeerId self = division.getId();
        RaftGroupId group = division.getGroup().getGroupId();
        LeaderElectionManagementRequest request = isPause
                ? LeaderElectionManagementRequest.newPause(client, self, group, callId)
                : LeaderElectionManagementRequest.newResume(client, self, group, callId);
        RaftClientReply reply;
        try {
            reply = server.leaderElectionManagementAsync(request).join();
        } catch (CompletionException e) {
            if (division.getInfo().getLifeCycleState().isClosingOrClosed()) {
                LOG.info("an election stopped Raft before elections were paused or resumed; restarting Raft");
                return;
            }
            throw new IOException("could not pause or resume elections", RatisTypes.unwrapped(e));
        }
        if (!reply.isSuccess()) {
            throw new IOException("could not pause or resume elections", reply.getException());
        }
    }
}
