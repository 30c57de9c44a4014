package io.paddock.server.http.api;

import io.paddock.server.http.api.ApiOperation.Replies;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All operations. The dispatcher, the check of parameters and the OpenAPI document use this table. Immutable. */
final class Routes {

    /** The path of the description, which is the only one without a login. */
    static final String DOCUMENT = "/v1/openapi.json";

    /** Declares what a request for the description may contain. */
    static final ApiOperation READ_DOCUMENT = new ApiOperation(
            "GET",
            DOCUMENT,
            "readDocument",
            "Returns the description of all other operations.",
            List.of(),
            ApiOperation.Body.NONE,
            Replies.bytes(ApiNames.JSON, "An OpenAPI document."));

    private static final String LEASES = "/v1/leases";
    private static final String LOCKS = "/v1/locks/{path}";
    private static final String ACLS = "/v1/acls/{path}";

    private final List<Route> routes;
    private final Map<String, List<Route>> byResource;

    Routes() {
        routes = Stream.of(
                        login(),
                        znodes(),
                        search(),
                        writes(),
                        copies(),
                        acls(),
                        trees(),
                        transactions(),
                        imports(),
                        leases(),
                        locks(),
                        changes(),
                        PastRoutes.all(),
                        EnsembleRoutes.all(),
                        SubtreeRoutes.all(),
                        new PlanRoutes().all(),
                        TenantRoutes.all())
                .flatMap(List::stream)
                .toList();
        byResource = routes.stream()
                .collect(Collectors.groupingBy(
                        route -> resourceOf(route.operation().template())));
    }

    /** Returns the beginning of a path, such as {@code /v1/znodes}. */
    private static String resourceOf(String path) {
        int end = path.indexOf('/', "/v1/".length());
        return end < 0 ? path : path.substring(0, end);
    }

    private static List<Route> login() {
        return List.of(new Route(
                new ApiOperation(
                        "GET",
                        "/v1/login",
                        "readLogin",
                        "Returns whether you are the super user or an operator.",
                        List.of(),
                        ApiOperation.Body.NONE,
                        Replies.json(
                                200,
                                "Login",
                                "The fields super and operator, and whether operators may save and restore backups.")),
                Rights::describe));
    }

    private static List<Route> znodes() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                ApiNames.ZNODES + "/{path}",
                                "readZnode",
                                "Returns the stat and data of a znode, and its children in pages. Can wait for their next change.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.ENCODING,
                                        Parameter.CHILDREN,
                                        Parameter.LIMIT,
                                        Parameter.AFTER,
                                        Parameter.LINEARIZABLE,
                                        Parameter.SINCE,
                                        Parameter.HISTORY,
                                        Parameter.WAIT,
                                        Parameter.IF_MATCH,
                                        Parameter.IF_NONE_MATCH,
                                        Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                                200,
                                                "Znode",
                                                "With Accept: application/octet-stream, only the data. The header Paddock-Zxid has the zxid, also with the status 404.")
                                        .orRaw()
                                        .or(Json.NOT_MODIFIED)),
                        Znodes::get),
                Route.ofWrite(
                        new ApiOperation(
                                "DELETE",
                                ApiNames.ZNODES + "/{path}",
                                "deleteZnode",
                                "Deletes a znode, and on request its descendants.",
                                List.of(Parameter.PATH, Parameter.IF_MATCH, Parameter.RECURSIVE, Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.NONE),
                        Znodes::delete));
    }

    private static List<Route> search() {
        return List.of(new Route(
                new ApiOperation(
                        "GET",
                        "/v1/search/{path}",
                        "findZnodes",
                        "Finds znodes below a znode by a part of their name.",
                        List.of(Parameter.PATH, Parameter.NAME, Parameter.LIMIT, Parameter.AFTER, Parameter.LEASE),
                        ApiOperation.Body.NONE,
                        Replies.json(
                                200,
                                "Found",
                                "The paths, and the number of visited znodes. A search takes at most a second; to continue, request the next"
                                        + " page.")),
                Search::run));
    }

    private static List<Route> writes() {
        return List.of(
                Route.ofWrite(
                        new ApiOperation(
                                "PUT",
                                ApiNames.ZNODES + "/{path}",
                                "putZnode",
                                "Sets the data of a znode, or creates the znode.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.IF_MATCH,
                                        Parameter.IF_NONE_MATCH,
                                        Parameter.PARENTS,
                                        Parameter.CONTAINER,
                                        Parameter.EPHEMERAL,
                                        Parameter.LEASE,
                                        Parameter.TTL,
                                        Parameter.ACL,
                                        Parameter.NULL_DATA),
                                ApiOperation.Body.DATA,
                                Replies.json(200, "Written", "The stat. Status 201 if the znode was created.")
                                        .or(201)),
                        Znodes::put),
                Route.ofWrite(
                        new ApiOperation(
                                "POST",
                                ApiNames.ZNODES + "/{path}",
                                "createZnode",
                                "Creates a znode.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.SEQUENTIAL,
                                        Parameter.PARENTS,
                                        Parameter.CONTAINER,
                                        Parameter.EPHEMERAL,
                                        Parameter.LEASE,
                                        Parameter.TTL,
                                        Parameter.ACL,
                                        Parameter.NULL_DATA),
                                ApiOperation.Body.DATA,
                                Replies.json(201, "Written", "The path with its number, and the stat.")),
                        Znodes::post));
    }

    private static List<Route> copies() {
        return List.of(new Route(
                new ApiOperation(
                        "POST",
                        "/v1/copies/{path}",
                        "copyZnode",
                        "Creates a copy of a znode with its ACL, kind and next sequence number, and on request of its descendants. Leaves out ephemerals.",
                        List.of(Parameter.PATH, Parameter.FROM, Parameter.RECURSIVE, Parameter.LEASE),
                        ApiOperation.Body.NONE,
                        Replies.json(201, "Copied", "The number of copied znodes and of ephemerals.")),
                Copies::copy));
    }

    private static List<Route> acls() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                ACLS,
                                "readAcl",
                                "Returns the ACL of a znode.",
                                List.of(Parameter.PATH, Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                        200,
                                        "Acl",
                                        "The ACL, and your permissions on the znode and its parent. Only users with the permission a see"
                                                + " the hashes of passwords.")),
                        Acls::get),
                new Route(
                        new ApiOperation(
                                "PUT",
                                ACLS,
                                "putAcl",
                                "Replaces the ACL of a znode. Requires the permission a.",
                                List.of(Parameter.PATH, Parameter.DRY_RUN, Parameter.LEASE),
                                ApiOperation.Body.json("AclChange", "The new ACL."),
                                Replies.json(
                                        200,
                                        "Acl",
                                        "The ACL as it is stored, and the permissions that it leaves you.")),
                        Acls::put));
    }

    private static List<Route> trees() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/trees/{path}",
                                "readTree",
                                "Returns a znode and its descendants as of one zxid.",
                                List.of(Parameter.PATH, Parameter.ENCODING, Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                        200, "Tree", "Up to 10,000 znodes and 4 MiB, parents before their children.")),
                        Trees::get),
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/revisions/{path}",
                                "listRevisions",
                                "Returns the recorded changes of one znode in pages, the newest first.",
                                List.of(Parameter.PATH, Parameter.LIMIT, Parameter.AFTER),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                        200,
                                        "Revisions",
                                        "The changes that you may read, with data only for a trusted operator. A page may be empty although next is not null.")),
                        Revisions::get));
    }

    private static List<Route> transactions() {
        return List.of(new Route(
                new ApiOperation(
                        "POST",
                        "/v1/transactions",
                        "runTransaction",
                        "Executes all steps or none.",
                        List.of(Parameter.LEASE),
                        ApiOperation.Body.json(
                                "Transaction",
                                "An object with a list of steps. Each step names its path in create, set, delete or check."
                                        + " The field version is the expected version; encoding is text or base64. A creation may have sequential,"
                                        + " container, ephemeral, ttl and acl."),
                        Replies.json(200, "Results", "An object with a list of results, in the order of the steps.")),
                Transactions::run));
    }

    private static List<Route> imports() {
        return List.of(new Route(
                new ApiOperation(
                        "POST",
                        "/v1/imports",
                        "importZnodes",
                        "Writes znodes in one transaction, and sets their ACLs separately.",
                        List.of(Parameter.DRY_RUN, Parameter.LEASE),
                        ApiOperation.Body.json("Import", "An object with a list of steps."),
                        Replies.json(200, "Imported", "The steps that had nothing to change.")),
                Imports::run));
    }

    private static List<Route> leases() {
        return List.of(
                Route.ofWrite(
                        new ApiOperation(
                                "POST",
                                LEASES,
                                "openLease",
                                "Opens a session for ephemerals.",
                                List.of(Parameter.TIMEOUT),
                                ApiOperation.Body.NONE,
                                Replies.json(201, "Lease", "The lease, which is a secret, and its timeout in ms.")),
                        Leases::open),
                Route.ofWrite(
                        new ApiOperation(
                                "PUT",
                                LEASES,
                                "renewLease",
                                "Resets the timeout of a lease.",
                                List.of(Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.json(200, "Renewal", "The timeout in ms.")),
                        Leases::renew),
                Route.ofWrite(
                        new ApiOperation(
                                "DELETE",
                                LEASES,
                                "closeLease",
                                "Ends a lease, and deletes its ephemerals.",
                                List.of(Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.NONE),
                        Leases::close));
    }

    private static List<Route> locks() {
        return List.of(
                Route.ofWrite(
                        new ApiOperation(
                                "PUT",
                                LOCKS,
                                "acquireLock",
                                "Waits until the lease holds the lock, or leads the election. A repeated call keeps its place in the queue.",
                                List.of(Parameter.PATH, Parameter.WAIT, Parameter.LEASE, Parameter.ACL),
                                new ApiOperation.Body(
                                        ApiNames.RAW,
                                        Schema.BYTES,
                                        "Up to 1024 bytes for those who look at the holder, such as its address."),
                                Replies.json(200, "Held", "The fencing token. The status is 409 if the time is over.")),
                        Contender::acquire),
                Route.ofWrite(
                        new ApiOperation(
                                "DELETE",
                                LOCKS,
                                "releaseLock",
                                "Releases a lock, and keeps the lease.",
                                List.of(Parameter.PATH, Parameter.FENCE, Parameter.LEASE),
                                ApiOperation.Body.NONE,
                                Replies.NONE),
                        Contender::release));
    }

    private static List<Route> changes() {
        return List.of(new Route(
                new ApiOperation(
                        "GET",
                        ApiNames.CHANGES + "/{path}",
                        "followChanges",
                        "Streams all changes of a znode and its descendants, in order.",
                        List.of(Parameter.PATH, Parameter.SINCE, Parameter.HISTORY, Parameter.LAST_EVENT_ID),
                        ApiOperation.Body.NONE,
                        Replies.bytes(
                                ApiNames.EVENTS,
                                "An endless stream of Server-Sent Events. The data of an event without a name is a Change.")),
                ChangeStream::follow));
    }

    List<ApiOperation> operations() {
        return routes.stream().map(Route::operation).toList();
    }

    /** Returns the operation of a request. */
    Route find(String method, String path) throws Failure {
        String wanted = method.equals("HEAD") ? "GET" : method;
        List<String> others = new ArrayList<>();
        for (Route route : byResource.getOrDefault(resourceOf(path), List.of())) {
            if (route.operation().isAt(path)) {
                if (route.operation().method().equals(wanted)) {
                    return route;
                }
                others.add(route.operation().method());
            }
        }
        throw others.isEmpty()
                ? new Failure(404, "NoOperation", "there is no such operation; " + DOCUMENT + " lists them")
                : Failure.wrongMethod(others);
    }
}
