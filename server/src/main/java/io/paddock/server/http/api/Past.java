package io.paddock.server.http.api;

import io.paddock.backupfile.SavedZnode;
import io.paddock.outcome.ErrorCode;
import io.paddock.past.ChangeFilter;
import io.paddock.past.Moment;
import io.paddock.past.PastCodec;
import io.paddock.past.PastQuery;
import io.paddock.past.PastRecord;
import io.paddock.past.PastStatus;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.OperatorPaths;
import io.paddock.server.request.wire.Reply;
import io.paddock.server.storage.backup.TreeRecords;
import io.paddock.tree.Bytes;
import io.paddock.tree.Znode;
import io.paddock.tree.ZnodeStat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Reads the past with the operator request that the shell uses, so the same permissions, limits and audit log apply. Owned
 * by the thread that processes the request.
 */
final class Past {
    private static final String REQUEST = OperatorPaths.ROOT + "/past/";
    private static final int LIMIT = 100;
    private static final SubtreeLimit OF_A_REPLY = SubtreeLimit.usual("use the shell");
    private static final SubtreeLimit OF_A_LOG = new SubtreeLimit(PastQuery.OWN_LAST_MAX, 8 << 20, "lower the limit");
    /** A record has a stat and several lengths, which the limit of a subtree does not count. */
    private static final int RECORD_BYTES = 100;

    private static final long PAUSE_MS_FIRST = 20;
    /** The pauses double, so a request waits for less than twice this time. */
    private static final long PAUSE_MS_MAX = 1_280;

    private final Exchange exchange;
    private final PastStatus status;

    private Past(Exchange exchange, PastQuery query) throws Failure, IOException {
        this.exchange = exchange;
        Optional<Long> begun = exchange.number(Parameter.READING, 0, Long.MAX_VALUE);
        PastStatus last = PastStatus.parse(get(begun.map(String::valueOf).orElse(query.text())));
        for (long pauseMs = PAUSE_MS_FIRST;
                last.state() == PastStatus.State.RUNNING && pauseMs <= PAUSE_MS_MAX;
                pauseMs *= 2) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(pauseMs));
            last = PastStatus.parse(get(String.valueOf(last.id())));
        }
        this.status = last;
    }

    static HttpReply log(Exchange exchange) throws Failure, IOException {
        Past past = new Past(
                exchange,
                new PastQuery(
                        PastQuery.Kind.LOG,
                        exchange.path(false),
                        moment(exchange, Parameter.LOG_SINCE, "1h"),
                        moment(exchange, Parameter.UNTIL, Moment.END.toString()),
                        exchange.number(Parameter.LOG_LIMIT, 1, PastQuery.OWN_LAST_MAX)
                                .map(Long::intValue)
                                .orElse(LIMIT),
                        filter(exchange)));
        if (past.status.state() == PastStatus.State.RUNNING) {
            return past.pending();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(
                "changes",
                past.records(OF_A_LOG).stream()
                        .filter(PastRecord.Changed.class::isInstance)
                        .map(record -> change((PastRecord.Changed) record)));
        if (!past.status.message().isEmpty()) {
            fields.put("note", past.status.message());
        }
        return Json.reply(200, fields, Map.of());
    }

    private static ChangeFilter filter(Exchange exchange) throws Failure {
        List<String> operations = exchange.text(Parameter.OPERATION)
                .map(names -> List.of(names.split(",", -1)))
                .orElse(List.of());
        if (!ChangeFilter.OPERATIONS.containsAll(operations)) {
            throw Failure.badRequest("operation must list some of " + String.join(", ", ChangeFilter.OPERATIONS));
        }
        return new ChangeFilter(operations, part(exchange, Parameter.AUTHOR), part(exchange, Parameter.CONTAINS));
    }

    private static String part(Exchange exchange, Parameter parameter) throws Failure {
        String part = exchange.text(parameter).orElse("");
        if (part.getBytes(StandardCharsets.UTF_8).length > ChangeFilter.PART_BYTES_MAX) {
            throw Failure.badRequest(parameter.text() + " must have at most " + ChangeFilter.PART_BYTES_MAX + " bytes");
        }
        return part;
    }

    private static Map<String, Object> change(PastRecord.Changed change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("time", change.timeMs());
        fields.put("zxid", Json.hex(change.zxid()));
        fields.put("operation", change.operation());
        fields.put("path", change.path());
        fields.put("session", Json.hex(change.session()));
        fields.put("user", change.user());
        fields.put("address", change.address());
        return fields;
    }

    static HttpReply tree(Exchange exchange) throws Failure, IOException {
        String path = exchange.path(false);
        String encoding = exchange.text(Parameter.ENCODING).orElse("auto");
        PastQuery.Kind kind = exchange.flag(Parameter.FOR_RESTORE) ? PastQuery.Kind.RESTORE : PastQuery.Kind.TREE;
        Past past = new Past(exchange, new PastQuery(kind, path, moment(exchange, Parameter.AT, "")));
        if (past.status.state() == PastStatus.State.RUNNING) {
            return past.pending();
        }
        Map<String, PastRecord.Found> znodes = new TreeMap<>();
        Map<String, Integer> numbers = new HashMap<>();
        for (PastRecord record : past.records(OF_A_REPLY)) {
            if (record instanceof PastRecord.Found found && ZnodePath.isWithin(found.path(), path)) {
                znodes.put(found.path(), found);
            } else if (record instanceof PastRecord.Sequence sequence) {
                numbers.merge(sequence.path(), sequence.next(), Math::max);
            }
        }
        if (znodes.isEmpty()) {
            throw new Failure(404, Failure.nameOf(ErrorCode.NO_NODE), "the znode did not exist at that moment");
        }
        if (znodes.size() > OF_A_REPLY.znodes()) {
            throw OF_A_REPLY.exceeded();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", path);
        fields.put("zxid", Json.hex(past.status.zxid()));
        fields.put("time", past.status.timeMs());
        fields.put("znodes", znodes.values().stream().map(found -> znode(found, encoding, numbers)));
        return Json.reply(200, fields, Map.of());
    }

    /** Uses an earlier subtree, which exists. */
    interface Use {
        HttpReply with(PastStatus status, List<PastRecord> records) throws Failure, IOException;
    }

    /** Reads a subtree with the sequence numbers that were used since. Returns the progress while that takes. */
    static HttpReply forRestore(Exchange exchange, SubtreeLimit limit, Use use) throws Failure, IOException {
        String path = exchange.path(false);
        Past past = new Past(exchange, new PastQuery(PastQuery.Kind.RESTORE, path, moment(exchange, Parameter.AT, "")));
        if (past.status.state() == PastStatus.State.RUNNING) {
            return past.pending();
        }
        List<PastRecord> records = past.records(limit);
        if (past.status.zxid() == 0) {
            throw Failure.badRequest("the ensemble had no transaction yet at that moment");
        }
        List<String> found = records.stream()
                .filter(PastRecord.Found.class::isInstance)
                .map(PastRecord::path)
                .toList();
        if (!found.contains(path)) {
            throw new Failure(404, Failure.nameOf(ErrorCode.NO_NODE), "the znode did not exist at that moment");
        }
        if (found.size() > limit.znodes()) {
            throw limit.exceeded();
        }
        return use.with(past.status, records);
    }

    private static Map<String, Object> znode(PastRecord.Found found, String encoding, Map<String, Integer> numbers) {
        SavedZnode saved = found.znode();
        Bytes data = TreeRecords.dataOf(saved);
        ZnodeStat stat = TreeRecords.statOf(saved, data)
                .withChildren(found.children(), saved.stat().pzxid());
        Map<String, Object> fields =
                Trees.fields(saved.path(), new Znode(stat, TreeRecords.aclOf(saved), 0), data, encoding, true);
        fields.put(
                "nextSequence", Math.max(stat.childCreates(), numbers.getOrDefault(saved.path(), Integer.MIN_VALUE)));
        return fields;
    }

    private static Moment moment(Exchange exchange, Parameter parameter, String otherwise) throws Failure {
        return Moment.parse(exchange.text(parameter).orElse(otherwise), ZonedDateTime.now(ZoneOffset.UTC))
                .orElseThrow(() -> Failure.badRequest(parameter.text() + " must be " + Moment.EXAMPLES));
    }

    private HttpReply pending() {
        return Json.reply(
                202,
                new TreeMap<>(Map.of("reading", String.valueOf(status.id()), "percent", status.percent())),
                Map.of());
    }

    /** Returns the result, or fails with the server's reason. Releases the query. */
    private List<PastRecord> records(SubtreeLimit limit) throws Failure, IOException {
        try {
            return switch (status.state()) {
                case DONE -> download(limit);
                case OUT_OF_REACH -> throw new Failure(410, "OutOfReach", status.message());
                case FORBIDDEN -> throw new Failure(403, Failure.nameOf(ErrorCode.NO_AUTH), status.message());
                case FAILED, RUNNING ->
                    throw new Failure(500, Failure.nameOf(ErrorCode.SYSTEM_ERROR), status.message());
            };
        } finally {
            exchange.callAll(List.of(new Call.GetData(REQUEST + status.id() + "/end", false)));
        }
    }

    private List<PastRecord> download(SubtreeLimit limit) throws Failure, IOException {
        ByteArrayOutputStream result = new ByteArrayOutputStream();
        for (byte[] part = get(status.id() + "/0"); part.length > 0; part = get(status.id() + "/" + result.size())) {
            result.writeBytes(part);
            if (result.size() > limit.bytes() + (long) RECORD_BYTES * limit.znodes()) {
                throw limit.exceeded();
            }
        }
        List<PastRecord> records = new ArrayList<>();
        PastCodec.read(result.toByteArray(), records::add);
        return records;
    }

    private byte[] get(String argument) throws Failure, IOException {
        Reply reply = exchange.callAll(List.of(new Call.GetData(REQUEST + argument, false)))
                .get(0);
        return switch (reply.error()) {
            case OK -> reply.data().array();
            case NO_AUTH -> throw Rights.noOperator();
            case NO_NODE -> throw new Failure(410, "NoReading", "this server does not have that reading; begin again");
            case THROTTLED_OP ->
                throw new Failure(
                        Failure.BUSY,
                        Failure.nameOf(reply.error()),
                        "too many requests for the past are running; retry in a minute");
            default -> throw Failure.of(reply.error());
        };
    }
}
