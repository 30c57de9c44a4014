package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.List;
import java.util.stream.Collectors;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Observes fsyncs with the flight recorder. It does not simulate a power loss. */
class TestFsync extends ScriptedServerBase {

    @Test
    void aVoteSyncsItsDirectory() throws Throwable {
        start("abc");

        List<Path> synced = syncedBy(() -> assertTrue(votesFor("b", 2, FIRST)));

        assertTrue(synced.contains(current().resolve("raft-meta.tmp")));
        assertTrue(synced.contains(current()), "A vote is granted before its rename is durable");
    }

    @Test
    void aNewSegmentSyncsItsDirectory() throws Throwable {
        start("abc");
        assertTrue(append("b", 1, null, -1));

        List<Path> synced = syncedBy(() -> assertTrue(append("b", 1, null, -1, entry(1, 0))));

        assertTrue(synced.contains(current().resolve("log_inprogress_0")));
        assertTrue(synced.contains(current()), "An entry is acknowledged before the name of its segment is durable");
    }

    @Test
    void aStartSyncsTheOpenSegment() throws Throwable {
        startAsFollower("abc");
        stop();
        Path segment = current().resolve("log_inprogress_0");
        // Leaves the content in the page cache, as a killed process does.
        Files.write(segment, Files.readAllBytes(segment));

        List<Path> synced = syncedBy(this::restart);

        assertEquals(0, server.getRaftLog().getFlushIndex());
        assertTrue(synced.contains(segment), "A start counts the open segment as durable without an fsync");
    }

    private List<Path> syncedBy(Executable action) throws Throwable {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            action.execute();
            recording.stop();
            recording.dump(events);
        }
        return RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .map(event -> Paths.get(event.getString("path")))
                .collect(Collectors.toList());
    }
}
