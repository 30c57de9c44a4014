package io.paddock.server.request.wire;

import io.netty.buffer.ByteBuf;
import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.metrics.Counter;
import io.paddock.server.request.wire.MalformedRequestException.Fault;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Decodes the requests of one connection, in ZooKeeper's protocol or with the {@link KeeperExtensions}. Owned by the
 * event loop of the connection.
 *
 * <p>With the extensions, every client may send their opcodes. But opcode 22 and the paths below {@code /keeper} have a
 * meaning in ZooKeeper too, so they change only for a connection that behaves like ClickHouse 26: it asks for 64-bit
 * xids, or it asks for a new session with the read-only flag and reads the feature flags first.
 *
 * <p>ClickHouse gets only the {@link KnownErrors errors that it knows}, also without the extensions. That includes older
 * releases, whose handshake has no read-only field, and which may read the API version first.
 *
 * <p>ClickHouse never resumes a session, so the dialect need not be replicated. The state machine knows only general
 * conditional writes, so no outcome depends on the setting of one server.
 */
public final class Dialect {

    private static final Call DISCOVERY = new Call.GetData(KeeperExtensions.FLAGS, false);
    private static final Call OLD_DISCOVERY = new Call.GetData(KeeperExtensions.API_VERSION, false);

    private enum Client {
        /** The handshake may be that of ClickHouse, so the first request decides. */
        UNKNOWN,
        /** ClickHouse with the extensions. */
        CLICKHOUSE,
        OTHER
    }

    private final KeeperExtensions extensions;
    private final Outbox outbox;
    private final Consumer<Counter> counters;
    private final Runnable onTooManyParts;

    private Client client = Client.OTHER;
    private boolean mayUseExtensions;
    private boolean hasLongXids;
    private boolean knowsThrottledOp = true;

    /**
     * Creates the dialect of a connection before its handshake.
     *
     * @param outbox gets the replies of the connection
     * @param counters counts the use of the extensions
     * @param onTooManyParts runs when a multi exceeds {@link RequestReader#MULTI_PARTS_MAX}
     */
    public Dialect(KeeperExtensions extensions, Outbox outbox, Consumer<Counter> counters, Runnable onTooManyParts) {
        this.extensions = extensions;
        this.outbox = outbox;
        this.counters = counters;
        this.onTooManyParts = onTooManyParts;
    }

    /** Adopts what a handshake asks for, before anything is sent. Returns false if this server does not offer that. */
    public boolean accept(Handshake hello) {
        if (hello.framing() == Handshake.Framing.ZOOKEEPER) {
            mayUseExtensions = extensions.isEnabled() && hello.mayReadOnly();
            boolean mayBeClickHouse = hello.sessionId() == 0 && (hello.mayReadOnly() || !hello.hasReadOnly());
            client = mayBeClickHouse ? Client.UNKNOWN : Client.OTHER;
            return true;
        }
        if (hello.framing() != Handshake.Framing.LONG_XIDS || !extensions.isEnabled()) {
            return false;
        }
        hasLongXids = true;
        outbox.useLongXids();
        counters.accept(Counter.KEEPER_LONG_XID_CONNECTIONS);
        useClickHouseErrors();
        useExtensions();
        return true;
    }

    private void useClickHouseErrors() {
        knowsThrottledOp = false;
        outbox.use(KnownErrors.CLICKHOUSE);
    }

    private void useExtensions() {
        client = Client.CLICKHOUSE;
        counters.accept(Counter.KEEPER_CONNECTIONS);
    }

    /** Returns false for ClickHouse, which gets SystemError instead, and fails its query without a retry. */
    public boolean knowsThrottledOp() {
        return knowsThrottledOp;
    }

    /** Returns the length of the xid and the opcode with which each request begins. */
    public int headerBytes() {
        return (hasLongXids ? Long.BYTES : Integer.BYTES) + Integer.BYTES;
    }

    /** Reads the xid at the beginning of a request. */
    public long readXid(ByteBuf frame) {
        return hasLongXids ? frame.readLong() : frame.readInt();
    }

    /** Decodes the body of a request, like {@link RequestReader#read}. */
    public Call read(OpCode code, ByteBuf body) {
        Call call = readOrRefuse(code, body);
        if (client == Client.UNKNOWN && code != OpCode.AUTH && code != OpCode.PING) {
            recognise(call);
        }
        return client == Client.CLICKHOUSE ? forClickHouse(call) : call;
    }

    private void recognise(Call first) {
        if (first.equals(DISCOVERY) || first.equals(OLD_DISCOVERY)) {
            useClickHouseErrors();
        }
        if (first.equals(DISCOVERY) && mayUseExtensions) {
            useExtensions();
        } else {
            client = Client.OTHER;
        }
    }

    private Call readOrRefuse(OpCode code, ByteBuf body) {
        try {
            if (!extensions.isEnabled()) {
                return RequestReader.read(code, new JuteReader(body));
            }
            return switch (code) {
                case CHECK_NOT_EXISTS, CREATE_IF_NOT_EXISTS, REMOVE_RECURSIVE, CHECK_STAT, TRY_REMOVE ->
                    new Call.Write(write(code, new JuteReader(body)));
                case FILTERED_LIST, LIST_WITH_STAT_AND_DATA, LIST_RECURSIVE ->
                    new Call.Queries(List.of(query(code, new JuteReader(body))), List.of(code));
                case MULTI -> new Call.Write(new Command.Multi(RequestReader.parts(new JuteReader(body), this::write)));
                case MULTI_READ ->
                    client == Client.CLICKHOUSE
                            ? multiRead(new JuteReader(body))
                            : RequestReader.read(code, new JuteReader(body));
                default -> RequestReader.read(code, body);
            };
        } catch (IOException malformed) {
            if (malformed instanceof MalformedRequestException known && known.fault() == Fault.TOO_MANY_PARTS) {
                onTooManyParts.run();
            }
            return RequestReader.refusal(code, malformed);
        }
    }

    private Command write(OpCode code, JuteReader in) throws IOException {
        return switch (code) {
            case CHECK_NOT_EXISTS, CREATE_IF_NOT_EXISTS, REMOVE_RECURSIVE, CHECK_STAT, TRY_REMOVE -> {
                Command command = KeeperReader.write(code, in);
                count(code);
                yield command;
            }
            default -> RequestReader.multiPart(code, in);
        };
    }

    private Query query(OpCode code, JuteReader in) throws IOException {
        Query query = KeeperReader.query(code, in);
        count(code);
        return query;
    }

    private Call multiRead(JuteReader in) throws IOException {
        List<OpCode> codes = new ArrayList<>();
        List<Query> queries = RequestReader.parts(in, (code, part) -> {
            codes.add(code);
            return query(code, part);
        });
        counters.accept(Counter.KEEPER_MULTI_READ);
        return new Call.Queries(queries, codes);
    }

    private void count(OpCode code) {
        switch (code) {
            case FILTERED_LIST -> counters.accept(Counter.KEEPER_FILTERED_LIST);
            case CHECK_NOT_EXISTS -> counters.accept(Counter.KEEPER_CHECK_NOT_EXISTS);
            case CREATE_IF_NOT_EXISTS -> counters.accept(Counter.KEEPER_CREATE_IF_NOT_EXISTS);
            case REMOVE_RECURSIVE -> counters.accept(Counter.KEEPER_REMOVE_RECURSIVE);
            case CHECK_STAT -> counters.accept(Counter.KEEPER_CHECK_STAT);
            case TRY_REMOVE -> counters.accept(Counter.KEEPER_TRY_REMOVE);
            case LIST_WITH_STAT_AND_DATA -> counters.accept(Counter.KEEPER_LIST_WITH_STAT_AND_DATA);
            case LIST_RECURSIVE -> counters.accept(Counter.KEEPER_LIST_RECURSIVE);
            default -> {}
        }
    }

    private Call forClickHouse(Call call) {
        if (call instanceof Call.GetData read) {
            return extensions.discoveryOr(read);
        }
        return call instanceof Call.Write write ? new Call.Write(guarded(write.command())) : call;
    }

    /** Like Keeper, refuses changes of {@code /keeper} and below. */
    private static Command guarded(Command write) {
        if (write instanceof Command.Multi multi) {
            return new Command.Multi(
                    multi.parts().stream().map(Dialect::guarded).toList());
        }
        return ZnodePath.isWithin(OperatorPaths.pathOf(write), KeeperExtensions.ROOT)
                ? new Command.Refused(ErrorCode.BAD_ARGUMENTS)
                : write;
    }
}
