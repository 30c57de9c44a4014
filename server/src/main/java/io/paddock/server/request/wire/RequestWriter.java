package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.RequestHeader;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * Encodes requests as clients do, for clients inside this process. {@link RequestReader} decodes them. Supports the
 * requests that such clients send.
 */
public final class RequestWriter {

    private static final int FRAME_BYTES = 256;

    private RequestWriter() {}

    /**
     * Returns the first frame of a client.
     *
     * @param session the session to resume, 0 for a new one
     */
    public static ByteBuf handshake(long session, Bytes password, int timeoutMs) {
        return frame(new ConnectRequest(0, 0, timeoutMs, session, password.array(), false));
    }

    /** Returns the frame of a request. */
    public static ByteBuf request(int xid, Call call) {
        return switch (call.kind()) {
            case WRITE -> write(xid, ((Call.Write) call).command());
            case SYNC -> {
                String path = new String(((Call.Sync) call).path().array(), StandardCharsets.UTF_8);
                yield frame(header(xid, OpCode.SYNC), new SyncRequest(path));
            }
            case EXISTS -> frame(header(xid, OpCode.EXISTS), new ExistsRequest(((Call.Exists) call).path(), false));
            case GET_DATA ->
                frame(header(xid, OpCode.GET_DATA), new GetDataRequest(((Call.GetData) call).path(), false));
            case GET_CHILDREN ->
                frame(
                        header(xid, OpCode.GET_CHILDREN2),
                        new GetChildren2Request(((Call.GetChildren) call).path(), false));
            case GET_ACL -> frame(header(xid, OpCode.GET_ACL), new GetACLRequest(((Call.GetAcl) call).path()));
            case AUTHENTICATE -> {
                Call.Authenticate proof = (Call.Authenticate) call;
                yield frame(
                        header(ReplyWriter.XID_AUTH, OpCode.AUTH),
                        new AuthPacket(0, proof.scheme(), proof.credentials().array()));
            }
            case PING -> frame(header(ReplyWriter.XID_PING, OpCode.PING));
            case RECONFIG,
                    OPERATE,
                    COUNT_DESCENDANTS,
                    GET_EPHEMERALS,
                    WHO_AM_I,
                    MULTI_READ,
                    QUERIES,
                    CONSTANT,
                    SET_WATCHES,
                    ADD_WATCH,
                    REMOVE_WATCHES,
                    SASL,
                    REFUSED -> throw new IllegalArgumentException("no client in this process sends " + call.kind());
        };
    }

    private static ByteBuf write(int xid, Command command) {
        if (command instanceof Command.CloseSession) {
            return frame(header(xid, OpCode.CLOSE_SESSION));
        }
        if (!(command instanceof Command.Multi multi)) {
            return frame(header(xid, opCodeOf(command)), recordOf(command));
        }
        Record[] records = new Record[2 * multi.parts().size() + 2];
        int next = 0;
        records[next++] = header(xid, OpCode.MULTI);
        for (Command part : multi.parts()) {
            records[next++] = new MultiHeader(opCodeOf(part).number(), false, -1);
            records[next++] = recordOf(part);
        }
        records[next] = new MultiHeader(-1, true, -1);
        return frame(records);
    }

    private static OpCode opCodeOf(Command command) {
        return switch (command.kind()) {
            case CREATE ->
                switch (((Command.Create) command).form()) {
                    case CREATE -> OpCode.CREATE;
                    case CREATE2 -> OpCode.CREATE2;
                    case CONTAINER -> OpCode.CREATE_CONTAINER;
                    case TTL -> OpCode.CREATE_TTL;
                    case IF_ABSENT -> OpCode.CREATE_IF_NOT_EXISTS;
                };
            case DELETE -> OpCode.DELETE;
            case SET_DATA -> OpCode.SET_DATA;
            case SET_ACL -> OpCode.SET_ACL;
            case CHECK -> OpCode.CHECK;
            default -> throw new IllegalArgumentException("no client sends " + command.kind());
        };
    }

    private static Record recordOf(Command command) {
        return switch (command.kind()) {
            case CREATE -> create((Command.Create) command);
            case DELETE -> {
                Command.Delete delete = (Command.Delete) command;
                yield new DeleteRequest(delete.path(), delete.version());
            }
            case SET_DATA -> {
                Command.SetData set = (Command.SetData) command;
                yield new SetDataRequest(set.path(), array(set.data()), set.version());
            }
            case SET_ACL -> {
                Command.SetAcl set = (Command.SetAcl) command;
                yield new SetACLRequest(set.path(), acl(set.acl()), set.version());
            }
            case CHECK -> {
                Command.Check check = (Command.Check) command;
                yield new CheckVersionRequest(check.path(), check.version());
            }
            default -> throw new IllegalArgumentException("no client sends " + command.kind());
        };
    }

    private static Record create(Command.Create create) {
        byte[] data = array(create.data());
        List<ACL> acl = acl(create.acl());
        return create.form() == Command.CreateForm.TTL
                ? new CreateTTLRequest(create.path(), data, acl, create.flags(), create.ttlMs())
                : new CreateRequest(create.path(), data, acl, create.flags());
    }

    private static byte[] array(Bytes data) {
        return data.isNull() ? null : data.array();
    }

    static List<ACL> acl(List<AclEntry> entries) {
        return entries.stream()
                .map(entry -> new ACL(entry.permissions(), new Id(entry.scheme(), entry.id())))
                .toList();
    }

    private static RequestHeader header(int xid, OpCode code) {
        return new RequestHeader(xid, code.number());
    }

    private static ByteBuf frame(Record... records) {
        ByteBuf frame = Unpooled.buffer(FRAME_BYTES).writeInt(0);
        JuteWriter out = new JuteWriter(frame);
        try {
            for (Record record : records) {
                record.serialize(out, "record");
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return frame.setInt(0, frame.readableBytes() - Integer.BYTES);
    }
}
