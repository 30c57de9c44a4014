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
            "ZooKeeper documents that sync is not a quorum operation. It calls this situation unlikely in practice. In Paddock, a quorum confirms each sync."),
    LAGGING_REJECTS(
            "Did the server that is behind close the connection soon?",
            "ZooKeeper rejects such a client, which then tries another server. Paddock first tries to catch up, for an eighth of a tick."),
    HOLDER_WARNED(
            "Was each holder disconnected before the next client got its lock?",
            "ZooKeeper does not promise that: a server that is cut off can keep its clients for syncLimit ticks, whatever their timeouts. Paddock promises it to a running client. A paused one needs a fencing token."),
    LOCK_KEPT(
            "Did a holder keep its lock?",
            "These holders know only one server, so they keep their locks only while it reports to the leader. Paddock needs the peer port for that. ZooKeeper uses that port only for elections."),
    STALLED_LEADER_REPLACED(
            "Was the leader with the stalled disk replaced?",
            "Both commit with the disks of the followers. ZooKeeper's leader stays, and Paddock's transfers the leadership."),
    FOLLOWER_WRITES(
            "Could a client of a follower write during the fault?",
            "ZooKeeper promises no time for that. Paddock promises a pause of at most 1.5 ticks, but not on an overloaded machine.");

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
