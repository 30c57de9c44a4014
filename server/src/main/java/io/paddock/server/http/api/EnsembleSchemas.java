package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.FLAG;
import static io.paddock.server.http.api.Schema.HEX;
import static io.paddock.server.http.api.Schema.INT;
import static io.paddock.server.http.api.Schema.LONG;
import static io.paddock.server.http.api.Schema.TEXT;
import static io.paddock.server.http.api.Schema.TIME;
import static io.paddock.server.http.api.Schema.field;
import static io.paddock.server.http.api.Schema.listOf;
import static io.paddock.server.http.api.Schema.named;
import static io.paddock.server.http.api.Schema.object;
import static io.paddock.server.http.api.Schema.oneOf;
import static io.paddock.server.http.api.Schema.optional;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The replies of the operations on servers, sessions and backups, by name. */
final class EnsembleSchemas {
    private static final Schema SILENT =
            listOf(INT).meaning("The servers that do not answer, or run an older release.");
    private static final Schema.Field CONNECTION = optional("connection", named("Connection"));
    private static final Schema BACKUPS = listOf(named("Backup"));

    /** The figures of a server that are numbers. */
    private static final List<String> COUNTS = List.of(
            "uptimeMs",
            "measuredMs",
            "leader",
            "term",
            "lastIndex",
            "appliedIndex",
            "lag",
            "connections",
            "outstanding",
            "reads",
            "writes",
            "latencySumMs",
            "latencyCount",
            "heapBytes",
            "heapBytesMax",
            "dataBytes",
            "freeBytes",
            "watches",
            "sessions",
            "znodes",
            "ephemerals");

    private EnsembleSchemas() {}

    static void addTo(Map<String, Schema> all) {
        servers(all);
        diagnosis(all);
        sessions(all);
        clients(all);
        backups(all);
    }

    private static void servers(Map<String, Schema> all) {
        all.put(
                "Login",
                object(
                        field("super", FLAG),
                        field("operator", FLAG),
                        field("trusted", FLAG.meaning("Whether it may also use the past and limits.")),
                        field("snapshotEnabled", FLAG),
                        field("restoreEnabled", FLAG),
                        field("ttlEnabled", FLAG.meaning("Whether the server creates znodes with a TTL.")),
                        field(
                                "raisesSequences",
                                FLAG.meaning("Whether an import raises sequence numbers in its transaction.")),
                        optional(
                                "password",
                                TEXT.meaning(
                                        "Only for the user operator-secret: a password that works for up to eight hours."))));
        all.put(
                "Servers",
                object(
                        field("self", INT),
                        field("servers", listOf(named("Server"))),
                        field("elections", listOf(named("Election")))));
        Stream<Schema.Field> facts = Stream.of(
                field("id", INT),
                field("address", TEXT),
                field("voter", FLAG),
                optional("group", LONG),
                optional("weight", INT),
                field("answers", FLAG),
                optional("role", oneOf("leader", "follower", "observer", "standalone", "read-only", "none")),
                optional("version", TEXT),
                optional("silentSince", TIME));
        all.put(
                "Server",
                object(Stream.concat(facts, COUNTS.stream().map(name -> optional(name, LONG)))
                        .toArray(Schema.Field[]::new)));
        all.put(
                "Election",
                object(field("time", TIME), field("term", LONG), field("leader", INT), field("pauseMs", LONG)));
    }

    private static void diagnosis(Map<String, Schema> all) {
        all.put(
                "Health",
                object(
                        field("status", oneOf("healthy", "warning", "critical")),
                        field("serving", FLAG),
                        field("spareServers", INT.meaning("How many more voters may fail.")),
                        field("summary", TEXT),
                        field("operators", TEXT.meaning("Describes the operators of this server.")),
                        field("problems", listOf(named("Problem")))));
        all.put(
                "Problem",
                object(
                        field("severity", oneOf("critical", "warning", "notice")),
                        field("kind", TEXT.meaning("Such as down or disk-full.")),
                        optional("server", INT),
                        field("since", TIME),
                        field("text", TEXT),
                        field("remedy", TEXT)));
        all.put(
                "Top",
                object(
                        field("total", named("Load")),
                        field("clients", listOf(named("ClientLoad"))),
                        field("subtrees", listOf(named("SubtreeLoad"))),
                        field("silentServers", SILENT)));
        all.put(
                "Load",
                object(
                        field("requests", Schema.RATE.meaning("Per second.")),
                        field("bytes", LONG.meaning("Of requests and replies, per second.")),
                        field("watches", LONG)));
        all.put(
                "ClientLoad",
                object(
                        field("session", HEX),
                        field("address", TEXT),
                        field("server", INT),
                        field("load", named("Load")),
                        CONNECTION));
        all.put(
                "SubtreeLoad",
                object(
                        field("path", TEXT),
                        field("load", named("Load")),
                        field("clients", listOf(named("LoadShare")).meaning("Its heaviest session by each measure."))));
        all.put("LoadShare", object(field("session", HEX), field("load", named("Load"))));
    }

    private static void sessions(Map<String, Schema> all) {
        all.put("Sessions", object(field("sessions", listOf(named("SessionSummary"))), field("next", HEX.orNull())));
        all.put(
                "SessionSummary",
                object(
                        field("session", HEX),
                        field("timeout", INT),
                        field("server", INT),
                        field("ephemeralCount", INT),
                        field(
                                "address",
                                TEXT.meaning("Empty if the client is not connected, or its server does not answer.")),
                        field("watchCount", INT),
                        CONNECTION));
        all.put(
                "Session",
                object(
                        field("session", HEX),
                        field("timeout", INT),
                        field("server", INT),
                        field("ephemeralCount", INT),
                        field("answers", FLAG),
                        field("address", TEXT),
                        field("ephemerals", listOf(TEXT)),
                        field("watchCount", INT),
                        field("watches", listOf(TEXT)),
                        CONNECTION));
        all.put(
                "Watchers",
                object(
                        field("path", TEXT),
                        field("sessionCount", INT),
                        field("sessions", listOf(HEX)),
                        field("silentServers", SILENT)));
    }

    private static void clients(Map<String, Schema> all) {
        all.put(
                "Connection",
                object(
                                field("users", listOf(TEXT)),
                                field("port", INT.meaning("0 for a caller of this API.")),
                                field("ageMs", LONG.meaning("The time since the client has connected.")))
                        .meaning("Only operators get this."));
        all.put(
                "Lock",
                object(
                        field("path", TEXT),
                        field("contenderCount", INT),
                        field("contenders", listOf(named("Contender"))),
                        field(
                                "unknown",
                                listOf(named("Contender"))
                                        .meaning("Ephemerals of no known recipe, which may hold the lock or not."))));
        all.put(
                "Held",
                object(
                        field("path", TEXT),
                        field("znode", TEXT.meaning("The ephemeral that stands for you in the queue.")),
                        field(
                                "fence",
                                TEXT.with("pattern", "^[0-9]+$")
                                        .meaning(
                                                "A number of 64 bits that is higher for each later holder, like the shell's PADDOCK_FENCE."))));
        all.put(
                "Contender",
                object(
                        field("name", TEXT),
                        field("holds", FLAG),
                        field("shared", FLAG.meaning("Whether it asks for a read lock.")),
                        optional(
                                "data",
                                TEXT.orNull().meaning("That of the first holder, if it has at most 1024 bytes.")),
                        optional("encoding", Schema.oneOf("text", "base64")),
                        optional("created", TIME),
                        optional("session", HEX),
                        optional("address", TEXT),
                        CONNECTION));
        Schema.Field client =
                field("client", TEXT.meaning("digest:USER, sasl:USER, x509:SUBJECT or ip:ADDRESS[/BITS]."));
        Schema.Field rate = field("rate", INT.meaning("Requests per second on each server; 0 blocks."));
        all.put("Limits", object(field("limits", listOf(named("Limit"))), field("silentServers", SILENT)));
        all.put("Limit", object(client, rate, field("until", TIME.orNull()), field("connections", INT)));
        all.put("NewLimit", object(client, rate, optional("seconds", INT.meaning("The time until it expires."))));
    }

    private static void backups(Map<String, Schema> all) {
        all.put(
                "Backups",
                object(
                        field("server", INT),
                        field("folder", TEXT),
                        field("saving", FLAG),
                        field("failure", TEXT.orNull()),
                        field("backups", BACKUPS),
                        field("others", listOf(named("OtherBackups")))));
        all.put(
                "OtherBackups",
                object(
                        field("server", INT),
                        field("answers", FLAG),
                        field("folder", TEXT),
                        field("failure", TEXT.orNull()),
                        field("backups", BACKUPS)));
        all.put("Backup", object(field("name", TEXT), field("time", TIME), field("bytes", LONG)));
    }
}
