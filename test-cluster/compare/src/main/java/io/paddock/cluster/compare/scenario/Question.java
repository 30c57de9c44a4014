package io.paddock.cluster.compare.scenario;

/** The points in which two correct systems may differ. Each explanation summarizes a part of docs/learn/zab-and-raft.md. */
enum Question {
    CONNECTION_SURVIVES(
            "Did a client of a follower keep its connection?",
            "ZooKeeper's followers disconnect their clients for an election. Paddock's keep them."),
    REPLACED_IN_TIME(
            "Did another server take over during the partition?",
            "Neither system promises a time for an election, and the old leader's messages can delay it."),
    WRITES_ANSWERED(
            "Were all writes in flight answered?",
            "After a lost connection, a client must find out which writes took effect. A follower of Paddock sends them to the new leader, which applies each once."),
    UNCOMMITTED_SURVIVES(
            "Did the write that only the old leader had take effect?",
            "A write without a reply may take effect or not, but on all servers alike."),
    STALE_SYNC(
            "Did a read after sync return old data?",
            "ZooKeeper documents that sync is not a quorum operation. It calls this situation unlikely in practice. Paddock's sync goes through the log."),
    LAGGING_REJECTS(
            "Did the server that is behind close the connection at once?",
            "ZooKeeper rejects such a client, which then tries another server. Paddock lets it wait."),
    HOLDER_WARNED(
            "Was the old holder disconnected before the next client got the lock?",
            "Both systems disconnect the clients of a server that is cut off, but a slow server or client can be too late. Use a fencing token."),
    STALLED_LEADER_REPLACED(
            "Was the leader with the stalled disk replaced?",
            "ZooKeeper's leader stays, and commits with the disks of its followers. Paddock pauses writes and transfers the leadership.");

    private final String text;
    private final String explanation;

    Question(String text, String explanation) {
        this.text = text;
        this.explanation = explanation;
    }

    String text() {
        return text;
    }

    String explanation() {
        return explanation;
    }
}
