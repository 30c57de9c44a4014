package io.paddock.cluster.script;

import io.paddock.cluster.wire.MalformedRecordException;
import io.paddock.cluster.wire.OpCode;
import java.util.Arrays;
import java.util.List;

/** The request types that a script may contain, each with its name, its arguments and the parts of its reply. */
public enum OperationKind {
    /** Creates a znode. */
    CREATE("create", OpCode.CREATE, List.of(ReplyPart.PATH), path(), data(), acl(), number("flags")),
    /** Creates a znode and returns its stat too. */
    CREATE2(
            "create2",
            OpCode.CREATE_2,
            List.of(ReplyPart.PATH, ReplyPart.STAT),
            path(),
            data(),
            acl(),
            number("flags")),
    /** Creates a container. */
    CREATE_CONTAINER(
            "createContainer",
            OpCode.CREATE_CONTAINER,
            List.of(ReplyPart.PATH, ReplyPart.STAT),
            path(),
            data(),
            acl(),
            number("flags")),
    /** Creates a znode with a time to live. */
    CREATE_TTL(
            "createTTL",
            OpCode.CREATE_TTL,
            List.of(ReplyPart.PATH, ReplyPart.STAT),
            path(),
            data(),
            acl(),
            number("flags"),
            new Field("ttl", FieldType.LONG)),
    /** Deletes a znode. */
    DELETE("delete", OpCode.DELETE, List.of(), path(), number("version")),
    /** Reads a stat. */
    EXISTS("exists", OpCode.EXISTS, List.of(ReplyPart.STAT), path(), watch()),
    /** Reads data. */
    GET_DATA("getData", OpCode.GET_DATA, List.of(ReplyPart.DATA, ReplyPart.STAT), path(), watch()),
    /** Replaces data. */
    SET_DATA("setData", OpCode.SET_DATA, List.of(ReplyPart.STAT), path(), data(), number("version")),
    /** Reads an ACL. */
    GET_ACL("getACL", OpCode.GET_ACL, List.of(ReplyPart.ACL, ReplyPart.STAT), path()),
    /** Replaces an ACL. */
    SET_ACL("setACL", OpCode.SET_ACL, List.of(ReplyPart.STAT), path(), acl(), number("version")),
    /** Lists the children. */
    GET_CHILDREN("getChildren", OpCode.GET_CHILDREN, List.of(ReplyPart.NAMES), path(), watch()),
    /** Lists the children and reads the stat. */
    GET_CHILDREN2("getChildren2", OpCode.GET_CHILDREN_2, List.of(ReplyPart.NAMES, ReplyPart.STAT), path(), watch()),
    /** Waits until the server has caught up with the leader. */
    SYNC("sync", OpCode.SYNC, List.of(ReplyPart.PATH), path()),
    /** Keeps the session alive. */
    PING("ping", OpCode.PING, List.of()),
    /** Checks a version. */
    CHECK("check", OpCode.CHECK, List.of(), path(), number("version")),
    /** Several writes as one transaction; a script puts them in braces. */
    MULTI("multi", OpCode.MULTI, List.of(ReplyPart.RESULTS)),
    /** Several reads; a script puts them in braces. */
    MULTI_READ("multiRead", OpCode.MULTI_READ, List.of(ReplyPart.RESULTS)),
    /** Changes the members of the ensemble. */
    RECONFIG(
            "reconfig",
            OpCode.RECONFIG,
            List.of(ReplyPart.DATA, ReplyPart.STAT),
            new Field("joining", FieldType.DATA),
            new Field("leaving", FieldType.DATA),
            new Field("members", FieldType.DATA),
            new Field("config", FieldType.LONG)),
    /** Checks whether a watch is set. */
    CHECK_WATCHES("checkWatches", OpCode.CHECK_WATCHES, List.of(), path(), number("type")),
    /** Removes watches. */
    REMOVE_WATCHES("removeWatches", OpCode.REMOVE_WATCHES, List.of(), path(), number("type")),
    /** Deletes an empty container. */
    DELETE_CONTAINER("deleteContainer", OpCode.DELETE_CONTAINER, List.of(), path()),
    /** Adds an identity to the connection. */
    AUTH(
            "auth",
            OpCode.AUTH,
            List.of(),
            number("type"),
            new Field("scheme", FieldType.DATA),
            new Field("auth", FieldType.DATA)),
    /** Restores watches. */
    SET_WATCHES("setWatches", OpCode.SET_WATCHES, List.of(), zxid(), paths("data"), paths("exist"), paths("child")),
    /** Restores watches, including persistent ones. */
    SET_WATCHES2(
            "setWatches2",
            OpCode.SET_WATCHES_2,
            List.of(),
            zxid(),
            paths("data"),
            paths("exist"),
            paths("child"),
            paths("persistent"),
            paths("recursive")),
    /** One step of a SASL authentication. */
    SASL("sasl", OpCode.SASL, List.of(ReplyPart.DATA), new Field("token", FieldType.DATA)),
    /** Lists the ephemerals of the session. */
    GET_EPHEMERALS("getEphemerals", OpCode.GET_EPHEMERALS, List.of(ReplyPart.NAMES), path()),
    /** Counts the descendants of a znode. */
    GET_ALL_CHILDREN_NUMBER("getAllChildrenNumber", OpCode.GET_ALL_CHILDREN_NUMBER, List.of(ReplyPart.NUMBER), path()),
    /** Sets a persistent watch. */
    ADD_WATCH("addWatch", OpCode.ADD_WATCH, List.of(ReplyPart.NUMBER), path(), number("mode")),
    /** Lists the identities of the connection. */
    WHO_AM_I("whoAmI", OpCode.WHO_AM_I, List.of(ReplyPart.IDENTITIES)),
    /** Closes the session. */
    CLOSE_SESSION("closeSession", OpCode.CLOSE_SESSION, List.of()),
    /** Another request, in braces, without the last bytes of its body or with zero bytes appended. */
    CUT("cut", 0, List.of(), number("bytes")),
    /** Any request type with any body, to send what no client sends. */
    RAW("raw", 0, List.of(ReplyPart.BYTES), number("type"), new Field("body", FieldType.RAW));

    private final String word;
    private final int opCode;

    // List.of makes both lists immutable, but their type does not show that.
    @SuppressWarnings("ImmutableEnumChecker")
    private final List<ReplyPart> replyParts;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<Field> fields;

    OperationKind(String word, int opCode, List<ReplyPart> replyParts, Field... fields) {
        this.word = word;
        this.opCode = opCode;
        this.replyParts = replyParts;
        this.fields = List.of(fields);
    }

    /** Returns the kind with this name in scripts. */
    static OperationKind of(String word) {
        return Arrays.stream(values())
                .filter(kind -> kind.word.equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no such operation: " + word));
    }

    /** Returns the kind of a request on the wire. */
    static OperationKind ofOpCode(int opCode) {
        return Arrays.stream(values())
                .filter(kind -> kind.opCode == opCode && kind != RAW && kind != CUT)
                .findFirst()
                .orElseThrow(() -> new MalformedRecordException("unknown request type " + opCode));
    }

    /** Whether it creates a znode. */
    public boolean isCreate() {
        return this == CREATE || this == CREATE2 || this == CREATE_CONTAINER || this == CREATE_TTL;
    }

    /** Its name in scripts. */
    public String word() {
        return word;
    }

    /** The request type on the wire; unused for {@link #RAW} and {@link #CUT}. */
    int opCode() {
        return opCode;
    }

    /** Its arguments, in their order on the wire. */
    List<Field> fields() {
        return fields;
    }

    /** The parts of a successful reply. */
    List<ReplyPart> replyParts() {
        return replyParts;
    }

    /** Whether it changes nothing outside its own session. */
    boolean isRead() {
        return switch (this) {
            case EXISTS, GET_DATA, GET_ACL, GET_CHILDREN, GET_CHILDREN2, SYNC, PING, MULTI_READ, CHECK_WATCHES -> true;
            case REMOVE_WATCHES, SET_WATCHES, SET_WATCHES2, GET_EPHEMERALS, GET_ALL_CHILDREN_NUMBER -> true;
            case ADD_WATCH, WHO_AM_I, AUTH -> true;
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, DELETE, SET_DATA, SET_ACL, MULTI, RECONFIG -> false;
            case CHECK, DELETE_CONTAINER, SASL, CLOSE_SESSION, CUT, RAW -> false;
        };
    }

    /** Whether it contains other operations. */
    boolean hasParts() {
        return this == MULTI || this == MULTI_READ || this == CUT;
    }

    private static Field path() {
        return new Field("path", FieldType.PATH);
    }

    private static Field data() {
        return new Field("data", FieldType.DATA);
    }

    private static Field acl() {
        return new Field("acl", FieldType.ACL);
    }

    private static Field watch() {
        return new Field("watch", FieldType.FLAG);
    }

    private static Field zxid() {
        return new Field("zxid", FieldType.ZXID);
    }

    private static Field number(String name) {
        return new Field(name, FieldType.INT);
    }

    private static Field paths(String name) {
        return new Field(name, FieldType.PATHS);
    }
}
