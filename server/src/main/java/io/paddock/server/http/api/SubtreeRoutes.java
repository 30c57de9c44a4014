package io.paddock.server.http.api;

import static io.paddock.server.http.api.Schema.FLAG;
import static io.paddock.server.http.api.Schema.INT;
import static io.paddock.server.http.api.Schema.TEXT;
import static io.paddock.server.http.api.Schema.field;
import static io.paddock.server.http.api.Schema.listOf;
import static io.paddock.server.http.api.Schema.named;
import static io.paddock.server.http.api.Schema.object;

import io.paddock.server.http.api.ApiOperation.Body;
import io.paddock.server.http.api.ApiOperation.Replies;
import java.util.List;
import java.util.Map;

/** The operations of {@link Matches}, {@link Queues}, {@link Listings} and {@link SubtreeAcls}, and their schemas. */
final class SubtreeRoutes {
    private SubtreeRoutes() {}

    static List<Route> all() {
        return List.of(
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/matches/{path}",
                                "findText",
                                "Finds the znodes of a subtree by a part of their path, and on request of their value.",
                                List.of(Parameter.PATH, Parameter.TEXT, Parameter.VALUES, Parameter.LIMIT),
                                Body.NONE,
                                Replies.json(200, "Matches", "The paths as of one zxid. A search takes at most 10 s.")),
                        Matches::ofText),
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/queues/{path}",
                                "findQueues",
                                "Finds the znodes of a subtree that have sequential ephemerals, as locks and elections do.",
                                List.of(Parameter.PATH, Parameter.PATH_PART, Parameter.AFTER, Parameter.LIMIT),
                                Body.NONE,
                                Replies.json(200, "Queues", "A page, ordered by path. A search takes at most 10 s.")),
                        Queues::find),
                new Route(
                        new ApiOperation(
                                "GET",
                                "/v1/listings/{path}",
                                "listChildren",
                                "Returns children with previews by their position, and counts those that match a filter.",
                                List.of(
                                        Parameter.PATH,
                                        Parameter.NAME_PART,
                                        Parameter.OFFSET,
                                        Parameter.START,
                                        Parameter.LIMIT),
                                Body.NONE,
                                Replies.json(200, "Listing", "A page, ordered by name.")),
                        Listings::get),
                new Route(
                        new ApiOperation(
                                "PUT",
                                "/v1/subtree-acls/{path}",
                                "putSubtreeAcl",
                                "Replaces the ACLs of a znode and its descendants. Requires the permissions r and a on all.",
                                List.of(Parameter.PATH, Parameter.DRY_RUN),
                                Body.json("AclChange", "The new ACL. The version is that of the top znode."),
                                Replies.json(200, "SubtreeAcl", "The ACL as it is stored, and what it has replaced.")),
                        SubtreeAcls::put));
    }

    static void addSchemasTo(Map<String, Schema> all) {
        all.put(
                "Matches",
                object(
                        field("paths", listOf(TEXT)),
                        field("visited", INT),
                        field("complete", FLAG.meaning("False if the limit or the time has ended the search."))));
        all.put(
                "Queues",
                object(
                        field("paths", listOf(TEXT)),
                        field("visited", INT),
                        field(
                                "complete",
                                FLAG.meaning("False if the time has ended the search. Search a smaller subtree then.")),
                        field("next", TEXT.orNull().meaning("For the parameter after, or null on the last page."))));
        all.put(
                "Listing",
                object(
                        field("offset", INT.meaning("The number of matching children before this page.")),
                        field("count", INT.meaning("The number of all matching children.")),
                        field("children", listOf(named("Child")))));
        all.put(
                "SubtreeAcl",
                object(
                        field("acl", listOf(named("AclEntry"))),
                        field("granted", TEXT.meaning("The permissions that the ACL leaves you.")),
                        field("znodes", INT),
                        field("changed", INT.meaning("The number of znodes that had another ACL.")),
                        field("complete", FLAG.meaning("False if clients have kept creating znodes with other ACLs.")),
                        field("warnings", listOf(TEXT))));
    }
}
