package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.compare.report.Effect;
import java.util.List;

/**
 * The points in which two correct systems may differ, those with the gravest effect on an application first. Each
 * explanation summarizes a part of docs/zookeeper/compare.md#zab-and-raft.
 */
enum Question {
    STALE_SYNC(
            "A read after sync returned old data",
            "Did a read after sync return old data?",
            "ZooKeeper documents that sync is not a quorum operation. It calls this situation unlikely in practice. In Paddock, a quorum confirms each sync."),
    HOLDER_WARNED(
            "Each lock holder was disconnected before the next client got its lock",
            "Was each holder disconnected before the next client got its lock?",
            "ZooKeeper does not promise that: a server that is cut off can keep its clients for syncLimit ticks, whatever their timeouts. Paddock promises it to a running client. A paused one needs a fencing token."),
    UNCOMMITTED_SURVIVES(
            "A write that got no reply from the old leader took effect",
            "Did the write that only the old leader had take effect?",
            "A write without a reply may take effect or not, but on all servers alike."),
    LOCK_KEPT(
            "A holder kept its lock during the fault",
            "Did a holder keep its lock?",
            "These holders know only one server, so they keep their locks only while it reports to the leader. Paddock needs the peer port for that. ZooKeeper uses that port only for elections."),
    FOLLOWER_WRITES(
            "A client of a follower could write during the fault",
            "Could a client of a follower write during the fault?",
            "ZooKeeper promises no time for that. Paddock promises a pause of at most 1.5 ticks, but not on an overloaded machine."),
    WRITES_ANSWERED(
            "Every write in flight got its reply",
            "Were all writes in flight answered?",
            "After a lost connection, a client must find out which writes took effect. A follower of Paddock sends them to the new leader, which applies each once."),
    CONNECTION_SURVIVES(
            "A client of a follower kept its connection during the election",
            "Did a client of a follower keep its connection?",
            "ZooKeeper's followers disconnect their clients for an election. Paddock's keep them."),
    REPLACED_IN_TIME(
            "Another server took over during the partition",
            "Did another server take over during the partition?",
            "Neither system promises a time for an election, and the old leader's messages can delay it."),
    STALLED_LEADER_REPLACED(
            "A leader with a stalled disk was replaced",
            "Was the leader with the stalled disk replaced?",
            "Both commit with the disks of the followers. ZooKeeper's leader stays, and Paddock's transfers the leadership."),
    LAGGING_REJECTS(
            "A server that was behind closed a new connection soon",
            "Did the server that is behind close the connection soon?",
            "ZooKeeper rejects such a client, which then tries another server. Paddock first tries to catch up, for an eighth of a tick.");

    private final String event;
    private final String text;
    private final String explanation;

    Question(String event, String text, String explanation) {
        this.event = event;
        this.text = text;
        this.explanation = explanation;
    }

    /** Describes that only one of two systems gave the answer yes. */
    Effect effect(String yes, String no) {
        return new Effect(List.of(values()).indexOf(this), event + " with " + yes + ", but not with " + no);
    }

    String text() {
        return text;
    }

    String explanation() {
        return explanation;
    }
}
