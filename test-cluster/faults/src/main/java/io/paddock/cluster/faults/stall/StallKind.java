package io.paddock.cluster.faults.stall;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** The things that a stall stops. */
public enum StallKind {
    THREAD(5, "one thread, drawn from those that run; thread=TEXT draws from those whose name contains TEXT"),
    POOL(3, "all threads whose names differ only in numbers; pool=TEXT as above"),
    PROCESS(1, "the whole process"),
    VOLUME(2, "the file system with the data and the log file"),
    PERF_DATA(1, "the file system with the JVM's hsperfdata"),
    OUTPUT(1, "the reader of the standard output"),
    NAME_SERVER(1, "the name server of all servers, whose look-ups fail"),
    SILENT_NAME_SERVER(1, "the same, but the look-ups hang"),
    RAFT_PORT(1, "packets to the Raft port"),
    PEER_PORT(1, "packets to the peer port"),
    INBOUND(1, "connections to the server, which break; its own ones work"),
    NEW_CONNECTIONS(1, "only new connections to the server"),
    REFUSED(3, "all connections between the server and the others, which break and are refused"),
    CUT_OFF(2, "packets from and to the server"),
    SENDING(1, "packets from the server"),
    RECEIVING(1, "packets to the server"),
    LARGE_PACKETS(1, "packets of more than 1,000 bytes, from and to the server"),
    PAIR(1, "packets between the leader and a follower, two followers, or an observer and the leader");

    private final int weight;
    private final String meaning;

    StallKind(int weight, String meaning) {
        this.weight = weight;
        this.meaning = meaning;
    }

    /** Returns all kinds, each as often as the draw prefers it. */
    static List<StallKind> weighted() {
        return Arrays.stream(values())
                .flatMap(kind -> Collections.nCopies(kind.weight, kind).stream())
                .toList();
    }

    boolean stopsNames() {
        return this == NAME_SERVER || this == SILENT_NAME_SERVER;
    }

    boolean stopsThreads() {
        return this == THREAD || this == POOL;
    }

    /** Returns the name on the command line and in the report. */
    public String title() {
        return Stall.word(this);
    }

    /** Returns the description for the help text. */
    public String meaning() {
        return meaning;
    }
}
