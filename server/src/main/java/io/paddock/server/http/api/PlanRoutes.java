package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.FLAG;
import static io.paddock.server.http.api.Schema.INT;
import static io.paddock.server.http.api.Schema.TEXT;
import static io.paddock.server.http.api.Schema.field;
import static io.paddock.server.http.api.Schema.listOf;
import static io.paddock.server.http.api.Schema.named;
import static io.paddock.server.http.api.Schema.object;
import static io.paddock.server.http.api.Schema.optional;

import io.paddock.server.http.api.ApiOperation.Body;
import io.paddock.server.http.api.ApiOperation.Replies;
import java.util.List;
import java.util.Map;

/**
 * The operations of {@link Plans}, and their schemas.
 *
 * <p>A plan holds a source and a subtree in memory, so only two run at a time: one for trusted operators, and one for
 * all other callers. However many plans the others send, an operator can restore. Thread-safe.
 */
final class PlanRoutes {
    private static final String APPROVAL = " With approve, it also applies the plan.";

    private final Turns ofOperators = new Turns(1, 1);
    private final Turns ofOthers = new Turns(1, 1);

    /** The handlers are lambdas, because a method reference would load the planner with this table. */
    List<Route> all() {
        return List.of(
                route(
                        new ApiOperation(
                                "GET",
                                "/v1/exports/{path}",
                                "exportTree",
                                "Returns a subtree as of one zxid as a source, which /v1/plans and the shell read.",
                                List.of(Parameter.PATH, Parameter.FORMAT, Parameter.OPEN, Parameter.PORTABLE),
                                Body.NONE,
                                Replies.json(200, "Export", "Up to 10,000 znodes and 4 MiB.")),
                        exchange -> Plans.export(exchange)),
                route(
                        new ApiOperation(
                                "POST",
                                SourceBody.PATH,
                                "planSource",
                                "Returns the changes that make a subtree match a source." + APPROVAL,
                                List.of(
                                        Parameter.ROOT,
                                        Parameter.FORMAT,
                                        Parameter.PRUNE,
                                        Parameter.ROLLBACK,
                                        Parameter.APPROVE),
                                new Body(ApiNames.RAW, Schema.BYTES, "A source in YAML or JSON, such as an export."),
                                Replies.json(200, "Plan", "The plan.")),
                        exchange -> Plans.ofSource(exchange)),
                route(
                        new ApiOperation(
                                "POST",
                                "/v1/restores/{path}",
                                "planRestore",
                                "Returns the changes that bring back a subtree as it was. Only for operators."
                                        + APPROVAL,
                                List.of(
                                        Parameter.PATH,
                                        Parameter.AT,
                                        Parameter.PRUNE,
                                        Parameter.OLD_ACLS,
                                        Parameter.NEW_PASSWORDS,
                                        Parameter.RECREATED,
                                        Parameter.ROLLBACK,
                                        Parameter.APPROVE,
                                        Parameter.READING),
                                Body.NONE,
                                Replies.json(200, "Plan", "The plan." + PastRoutes.PENDING)
                                        .or(202)),
                        exchange -> Plans.ofPast(exchange)));
    }

    private Route route(ApiOperation operation, Route.Handler handler) {
        return new Route(operation, exchange -> {
            exchange.takeTurn(exchange.isTrusted() ? ofOperators : ofOthers);
            return handler.answer(exchange);
        });
    }

    static void addSchemasTo(Map<String, Schema> all) {
        all.put("Export", object(field("count", INT), field("warnings", listOf(TEXT)), field("text", TEXT)));
        all.put(
                "Plan",
                object(
                        optional("root", TEXT),
                        optional(
                                "zxid",
                                Schema.HEX.meaning("The restored moment. Approve with it as the parameter at.")),
                        optional("time", Schema.TIME),
                        optional("fingerprint", TEXT.meaning("For the parameter approve.")),
                        optional("applied", FLAG),
                        optional("transactions", INT.meaning("ACLs of existing znodes are set separately.")),
                        optional("warnings", listOf(TEXT)),
                        optional("counts", named("PlanCounts")),
                        optional("changes", listOf(named("PlanChange")).meaning("The first 10,000 of each kind.")),
                        optional("rollbackFile", TEXT.meaning("For the shell's rollback.")),
                        optional("reading", TEXT.meaning("For the parameter reading.")),
                        optional("percent", INT)));
        all.put(
                "PlanCounts",
                object(
                        optional("create", INT),
                        optional("set", INT),
                        optional("set_acl", INT),
                        optional("set_sequence", INT),
                        optional("delete", INT)));
        all.put(
                "PlanChange",
                object(
                        field("change", Schema.oneOf("create", "set", "set_acl", "set_sequence", "delete")),
                        field("path", TEXT),
                        field("detail", TEXT.meaning("The values in the words of the shell's plan.")),
                        field("lines", listOf(TEXT).meaning("The changed lines of a long value."))));
    }
}
