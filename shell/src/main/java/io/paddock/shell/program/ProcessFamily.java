package io.paddock.shell.program;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A program and all processes that stem from it. Owned by one thread.
 *
 * <p>A process group would not do: daemons leave it, and a program in a group of its own cannot read the terminal.
 * Instead, a member is any process that has inherited a marker in its environment, or was once seen below a member.
 */
final class ProcessFamily {
    private static final long POLL_MS = 20;

    private final String marker;
    private final Set<ProcessHandle> members = new LinkedHashSet<>();

    /** @param marker the name of an environment variable that only this family has */
    ProcessFamily(String marker) {
        this.marker = marker + "=";
    }

    void add(ProcessHandle member) {
        members.add(member);
    }

    /** Records the current descendants, which stay members when their parents end. */
    void followDescendants() {
        members.removeIf(member -> !isRunning(member));
        for (ProcessHandle member : List.copyOf(members)) {
            if (member.parent().filter(members::contains).isEmpty()) {
                member.descendants().filter(ProcessFamily::isRunning).forEach(members::add);
            }
        }
    }

    /** Returns the running members, parents first: a script must not start its next step when the current one ends. */
    List<ProcessHandle> find() {
        // ProcessHandle.allProcesses would read a second file of each process.
        for (String name : Objects.requireNonNullElse(new File("/proc").list(), new String[0])) {
            if (Character.isDigit(name.charAt(0)) && isMarked(name)) {
                // The second look makes sure that the handle is not that of a later process with this number.
                Optional<ProcessHandle> process = ProcessHandle.of(Long.parseLong(name));
                if (process.isPresent() && isMarked(name)) {
                    members.add(process.get());
                }
            }
        }
        if (members.isEmpty()) {
            return List.of();
        }
        followDescendants();
        record Ranked(ProcessHandle process, long depth) {}
        return members.stream()
                .map(member -> new Ranked(member, depth(member)))
                .sorted(Comparator.comparingLong(Ranked::depth))
                .map(Ranked::process)
                .toList();
    }

    private boolean isMarked(String pid) {
        return read(pid, "environ").contains(marker);
    }

    private static long depth(ProcessHandle process) {
        return Stream.iterate(process.parent(), Optional::isPresent, above -> above.flatMap(ProcessHandle::parent))
                .count();
    }

    /**
     * Sends SIGTERM, and SIGKILL at {@code killAtNanos} or after an interruption. Returns when all members have ended,
     * except for those that this user may not signal.
     */
    void stop(long killAtNanos) throws InterruptedException {
        find().forEach(ProcessHandle::destroy);
        try {
            awaitEnd(killAtNanos);
        } finally {
            // A member may fork between the search and the signal.
            while (!kill().isEmpty()) {
                TimeUnit.MILLISECONDS.sleep(POLL_MS);
            }
        }
    }

    /** Waits until all members have ended, or until this time. Returns whether they have. */
    boolean awaitEnd(long untilNanos) throws InterruptedException {
        List<ProcessHandle> running = find();
        while (!running.isEmpty() && untilNanos - System.nanoTime() > 0) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            if (running.stream().noneMatch(ProcessFamily::isRunning)) {
                running = find();
            }
        }
        return running.isEmpty();
    }

    private List<ProcessHandle> kill() {
        List<ProcessHandle> signalled = new ArrayList<>();
        for (ProcessHandle member : find()) {
            if (member.destroyForcibly()) {
                signalled.add(member);
            }
        }
        return signalled;
    }

    /** Java counts a zombie as alive, and neither a paused shell nor the first process of some containers reaps one. */
    static boolean isRunning(ProcessHandle process) {
        String status = read(Long.toString(process.pid()), "status");
        return process.isAlive() && !(status.contains("\nState:\tZ") && status.contains("\nThreads:\t1\n"));
    }

    private static String read(String pid, String file) {
        try (InputStream in = new FileInputStream("/proc/" + pid + "/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException unreadable) {
            // The process has ended or belongs to another user, or this is not Linux.
            return "";
        }
    }
}
