package io.paddock.server.http.api;

import io.paddock.server.http.api.ApiOperation.Replies;
import java.util.List;
import java.util.stream.Stream;

/** The operations of {@link Ensemble}. */
final class EnsembleRoutes {

    private static final String SESSIONS = "/v1/sessions";
    private static final String BACKUPS = "/v1/backups";

    private EnsembleRoutes() {}

    static List<Route> all() {
        return Stream.of(servers(), sessions(), clients(), backups())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> servers() {
        return List.of(
                read(
                        "/v1/servers",
                        "listServers",
                        "Returns the role and figures of each server, and the last elections.",
                        List.of(),
                        Replies.json(
                                200,
                                "Servers",
                                "Counters start at 0 when a server starts. A server that does not answer has no figures."),
                        Ensemble::servers),
                read(
                        "/v1/health",
                        "readHealth",
                        "Returns whether the ensemble serves, how many more servers it can lose, and its problems.",
                        List.of(),
                        Replies.json(
                                200,
                                "Health",
                                "The health as this server sees it. The status is 200 for an unhealthy ensemble too."),
                        Diagnosis::health),
                read(
                        "/v1/top",
                        "readTop",
                        "Returns the clients and subtrees with the most requests, bytes and watches.",
                        List.of(),
                        Replies.json(
                                200,
                                "Top",
                                "Estimates for the last half minute on all servers, without the paths that ACLs hide from you."),
                        Diagnosis::top));
    }

    private static List<Route> sessions() {
        return List.of(
                read(
                        SESSIONS,
                        "listSessions",
                        "Returns the sessions in pages.",
                        List.of(Parameter.LIMIT, Parameter.AFTER),
                        Replies.json(200, "Sessions", "The sessions, ordered by id."),
                        Ensemble::sessions),
                read(
                        SESSIONS + "/{session}",
                        "readSession",
                        "Returns a session with its ephemerals and watches.",
                        List.of(Parameter.SESSION),
                        Replies.json(
                                200,
                                "Session",
                                "The counts of paths, and those of the first 1000 that you could find by listing children."
                                        + " answers is false if the client's server is silent; address and watches are then empty."),
                        Ensemble::session),
                new Route(
                        new ApiOperation(
                                "DELETE",
                                SESSIONS + "/{session}",
                                "endSession",
                                "Ends a session and deletes its ephemerals. Only for operators.",
                                List.of(Parameter.SESSION),
                                ApiOperation.Body.NONE,
                                Replies.NONE),
                        Ensemble::endSession),
                read(
                        "/v1/watches/{path}",
                        "listWatchers",
                        "Returns the sessions that watch a znode. Requires the permission r on it.",
                        List.of(Parameter.PATH),
                        Replies.json(
                                200,
                                "Watchers",
                                "The number of sessions, and up to 1000 per server. silentServers lists servers that did not answer."),
                        Ensemble::watchers));
    }

    private static List<Route> clients() {
        return List.of(
                read(
                        "/v1/locks/{path}",
                        "readLock",
                        "Returns the holders and waiters among the children of a znode. Requires the permission r on it. Can wait for their next change.",
                        List.of(Parameter.PATH, Parameter.SINCE, Parameter.HISTORY, Parameter.WAIT),
                        Replies.json(
                                200,
                                "Lock",
                                "The first 100 contenders in order. One that you may not read has no time and no session."),
                        Locks::read),
                read(
                        ClientLimits.PATH,
                        "listLimits",
                        "Returns the limits for users and address ranges. Only for operators.",
                        List.of(),
                        Replies.json(
                                200,
                                "Limits",
                                "The limits in force, with the number of connections that each matches."),
                        ClientLimits::list),
                new Route(
                        new ApiOperation(
                                "PUT",
                                ClientLimits.PATH,
                                "putLimit",
                                "Slows or blocks a user or an address range on all servers. Only for operators.",
                                List.of(),
                                ApiOperation.Body.json(
                                        "NewLimit", "The limit, which replaces one for the same client."),
                                Replies.NONE),
                        ClientLimits::put),
                new Route(
                        new ApiOperation(
                                "DELETE",
                                ClientLimits.PATH,
                                "deleteLimit",
                                "Removes a limit. Only for operators.",
                                List.of(Parameter.CLIENT),
                                ApiOperation.Body.NONE,
                                Replies.NONE),
                        ClientLimits::delete));
    }

    private static List<Route> backups() {
        return List.of(
                read(
                        BACKUPS + "/current",
                        "downloadBackup",
                        "Returns a backup of the current tree. Only for operators.",
                        List.of(),
                        Replies.bytes(ApiNames.RAW, "A file for the shell's snapshot restore."),
                        BackupDownload::begin),
                read(
                        BACKUPS,
                        "listBackups",
                        "Returns the backups that the servers have saved.",
                        List.of(),
                        Replies.json(
                                200,
                                "Backups",
                                "The files of this server, the newest first, and why its last backup failed, if it did. others has the"
                                        + " files of the other servers."),
                        Ensemble::backups),
                new Route(
                        new ApiOperation(
                                "POST",
                                BACKUPS,
                                "saveBackup",
                                "Starts a backup of the whole tree on this server. Only for operators.",
                                List.of(),
                                ApiOperation.Body.NONE,
                                Replies.json(
                                        202,
                                        "Backups",
                                        "The same as listBackups. saving is true until the backup is complete or has failed.")),
                        Ensemble::save));
    }

    private static Route read(
            String template,
            String name,
            String summary,
            List<Parameter> parameters,
            Replies replies,
            Route.Handler handler) {
        return new Route(
                new ApiOperation("GET", template, name, summary, parameters, ApiOperation.Body.NONE, replies), handler);
    }
}
