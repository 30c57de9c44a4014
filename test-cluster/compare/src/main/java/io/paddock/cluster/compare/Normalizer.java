package io.paddock.cluster.compare;

import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Makes the transcripts of two servers comparable: replaces zxids by ranks, session ids by names, and times by their
 * relation to each other. Owned by one thread; for one transcript.
 */
final class Normalizer {
    /*
     * The rank keeps exactly what a client may rely on: which zxids are equal and which is higher. Zxids of 0 and below
     * have special meanings and stay unchanged. Zxids from before the run are counted backwards from its start, so that
     * a write that an ensemble makes while it starts does not shift all later ranks.
     *
     * When a change removes all ephemerals of a session, ZooKeeper sends its events in the order of a hash set, so
     * these events are sorted. All other events stay in the order of arrival.
     */
    /** The prefix of the rank of a zxid from before the run. */
    static final String BEFORE = "before-";

    /** The times of a znode whose mtime is later than its ctime although its mzxid equals its czxid. */
    static final String UNMODIFIED_BUT_LATER = "wrong:differ-though-unmodified";

    /** The times of a znode that was modified after its creation. */
    static final String IN_ORDER = "inOrder";

    private final List<Long> zxids;
    private final int zxidsBefore;
    private final Map<Long, String> sessions;

    private Normalizer(List<Long> zxids, int zxidsBefore, Map<Long, String> sessions) {
        this.zxids = zxids;
        this.zxidsBefore = zxidsBefore;
        this.sessions = sessions;
    }

    /**
     * Returns the transcript in comparable form.
     *
     * @param firstZxid the zxid with which the run began
     * @param sessions the name of each session id of the run
     */
    static Transcript normalize(Transcript raw, long firstZxid, Map<Long, String> sessions) {
        TreeSet<Long> zxids = new TreeSet<>();
        raw.observations().stream()
                .flatMap(List::stream)
                .flatMap(each -> each.values().stream())
                .filter(value -> value.type() == Value.Type.ZXID)
                .map(value -> Long.parseLong(value.text()))
                .filter(zxid -> zxid > 0)
                .forEach(zxids::add);
        Normalizer normalizer =
                new Normalizer(List.copyOf(zxids), zxids.headSet(firstZxid).size(), sessions);
        Script script = raw.script();
        List<List<Observation>> steps = new ArrayList<>();
        for (int i = 0; i < raw.observations().size(); i++) {
            List<Observation> step = raw.observations().get(i);
            steps.add(normalizer.step(script.steps().get(i).endsSession() ? sortedEvents(step) : step));
        }
        return new Transcript(script, steps);
    }

    private static List<Observation> sortedEvents(List<Observation> step) {
        List<Observation> sorted = new ArrayList<>();
        List<Observation> run = new ArrayList<>();
        for (Observation each : step) {
            if (!run.isEmpty() && !isSameChange(run.get(0), each)) {
                drain(run, sorted);
            }
            run.add(each);
        }
        drain(run, sorted);
        return sorted;
    }

    private static boolean isSameChange(Observation first, Observation next) {
        return first.what().equals(Observation.EVENT)
                && next.what().equals(Observation.EVENT)
                && first.session().equals(next.session())
                && first.value("zxid").equals(next.value("zxid"));
    }

    private static void drain(List<Observation> run, List<Observation> sorted) {
        run.sort(Comparator.comparing(Observation::text));
        sorted.addAll(run);
        run.clear();
    }

    private List<Observation> step(List<Observation> step) {
        return step.stream()
                .map(each -> new Observation(each.session(), each.what(), values(each.values())))
                .toList();
    }

    private List<Value> values(List<Value> values) {
        List<Value> normal = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            Value value = values.get(i);
            switch (value.type()) {
                case PLAIN -> normal.add(value);
                case ZXID -> normal.add(Value.plain(value.name(), rank(Long.parseLong(value.text()))));
                case SESSION -> normal.add(Value.plain(value.name(), session(Long.parseLong(value.text()))));
                case TIME -> {
                    if (value.name().endsWith("mtime")) {
                        String prefix = value.name().substring(0, value.name().length() - "mtime".length());
                        normal.add(Value.plain(prefix + "times", times(values.subList(i - 3, i + 1))));
                    }
                }
            }
        }
        return normal;
    }

    private String rank(long zxid) {
        if (zxid <= 0) {
            return Long.toString(zxid);
        }
        int place = Collections.binarySearch(zxids, zxid) - zxidsBefore;
        return place < 0 ? BEFORE + -place : "#" + (place + 1);
    }

    private String session(long id) {
        return id == 0 ? "none" : sessions.getOrDefault(id, "unknown");
    }

    /** The values are those with which a stat begins: czxid, mzxid, ctime and mtime. */
    private static String times(List<Value> stat) {
        boolean isUnmodified = stat.get(0).text().equals(stat.get(1).text());
        long created = Long.parseLong(stat.get(2).text());
        long modified = Long.parseLong(stat.get(3).text());
        if (created == 0 && modified == 0) {
            return "zero";
        }
        if (isUnmodified) {
            return created == modified ? "equal" : UNMODIFIED_BUT_LATER;
        }
        return created <= modified ? IN_ORDER : "wrong:modified-before-created";
    }
}
