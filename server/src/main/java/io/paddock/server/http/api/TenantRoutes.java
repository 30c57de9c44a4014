package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.FLAG;
import static io.paddock.server.http.api.Schema.HEX;
import static io.paddock.server.http.api.Schema.INT;
import static io.paddock.server.http.api.Schema.LONG;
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
import java.util.stream.Stream;

/** The operations of {@link TenantOperations}, and their schemas. */
final class TenantRoutes {
    private static final String TENANT = "/v1/tenants/{tenant}";
    private static final String ROTATION = "/v1/rotations/{tenant}";
    private static final List<Parameter> NAME = List.of(Parameter.TENANT);

    private TenantRoutes() {}

    static List<Route> all() {
        return Stream.concat(tenants().stream(), rotations().stream()).toList();
    }

    private static List<Route> tenants() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/tenants",
                                "listTenants",
                                "Returns the tenants in pages. Only for operators.",
                                List.of(Parameter.AFTER),
                                Body.NONE,
                                Replies.json(200, "Tenants", "The tenants, ordered by name.")),
                        TenantOperations::list),
                new Route(
                        new ApiOperation(
                                "GET",
                                TENANT,
                                "readTenant",
                                "Returns a tenant with its rules and connections. Only for operators.",
                                NAME,
                                Body.NONE,
                                Replies.json(
                                        200,
                                        "TenantDetails",
                                        "The tenant, and the clients that still use its old password.")),
                        TenantOperations::read),
                new Route(
                        new ApiOperation(
                                "POST",
                                TENANT,
                                "addTenant",
                                "Gives an application its root, login, quota and rate limit. Only for operators.",
                                NAME,
                                Body.json("NewTenant", "An object, which may be empty."),
                                Replies.json(201, "TenantLogin", "A generated password is shown only this once.")),
                        TenantOperations::add),
                new Route(
                        new ApiOperation(
                                "PUT",
                                TENANT,
                                "changeTenant",
                                "Changes the limits and further grants of a tenant. Only for operators.",
                                NAME,
                                Body.json("TenantChange", "What the object leaves out stays as it is."),
                                Replies.NONE),
                        TenantOperations::set),
                new Route(
                        new ApiOperation(
                                "DELETE",
                                TENANT,
                                "removeTenant",
                                "Removes a tenant with its rules, limits and sessions. Only for operators.",
                                List.of(Parameter.TENANT, Parameter.DELETE_DATA),
                                Body.NONE,
                                Replies.NONE),
                        TenantOperations::remove));
    }

    private static List<Route> rotations() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "POST",
                                ROTATION,
                                "beginRotation",
                                "Gives a tenant a new password. Only for operators.",
                                NAME,
                                Body.json("NewPassword", "An object, which may be empty."),
                                Replies.json(201, "TenantLogin", "A generated password is shown only this once.")),
                        TenantOperations::rotate),
                new Route(
                        new ApiOperation(
                                "DELETE",
                                ROTATION,
                                "finishRotation",
                                "Ends the old password of a tenant, unless a client uses it. Only for operators.",
                                List.of(Parameter.TENANT, Parameter.NOW),
                                Body.NONE,
                                Replies.NONE),
                        TenantOperations::finish));
    }

    static void addSchemasTo(Map<String, Schema> all) {
        Schema limit = LONG.orNull().meaning("Null stands for no limit.");
        all.put(
                "Tenant",
                object(
                        field("name", TEXT),
                        field("login", TEXT),
                        field("root", TEXT),
                        field("nodes", LONG),
                        field("nodesMax", limit),
                        field("bytes", LONG),
                        field("bytesMax", limit),
                        field("rate", limit),
                        field("rotating", FLAG.meaning("Whether an old password is still valid."))));
        all.put(
                "Tenants",
                object(
                        field("mode", Schema.oneOf("off", "trial", "enforce")),
                        field("tenants", listOf(named("Tenant"))),
                        field("next", TEXT.orNull())));
        all.put(
                "TenantDetails",
                object(
                        field("tenant", named("Tenant")),
                        field("rules", listOf(named("TenantRule"))),
                        field("connections", INT),
                        field("oldConnections", INT.meaning("Those that have only the old password.")),
                        field("oldClients", listOf(named("OldClient")).meaning("The first 50 of them on each server.")),
                        field("silentServers", listOf(INT))));
        all.put(
                "TenantRule",
                object(
                        field("path", TEXT),
                        field("permissions", TEXT),
                        field("line", INT.orNull().meaning("Its line in the file."))));
        all.put("OldClient", object(field("session", HEX), field("server", INT), field("address", TEXT)));
        Schema.Field grants =
                optional("grants", listOf(TEXT).meaning("PATH:PERMISSIONS, or PATH:none to withdraw one."));
        Schema.Field password = optional("password", TEXT.meaning("The default is a generated one."));
        Schema.Field now = optional("now", FLAG.meaning("Ends all other passwords of this user at once."));
        all.put(
                "NewTenant",
                object(
                        optional("root", TEXT.meaning("The default is /NAME.")),
                        optional("subject", TEXT.meaning("That of its certificate, instead of a password.")),
                        optional("sasl", TEXT.meaning("Its SASL user, instead of a password.")),
                        password,
                        optional(
                                "keepPassword",
                                FLAG.meaning("Keeps the password that the file or the ACL of the root has.")),
                        now,
                        optional("nodesMax", limit),
                        optional("bytesMax", limit),
                        optional("rate", limit),
                        grants));
        all.put(
                "TenantChange",
                object(optional("nodesMax", limit), optional("bytesMax", limit), optional("rate", limit), grants));
        all.put("NewPassword", object(password, now));
        all.put("TenantLogin", object(field("name", TEXT), optional("password", TEXT)));
    }
}
