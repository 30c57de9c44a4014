package io.paddock.raft;

import java.util.List;

/**
 * The end of the log of a server that does not run.
 *
 * @param last the last entry, committed or not
 * @param currentTerm the newest term that the server has seen
 * @param members the members as of the last entry; empty if the log has none
 */
public record LogEnd(LogPosition last, long currentTerm, List<RaftMember> members) {}
