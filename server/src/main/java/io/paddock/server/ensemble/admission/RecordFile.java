package io.paddock.server.ensemble.admission;

import io.paddock.raft.DeviceReader;
import io.paddock.raft.DurableFiles;
import io.paddock.raft.LogContent;
import io.paddock.server.ensemble.admission.ServerRecord.Condition;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The file {@code identity} with the {@link ServerRecord}, see docs/internals/formats.md.
 *
 * @param dataDirectory {@code dataDir}
 * @param raftDirectory the directory {@code raft} in {@code dataLogDir}
 * @param cluster the name of the ensemble
 * @param server the id of this server
 */
public record RecordFile(Path dataDirectory, Path raftDirectory, String cluster, int server) {
    private static final String NAME = "identity";
    private static final String FORMAT = "1";
    private static final int HEX = 16;

    /** Returns the id of the server whose data is in this directory, unless the file is missing or corrupt. */
    public static OptionalInt serverAt(Path dataDirectory) throws IOException {
        try {
            return fieldsIn(dataDirectory).stream()
                    .mapToInt(fields -> Integer.parseInt(fields.string("server")))
                    .findFirst();
        } catch (IllegalArgumentException corrupt) {
            return OptionalInt.empty();
        }
    }

    private static Optional<Fields> fieldsIn(Path dataDirectory) throws IOException {
        return textOf(dataDirectory.resolve(NAME)).map(text -> {
            Fields fields = Fields.parse(text);
            if ((fields.has("checksum") || fields.has("condition")) && !Fields.isIntact(text)) {
                throw new IllegalArgumentException("wrong checksum");
            }
            return fields;
        });
    }

    /** Returns nothing only if the file does not exist. */
    static Optional<String> textOf(Path file) throws IOException {
        return DurableFiles.exists(file)
                ? Optional.of(new String(DeviceReader.readOrZeros(file), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /**
     * Reads the record without changing a file. A corrupt one counts as a loss.
     *
     * @throws IOException also if the directory belongs to another server or ensemble
     */
    public ServerRecord read() throws IOException {
        try {
            Optional<Fields> fields = fieldsIn(dataDirectory);
            if (fields.isEmpty()) {
                return earlierFiles().addTo(ServerRecord.EMPTY);
            }
            ServerRecord common = commonPart(fields.get());
            check(fields.get(), "format", FORMAT);
            check(fields.get(), "cluster", cluster);
            check(fields.get(), "server", String.valueOf(server));
            return fields.get().has("condition")
                    ? logMark().check(complete(common, fields.get()))
                    : earlierFiles().addTo(common);
        } catch (IllegalArgumentException corrupt) {
            return earlierFiles()
                    .addTo(ServerRecord.EMPTY.with(Condition.OUTDATED, "its file " + NAME + " is damaged"));
        }
    }

    private LogMark logMark() {
        return new LogMark(dataDirectory, raftDirectory);
    }

    private EarlierFiles earlierFiles() {
        return new EarlierFiles(this);
    }

    private void check(Fields fields, String key, String expected) throws IOException {
        if (!fields.string(key).equals(expected)) {
            throw new IOException("the data directory belongs to another server: " + dataDirectory.resolve(NAME)
                    + " has " + key + "=" + fields.string(key) + " but this is " + key + "=" + expected);
        }
    }

    /** Reads the keys that every release has written, and those that 0.3.0 has added. */
    private static ServerRecord commonPart(Fields fields) {
        long incarnation = fields.number("incarnation");
        // 0.3.0 has no checksum, and writes the cluster ID twice instead. The store replaces a missing one.
        String[] ids = fields.has("history") ? fields.string("history").split(" ", -1) : new String[0];
        String loss = fields.has("loss") ? fields.string("loss") : "";
        return ServerRecord.EMPTY
                .with(loss.isEmpty() ? Condition.SOUND : Condition.OUTDATED, loss)
                .edited(draft -> {
                    draft.clusterId =
                            ids.length == 2 && ids[0].equals(ids[1]) ? Long.parseLong(ids[0], HEX) : ClusterId.NONE;
                    draft.log = fields.isSet("hadHistory") ? LogContent.ENTRIES : LogContent.NONE;
                    draft.counters = new RollbackCounters(
                            incarnation,
                            fields.has("announced") ? fields.number("announced") : incarnation,
                            fields.numbers("announced"),
                            fields.numbers("seen"),
                            fields.numbers("start"));
                });
    }

    private static ServerRecord complete(ServerRecord common, Fields fields) {
        return common.with(Condition.valueOf(fields.string("condition")), fields.string("reason"))
                .edited(draft -> {
                    draft.log = LogContent.valueOf(fields.string("log"));
                    draft.termMin = fields.number("termMin");
                    draft.floor = fields.position("floor");
                    draft.membership = fields.membership();
                    draft.task = ServerRecord.Task.valueOf(fields.string("task"));
                    draft.rollback = fields.rollback();
                    draft.branch = fields.branch();
                    draft.spentAllowances = fields.ids("spentAllowances");
                    draft.hasStartedAlone = fields.isSet("startedAlone");
                });
    }

    /** Replaces the record atomically. */
    public void write(ServerRecord record) throws IOException {
        RollbackCounters counters = record.counters();
        Fields fields = new Fields();
        fields.put("format", FORMAT);
        fields.put("cluster", cluster);
        fields.put("server", server);
        fields.put("incarnation", record.condition() == Condition.NEW ? 0 : counters.highest());
        fields.put("hadHistory", record.log() == LogContent.ENTRIES);
        fields.put("announced", counters.announcedToAll());
        fields.putNumbers("announced", counters.announced());
        fields.put("history", Long.toHexString(record.clusterId()) + " " + Long.toHexString(record.clusterId()));
        record.loss().ifPresent(loss -> fields.put("loss", loss));
        fields.put("condition", record.condition());
        fields.put("reason", record.reason());
        fields.put("log", record.log());
        fields.putNumbers("seen", counters.seen());
        fields.putNumbers("start", counters.starts());
        fields.put("termMin", record.termMin());
        fields.putPosition("floor", record.floor());
        fields.putMembership(record.membership());
        fields.put("task", record.task());
        record.rollback().ifPresent(fields::putRollback);
        record.branch().ifPresent(fields::putBranch);
        fields.putIds("spentAllowances", record.spentAllowances());
        fields.put("startedAlone", record.hasStartedAlone());
        // Without this key, release 0.7.0 takes the directory for one of 0.4.0, and trusts remote clients as operators.
        fields.put("localOperators", true);
        logMark().update(record);
        DurableFiles.replace(dataDirectory.resolve(NAME), fields.checkedBytes());
    }
}
