package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/** A request that failed: the HTTP status, ZooKeeper's name of the error, and an explanation. */
final class Failure extends Exception {

    static final int CONFLICT = 409;
    static final int LOGIN = 401;
    static final int PRECONDITION_FAILED = 412;
    static final int TOO_LONG = 413;
    static final int BUSY = 429;
    static final int UNAVAILABLE = 503;
    static final int NO_SPACE = 507;

    private static final long serialVersionUID = 1;
    private static final Pattern FIRST_LETTERS = Pattern.compile("_?([A-Z])([A-Z]*)");

    private static final int NO_STEP = -1;

    private final int status;
    private final String error;
    private final int step;
    private final transient Map<String, String> headers;

    Failure(int status, String error, String message) {
        this(status, error, message, NO_STEP);
    }

    private Failure(int status, String error, String message, int step) {
        this(status, error, message, step, Map.of());
    }

    private Failure(int status, String error, String message, int step, Map<String, String> headers) {
        super(message, null, false, false);
        this.status = status;
        this.error = error;
        this.step = step;
        this.headers = headers;
    }

    /** Returns a failure because the request itself is wrong. */
    static Failure badRequest(String message) {
        return new Failure(400, nameOf(ErrorCode.BAD_ARGUMENTS), message);
    }

    /** Returns the failure of a request whose path has only operations with other methods. */
    static Failure wrongMethod(List<String> methods) {
        String allowed = String.join(", ", methods).replace("GET", "GET, HEAD");
        return new Failure(405, "NoOperation", "the allowed methods are " + allowed, NO_STEP, Map.of("allow", allowed));
    }

    /** Returns the headers that belong to the status. */
    Map<String, String> headers() {
        return headers;
    }

    /** Returns the failure of a request that needs all of a subtree, of which the caller may not read this znode. */
    static Failure unreadable(String path, String consequence) {
        return new Failure(403, nameOf(ErrorCode.NO_AUTH), "you may not read " + path + ", so " + consequence);
    }

    /** Returns the failure for an error of the server. */
    static Failure of(ErrorCode error) {
        return new Failure(statusOf(error), nameOf(error), messageOf(error));
    }

    /** Returns this failure for a server with access rules, whose denials have the same error as those of an ACL. */
    Failure withAccessRules() {
        return error.equals(nameOf(ErrorCode.NO_AUTH))
                ? new Failure(status, error, "no access rule grants this, or " + getMessage(), step)
                : this;
    }

    /** Returns this failure with the real reason if it is a rejection of growth, which has the error code of a quota. */
    Failure whileDisksAreFull(String reason) {
        return error.equals(nameOf(ErrorCode.QUOTA_EXCEEDED))
                ? new Failure(NO_SPACE, error, "the ensemble rejects writes that add data, because " + reason, step)
                : this;
    }

    /** Returns a copy whose message begins with the consequence of this failure. */
    Failure causing(String consequence) {
        return new Failure(status, error, consequence + ": " + getMessage(), step);
    }

    /** Returns a copy with another status. */
    Failure withStatus(int other) {
        return new Failure(other, error, getMessage());
    }

    /** Returns a copy for a step of a transaction. The first one has the number 0. */
    Failure atStep(int number) {
        return new Failure(status, error, getMessage(), number);
    }

    /** Returns the step that has failed, if the request is a transaction. */
    OptionalInt step() {
        return step == NO_STEP ? OptionalInt.empty() : OptionalInt.of(step);
    }

    int status() {
        return status;
    }

    /** Returns ZooKeeper's name, such as NoNode. */
    String error() {
        return error;
    }

    /** Returns whether the same request may succeed later. */
    boolean isPassing() {
        return status == BUSY || status == UNAVAILABLE;
    }

    static String nameOf(ErrorCode error) {
        return error == ErrorCode.INVALID_ACL
                ? "InvalidACL"
                : FIRST_LETTERS
                        .matcher(error.name())
                        .replaceAll(word -> word.group(1) + word.group(2).toLowerCase(Locale.ROOT));
    }

    private static int statusOf(ErrorCode error) {
        return switch (error) {
            case BAD_ARGUMENTS, INVALID_ACL, MARSHALLING_ERROR -> 400;
            case AUTH_FAILED, SESSION_CLOSED_REQUIRE_SASL_AUTH -> LOGIN;
            case NO_AUTH, QUOTA_EXCEEDED, RECONFIG_DISABLED -> 403;
            case NO_NODE -> 404;
            case NODE_EXISTS, NOT_EMPTY, NO_CHILDREN_FOR_EPHEMERALS, RECONFIG_IN_PROGRESS -> CONFLICT;
            case BAD_VERSION -> PRECONDITION_FAILED;
            case THROTTLED_OP -> BUSY;
            case UNIMPLEMENTED -> 501;
            case SESSION_EXPIRED,
                    SESSION_MOVED,
                    OPERATION_TIMEOUT,
                    REQUEST_TIMEOUT,
                    NOT_READ_ONLY,
                    NEW_CONFIG_NO_QUORUM -> UNAVAILABLE;
            default -> 500;
        };
    }

    private static String messageOf(ErrorCode error) {
        return switch (error) {
            case BAD_ARGUMENTS -> "the path or another argument is invalid";
            case INVALID_ACL -> "the ACL is invalid";
            case AUTH_FAILED -> "the server does not accept these credentials";
            case NO_AUTH -> "the ACL does not permit this";
            case QUOTA_EXCEEDED -> "this would exceed a quota";
            case NO_NODE -> "the znode or its parent does not exist";
            case NODE_EXISTS -> "the znode exists already";
            case NOT_EMPTY -> "the znode has children; recursive=true deletes them too";
            case NO_CHILDREN_FOR_EPHEMERALS -> "the parent is ephemeral, so it cannot have children";
            case BAD_VERSION -> "the znode has a different version";
            case THROTTLED_OP -> "the server has no memory for this; retry later";
            case UNIMPLEMENTED -> "the settings of the server or the format of the ensemble do not allow this";
            case SESSION_EXPIRED, SESSION_MOVED -> "the session has ended";
            default -> "the server refused the request";
        };
    }
}
