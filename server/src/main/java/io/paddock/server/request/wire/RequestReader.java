package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.request.wire.MalformedRequestException.Fault;
import io.paddock.tree.Bytes;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.apache.jute.Record;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.CheckWatchesRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.ExistsRequest;
import org.apache.zookeeper.proto.GetACLRequest;
import org.apache.zookeeper.proto.GetAllChildrenNumberRequest;
import org.apache.zookeeper.proto.GetChildren2Request;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.GetEphemeralsRequest;
import org.apache.zookeeper.proto.GetSASLRequest;
import org.apache.zookeeper.proto.MultiHeader;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches;
import org.apache.zookeeper.proto.SetWatches2;
import org.apache.zookeeper.proto.SyncRequest;

/**
 * Decodes the body of a request into a {@link Call}.
 *
 * <p>Like ZooKeeper 3.9.5, it refuses a malformed body with MarshallingError, and an opcode that clients may not send
 * with Unimplemented, after which the connection ends.
 */
public final class RequestReader {

    /** The maximum number of parts in a multi. */
    public static final int MULTI_PARTS_MAX = 100_000;

    /** The flags of a container. The next two, 5 and 6, are those of TTL znodes. */
    private static final int FLAGS_CONTAINER = 4;

    private static final int FLAGS_MAX = 6;

    /** Represents a null path. No znode can have this path. */
    private static final String NO_PATH = "\0";

    private RequestReader() {}

    /** Decodes the body of a request. Reads all of {@code body}, or a part of it if it is malformed. */
    public static Call read(OpCode code, ByteBuf body) {
        try {
            return read(code, new JuteReader(body));
        } catch (IOException malformed) {
            return refusal(code, malformed);
        }
    }

    /** Returns the call that replaces a malformed request. */
    static Call refusal(OpCode code, IOException malformed) {
        Fault fault = malformed instanceof MalformedRequestException known ? known.fault() : Fault.NO_RECORD;
        return takesZxid(code, fault)
                ? new Call.Write(new Command.Refused(ErrorCode.MARSHALLING_ERROR))
                : new Call.Refused(ErrorCode.MARSHALLING_ERROR, false);
    }

    /**
     * Returns whether a malformed body is refused as a failed write, which takes a zxid (ZooKeeper 3.9.5). This applies
     * to most multis, and to other writes if the record could be read.
     */
    private static boolean takesZxid(OpCode code, Fault fault) {
        return switch (code) {
            case MULTI -> fault != Fault.MISSING_ACL;
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL ->
                fault == Fault.MISSING_TEXT;
            default -> false;
        };
    }

    static Call read(OpCode code, JuteReader in) throws IOException {
        return switch (code) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL ->
                new Call.Write(single(code, in));
            case MULTI -> new Call.Write(new Command.Multi(parts(in, RequestReader::multiPart)));
            case CLOSE_SESSION -> new Call.Write(new Command.CloseSession());
            case SYNC -> new Call.Sync(utf8(fill(new SyncRequest(), in).getPath()));
            case RECONFIG -> reconfig(in);
            case EXISTS -> {
                ExistsRequest request = fill(new ExistsRequest(), in);
                yield new Call.Exists(text(request.getPath()), request.getWatch());
            }
            case GET_DATA, GET_CHILDREN, GET_CHILDREN2 -> lookup(code, in);
            case GET_ACL -> new Call.GetAcl(text(fill(new GetACLRequest(), in).getPath()));
            case GET_ALL_CHILDREN_NUMBER ->
                new Call.CountDescendants(
                        text(fill(new GetAllChildrenNumberRequest(), in).getPath()));
            case GET_EPHEMERALS -> {
                String prefix = fill(new GetEphemeralsRequest(), in).getPrefixPath();
                yield new Call.GetEphemerals(prefix == null ? "" : prefix);
            }
            case WHO_AM_I -> new Call.WhoAmI();
            case MULTI_READ -> multiRead(in);
            case SET_WATCHES, SET_WATCHES2 -> setWatches(code, in);
            case ADD_WATCH -> addWatch(in);
            case CHECK_WATCHES -> {
                CheckWatchesRequest request = fill(new CheckWatchesRequest(), in);
                yield removeWatches(request.getPath(), request.getType(), true);
            }
            case REMOVE_WATCHES -> {
                RemoveWatchesRequest request = fill(new RemoveWatchesRequest(), in);
                yield removeWatches(request.getPath(), request.getType(), false);
            }
            case PING -> new Call.Ping();
            case AUTH -> {
                AuthPacket packet = fill(new AuthPacket(), in);
                yield new Call.Authenticate(orEmpty(packet.getScheme()), bytes(packet.getAuth()));
            }
            case SASL -> new Call.Sasl(bytes(fill(new GetSASLRequest(), in).getToken()));
            case CHECK,
                    CREATE_SESSION,
                    UNKNOWN,
                    FILTERED_LIST,
                    CHECK_NOT_EXISTS,
                    CREATE_IF_NOT_EXISTS,
                    REMOVE_RECURSIVE,
                    CHECK_STAT,
                    TRY_REMOVE,
                    LIST_WITH_STAT_AND_DATA,
                    LIST_RECURSIVE -> new Call.Refused(ErrorCode.UNIMPLEMENTED, true);
        };
    }

    /**
     * A null path is a bad argument for setData and setACL. In other records, including a multi, it is a malformed
     * request (ZooKeeper 3.9.5).
     */
    private static Command single(OpCode code, JuteReader in) throws IOException {
        return switch (code) {
            case CREATE_TTL -> {
                CreateTTLRequest request = fill(new CreateTTLRequest(), in);
                boolean hasTtl = request.getTtl() > 0 && request.getTtl() <= ZnodeOwner.TTL_MS_MAX;
                boolean isLegal = hasTtl && request.getFlags() > FLAGS_CONTAINER && request.getFlags() <= FLAGS_MAX;
                yield createTtl(request, isLegal ? text(request.getPath()) : orNoPath(request.getPath()));
            }
            case SET_DATA -> {
                SetDataRequest request = fill(new SetDataRequest(), in);
                yield new Command.SetData(orNoPath(request.getPath()), bytes(request.getData()), request.getVersion());
            }
            case SET_ACL -> {
                SetACLRequest request = fill(new SetACLRequest(), in);
                yield new Command.SetAcl(orNoPath(request.getPath()), acl(request.getAcl()), request.getVersion());
            }
            default -> command(code, in);
        };
    }

    private static Command command(OpCode code, JuteReader in) throws IOException {
        return switch (code) {
            case CREATE_TTL -> {
                CreateTTLRequest request = fill(new CreateTTLRequest(), in);
                yield createTtl(request, text(request.getPath()));
            }
            case DELETE -> {
                DeleteRequest request = fill(new DeleteRequest(), in);
                yield new Command.Delete(text(request.getPath()), request.getVersion());
            }
            case SET_DATA -> {
                SetDataRequest request = fill(new SetDataRequest(), in);
                yield new Command.SetData(text(request.getPath()), bytes(request.getData()), request.getVersion());
            }
            case CHECK -> {
                CheckVersionRequest request = fill(new CheckVersionRequest(), in);
                yield new Command.Check(text(request.getPath()), request.getVersion());
            }
            default -> create(code, fill(new CreateRequest(), in));
        };
    }

    private static Command createTtl(CreateTTLRequest request, String path) {
        return new Command.Create(
                Command.CreateForm.TTL,
                path,
                bytes(request.getData()),
                acl(request.getAcl()),
                request.getFlags(),
                request.getTtl());
    }

    static Command.Create create(OpCode code, CreateRequest request) throws MalformedRequestException {
        boolean hasLegalFlags = request.getFlags() >= 0 && request.getFlags() <= FLAGS_CONTAINER;
        return new Command.Create(
                createForm(code),
                hasLegalFlags ? text(request.getPath()) : orNoPath(request.getPath()),
                bytes(request.getData()),
                acl(request.getAcl()),
                request.getFlags(),
                0);
    }

    private static Command.CreateForm createForm(OpCode code) {
        return switch (code) {
            case CREATE -> Command.CreateForm.CREATE;
            case CREATE_CONTAINER -> Command.CreateForm.CONTAINER;
            case CREATE_IF_NOT_EXISTS -> Command.CreateForm.IF_ABSENT;
            default -> Command.CreateForm.CREATE2;
        };
    }

    /** Decodes the body of one part. */
    interface PartReader<T> {
        T read(OpCode code, JuteReader in) throws IOException;
    }

    /** Decodes parts, each after its header, up to the end mark. */
    static <T> List<T> parts(JuteReader in, PartReader<T> reader) throws IOException {
        List<T> parts = new ArrayList<>();
        for (MultiHeader header = fill(new MultiHeader(), in);
                !header.getDone();
                header = fill(new MultiHeader(), in)) {
            parts.add(reader.read(OpCode.of(header.getType()), in));
            if (parts.size() > MULTI_PARTS_MAX) {
                throw MalformedRequestException.tooManyParts();
            }
        }
        return parts;
    }

    static Command multiPart(OpCode code, JuteReader in) throws IOException {
        return switch (code) {
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, CHECK -> part(code, in);
            default -> throw new MalformedRequestException("invalid operation type " + code + " in a multi");
        };
    }

    /**
     * A part of a multi. Creates follow special rules in ZooKeeper 3.9.5: the flags determine what is created,
     * regardless of the type. Invalid flags or a missing TTL make the whole record malformed.
     */
    private static Command part(OpCode code, JuteReader in) throws IOException {
        if (code == OpCode.CREATE || code == OpCode.CREATE2 || code == OpCode.CREATE_CONTAINER) {
            CreateRequest request = fill(new CreateRequest(), in);
            checkPart(request);
            return shaped(create(code, request));
        }
        Command command = command(code, in);
        return command instanceof Command.Create create ? shaped(create) : command;
    }

    private static void checkPart(CreateRequest request) throws MalformedRequestException {
        int flags = request.getFlags();
        if (flags < 0 || flags > FLAGS_MAX) {
            throw new MalformedRequestException("invalid create flags " + flags + " in a multi");
        }
        if (request.getAcl() == null) {
            throw MalformedRequestException.missingAcl();
        }
        if (flags > FLAGS_CONTAINER) {
            throw new MalformedRequestException("invalid create flags " + flags + " without a time to live in a multi");
        }
    }

    private static Command shaped(Command.Create create) {
        boolean isTtl = create.form() == Command.CreateForm.TTL;
        if (create.flags() == FLAGS_CONTAINER) {
            return withForm(create, Command.CreateForm.CONTAINER);
        }
        boolean hasTtlFlags = create.flags() > FLAGS_CONTAINER && create.flags() <= FLAGS_MAX;
        return isTtl && !hasTtlFlags ? withForm(create, Command.CreateForm.CREATE) : create;
    }

    private static Command withForm(Command.Create create, Command.CreateForm form) {
        return new Command.Create(form, create.path(), create.data(), create.acl(), create.flags(), 0);
    }

    /**
     * ZooKeeper 3.9.5 decodes the same record as for a multi. With writes in it, the record is valid, and fails at the
     * first part. A null path fails at that part.
     */
    private static Call multiRead(JuteReader in) throws IOException {
        List<Call> parts = new ArrayList<>();
        int writes = 0;
        boolean isSpoiled = false;
        for (MultiHeader header = fill(new MultiHeader(), in);
                !header.getDone();
                header = fill(new MultiHeader(), in)) {
            OpCode code = OpCode.of(header.getType());
            switch (code) {
                case GET_DATA, GET_CHILDREN -> {
                    GetDataRequest request = fill(new GetDataRequest(), in);
                    isSpoiled |= request.getPath() == null;
                    if (!isSpoiled) {
                        parts.add(
                                code == OpCode.GET_DATA
                                        ? new Call.GetData(request.getPath(), false)
                                        : new Call.GetChildren(request.getPath(), false, false));
                    }
                }
                case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, CHECK -> {
                    skipPart(code, in);
                    writes++;
                }
                default ->
                    throw new MalformedRequestException(
                            "invalid operation type " + header.getType() + " in a multiRead");
            }
            boolean isMixed = writes > 0 && (isSpoiled || !parts.isEmpty());
            if (parts.size() > MULTI_PARTS_MAX) {
                throw MalformedRequestException.tooManyParts();
            }
            if (isMixed) {
                throw new MalformedRequestException(parts.size() + " reads and " + writes + " writes in a multiRead");
            }
        }
        return new Call.MultiRead(parts, isSpoiled || writes > 0);
    }

    private static void skipPart(OpCode code, JuteReader in) throws IOException {
        try {
            part(code, in);
        } catch (MalformedRequestException malformed) {
            if (malformed.fault() != Fault.MISSING_TEXT) {
                throw malformed;
            }
        }
    }

    private static Call lookup(OpCode code, JuteReader in) throws IOException {
        if (code == OpCode.GET_DATA) {
            GetDataRequest request = fill(new GetDataRequest(), in);
            return new Call.GetData(text(request.getPath()), request.getWatch());
        }
        // The records of opcodes 8 and 12 have the same format.
        GetChildren2Request request = fill(new GetChildren2Request(), in);
        return new Call.GetChildren(text(request.getPath()), request.getWatch(), code == OpCode.GET_CHILDREN2);
    }

    private static Call setWatches(OpCode code, JuteReader in) throws IOException {
        PathLists lists = new PathLists();
        if (code == OpCode.SET_WATCHES) {
            SetWatches request = fill(new SetWatches(), in);
            return new Call.SetWatches(
                    request.getRelativeZxid(),
                    lists.next(request.getDataWatches()),
                    lists.next(request.getExistWatches()),
                    lists.next(request.getChildWatches()),
                    List.of(),
                    List.of(),
                    lists.isSpoiled());
        }
        SetWatches2 request = fill(new SetWatches2(), in);
        return new Call.SetWatches(
                request.getRelativeZxid(),
                lists.next(request.getDataWatches()),
                lists.next(request.getExistWatches()),
                lists.next(request.getChildWatches()),
                lists.nextLegalNulls(request.getPersistentWatches()),
                lists.nextLegalNulls(request.getPersistentRecursiveWatches()),
                lists.isSpoiled());
    }

    private static Call addWatch(JuteReader in) throws IOException {
        AddWatchRequest request = fill(new AddWatchRequest(), in);
        if (request.getMode() != 0 && request.getMode() != 1) {
            throw new MalformedRequestException("invalid watch mode " + request.getMode());
        }
        return new Call.AddWatch(orNoPath(request.getPath()), request.getMode() == 1);
    }

    private static Call removeWatches(String path, int type, boolean onlyChecks) throws IOException {
        if (type < 1 || type > 5) {
            throw new MalformedRequestException("invalid watch type " + type);
        }
        return new Call.RemoveWatches(orNoPath(path), type, onlyChecks);
    }

    /** Replaces a null path where it is not malformed: for example, a watch on it never triggers (ZooKeeper 3.9.5). */
    private static String orNoPath(String path) {
        return path == null ? NO_PATH : path;
    }

    private static Call reconfig(JuteReader in) throws IOException {
        ReconfigRequest request = fill(new ReconfigRequest(), in);
        return new Call.Reconfig(
                request.getNewMembers() != null,
                orEmpty(request.getJoiningServers()),
                orEmpty(request.getLeavingServers()),
                orEmpty(request.getNewMembers()),
                request.getCurConfigId());
    }

    private static String orEmpty(String text) {
        return text == null ? "" : text;
    }

    private static List<AclEntry> acl(List<ACL> acl) {
        if (acl == null) {
            return new ArrayList<>();
        }
        List<AclEntry> entries = new ArrayList<>(acl.size());
        for (ACL entry : acl) {
            entries.add(new AclEntry(
                    entry.getPerms(),
                    orEmpty(entry.getId().getScheme()),
                    orEmpty(entry.getId().getId())));
        }
        return entries;
    }

    private static Bytes utf8(String text) {
        return text == null ? Bytes.NULL : Bytes.of(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Bytes bytes(byte[] array) {
        return array == null ? Bytes.NULL : Bytes.of(array);
    }

    static String text(String text) throws MalformedRequestException {
        if (text == null) {
            throw MalformedRequestException.missingText();
        }
        return text;
    }

    static <R extends Record> R fill(R record, JuteReader in) throws IOException {
        record.deserialize(in, "request");
        return record;
    }

    /**
     * The lists of a setWatches in their order. ZooKeeper 3.9.5 processes one path after the other and stops with an
     * error at a null path. The watches before it have been restored.
     */
    private static final class PathLists {
        private boolean isSpoiled;

        List<String> next(List<String> paths) {
            if (isSpoiled || paths == null) {
                isSpoiled = true;
                return List.of();
            }
            int end = paths.indexOf(null);
            isSpoiled = end >= 0;
            return isSpoiled ? paths.subList(0, end) : paths;
        }

        List<String> nextLegalNulls(List<String> paths) {
            if (isSpoiled || paths == null) {
                isSpoiled = true;
                return List.of();
            }
            return paths.stream().map(RequestReader::orNoPath).toList();
        }

        boolean isSpoiled() {
            return isSpoiled;
        }
    }
}
