package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.field;
import static io.paddock.server.http.api.Schema.optional;

import io.paddock.past.ChangeFilter;
import io.paddock.server.http.api.ApiOperation.Replies;
import java.util.List;
import java.util.Map;

/** The operations of {@link Past}, and their schemas. */
final class PastRoutes {
    static final String PENDING = " While the server replays its log, the status is 202 with only reading and percent.";

    private PastRoutes() {}

    static List<Route> all() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/log/{path}",
                                "readLog",
                                "Returns the changes of a subtree with their authors. Only for operators.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.LOG_SINCE,
                                        Parameter.UNTIL,
                                        Parameter.OPERATION,
                                        Parameter.AUTHOR,
                                        Parameter.CONTAINS,
                                        Parameter.LOG_LIMIT,
                                        Parameter.READING),
                                ApiOperation.Body.NONE,
                                Replies.json(200, "Log", "The last changes of the period, the oldest first." + PENDING)
                                        .or(202)),
                        Past::log),
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/past/{path}",
                                "readPastTree",
                                "Returns a subtree as it was at an earlier moment. Only for operators.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.AT,
                                        Parameter.FOR_RESTORE,
                                        Parameter.ENCODING,
                                        Parameter.READING),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                                200,
                                                "PastTree",
                                                "Up to 10,000 znodes and 4 MiB, parents before their children."
                                                        + PENDING)
                                        .or(202)),
                        Past::tree));
    }

    static void addSchemasTo(Map<String, Schema> all) {
        Schema.Field reading = optional("reading", Schema.TEXT.meaning("For the parameter reading."));
        Schema.Field percent = optional("percent", Schema.INT);
        all.put(
                "Log",
                Schema.object(
                        optional("changes", Schema.listOf(Schema.named("LoggedChange"))),
                        optional("note", Schema.TEXT.meaning("Describes the changes that are missing.")),
                        reading,
                        percent));
        all.put(
                "LoggedChange",
                Schema.object(
                        field("time", Schema.TIME),
                        field("zxid", Schema.HEX),
                        field("operation", Schema.oneOf(ChangeFilter.OPERATIONS.toArray(String[]::new))),
                        field("path", Schema.TEXT),
                        field("session", Schema.HEX.meaning("0x0 for the ensemble's own changes.")),
                        field("user", Schema.TEXT.meaning("Empty if unknown.")),
                        field("address", Schema.TEXT.meaning("Empty if unknown."))));
        all.put(
                "PastTree",
                Schema.object(
                        optional("path", Schema.TEXT),
                        optional("zxid", Schema.HEX.meaning("The last transaction that the znodes contain.")),
                        optional("time", Schema.TIME),
                        optional("znodes", Schema.listOf(Schema.named("TreeZnode"))),
                        reading,
                        percent));
    }
}
