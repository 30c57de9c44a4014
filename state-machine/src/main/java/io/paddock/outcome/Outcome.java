package io.paddock.outcome;

import java.util.List;

/**
 * The outcome of a request.
 *
 * @param zxid its zxid, or the previous one if the command takes none
 * @param error OK, or the reason for the refusal. A failed multi has an error here and still has the results of its
 *     parts
 * @param result the contents of the reply
 * @param changes the changes that may trigger watches, in order
 * @param closed the session that it closed or expired, or began to, or 0
 */
public record Outcome(long zxid, ErrorCode error, Result result, List<Change> changes, long closed) {}
