package io.paddock.server.request.pipeline;

import io.paddock.acl.Identity;
import io.paddock.server.request.wire.Outbox;
import io.paddock.session.Owner;
import java.util.List;

/** The entry point for the requests of all connections. Thread-safe. */
public final class RequestPath {

    private final SharedParts parts;

    /** Creates the path. */
    public RequestPath(SharedParts parts) {
        this.parts = parts;
    }

    /**
     * Creates the pipeline of a new connection.
     *
     * @param owner the number of the connection
     * @param identities the initial identities: the address
     */
    public RequestPipeline open(ClientLink link, Outbox outbox, Owner owner, List<Identity> identities) {
        return new RequestPipeline(parts, link, outbox, owner, identities);
    }

    /** Returns the number of writes that are not applied yet. */
    public int outstandingWrites() {
        return parts.batcher().outstanding();
    }

    /** Returns how long a client must wait after writing, so that the stores keep up. */
    public double delayMsPerByte() {
        return Math.max(
                parts.state().store().delayMsPerByte(), parts.ensembleDelay().msPerByte());
    }

    /** Returns the last published zxid, or the previous one. */
    public long zxid() {
        return parts.state().zxid();
    }

    /** Returns the cluster ID, or 0 if the ensemble has none yet. */
    public long clusterId() {
        return parts.state().machine().metadata().clusterId();
    }

    /** Returns the limit that rejects new data while disks are nearly full. */
    public GrowthLimit growth() {
        return parts.growth();
    }
}
