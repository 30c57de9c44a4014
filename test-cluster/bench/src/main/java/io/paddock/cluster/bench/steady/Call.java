package io.paddock.cluster.bench.steady;

import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Requests;
import io.paddock.cluster.wire.WireWriter;
import java.util.List;
import java.util.Optional;

/** A request without its xid, with the time from which its latency counts. */
record Call(int opCode, Bytes body, long dueNanos) {
    static final int PERSISTENT = 0;
    static final int EPHEMERAL_SEQUENTIAL = 3;
    /** In a multi: the type of the end mark and of an error result, and the error code of a part that is sent. */
    static final int NONE = -1;

    private static final int ANY_VERSION = -1;
    private static final int ALL_PERMISSIONS = 31;

    static Call read(String path, long dueNanos) {
        return new Call(OpCode.GET_DATA, Requests.getData(0, path).body(), dueNanos);
    }

    static Call write(String path, Bytes value, long dueNanos) {
        WireWriter body = new WireWriter().text(path).buffer(Optional.of(value)).int32(ANY_VERSION);
        return new Call(OpCode.SET_DATA, body.toBytes(), dueNanos);
    }

    static Call create(String path, Bytes value, int flags, long dueNanos) {
        WireWriter body = new WireWriter().text(path).buffer(Optional.of(value));
        body.int32(1).int32(ALL_PERMISSIONS).text("world").text("anyone");
        return new Call(OpCode.CREATE, body.int32(flags).toBytes(), dueNanos);
    }

    static Call multi(List<Call> parts, long dueNanos) {
        WireWriter body = new WireWriter();
        parts.forEach(part -> body.int32(part.opCode).bool(false).int32(NONE).raw(part.body));
        return new Call(OpCode.MULTI, body.int32(NONE).bool(true).int32(NONE).toBytes(), dueNanos);
    }

    static Call sync(long dueNanos) {
        return new Call(OpCode.SYNC, Requests.sync(0, "/").body(), dueNanos);
    }

    static Call closeSession(long dueNanos) {
        return new Call(OpCode.CLOSE_SESSION, Bytes.EMPTY, dueNanos);
    }
}
