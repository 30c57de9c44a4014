package io.paddock.provision;

import io.paddock.provision.tree.Batches;
import io.paddock.provision.tree.FetchedZnode;
import io.paddock.provision.tree.Tree;
import io.paddock.provision.tree.ZnodePaths;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;

/**
 * Continues the numbering of sequential znodes in a copy. Otherwise a queue would lose its order and then fail with
 * NodeExists, and a new holder of a lock would have a smaller number than earlier ones.
 *
 * <p>In ZooKeeper, no request raises the number. Each child that is created and deleted uses up one.
 */
public final class Sequences {
    /** The name of the znodes that use up numbers. */
    public static final String PASSING = ".paddock-sequence";

    /** The source has no number, so the names of new children decide. */
    static final int NOT_GIVEN = -1;

    private static final Pattern NUMBER = Pattern.compile("(?<!\\d)\\d{10}$");

    /** A server needs a few seconds for this many. A larger number in a name is probably a time. */
    private static final int MANY = 100_000;

    private static final int STEP_NUMBERS_MAX = 100;

    private Sequences() {}

    /**
     * Returns the writes by path, with the numbers of new znodes, and with a step for each existing one that is behind.
     *
     * @param given the numbers in the source, by path
     * @param isAtOnce whether one request raises a number
     */
    static List<PlanStep> added(
            List<PlanStep> writes,
            Map<String, Integer> given,
            Map<String, FetchedZnode> actual,
            boolean isAtOnce,
            List<String> warnings) {
        Map<String, Integer> births = births(writes);
        Map<String, PlanStep> created = new LinkedHashMap<>();
        List<PlanStep> steps = new ArrayList<>();
        for (PlanStep write : writes) {
            if (write.kind() == PlanStep.Kind.CREATE) {
                created.put(write.path(), write);
            } else {
                steps.add(write);
            }
        }
        Map<String, Long> wanted = afterNames(created.keySet());
        wanted.keySet().removeIf(path -> !created.containsKey(path) && !actual.containsKey(path));
        given.forEach((path, number) -> wanted.put(path, (long) number));
        wanted.forEach((path, number) -> {
            PlanStep creation = created.get(path);
            State before = creation == null
                    ? State.of(actual.get(path))
                    : creation.after().withSequence(0);
            long reached = (long) before.sequence() + births.getOrDefault(path, 0);
            boolean isEmpty = !births.containsKey(path)
                    && (creation != null || actual.get(path).stat().getNumChildren() == 0);
            long next = number;
            if (next <= reached) {
                return;
            }
            if (!isAtOnce && isEmpty && before.kind().mode().isContainer() && next > STEP_NUMBERS_MAX) {
                // The server could delete it between two transactions.
                warnings.add("the empty container " + path + " does not keep its sequence number");
                next = STEP_NUMBERS_MAX;
            } else if (next - reached > MANY && !given.containsKey(path)) {
                warnings.add("sequential znodes below " + path + " do not continue after " + (next - 1)
                        + "; set $sequence if they must");
                next = reached;
            } else if (!isAtOnce && next - reached > MANY) {
                warnings.add("the sequence number of " + path + " takes " + 2 * (next - reached)
                        + " operations; --no-numbers skips them");
            }
            State after = before.withSequence((int) next);
            if (creation != null) {
                created.put(path, new PlanStep(PlanStep.Kind.CREATE, path, State.ABSENT, after, creation.isSecret()));
            } else if (next > reached) {
                steps.add(new PlanStep(PlanStep.Kind.SET_SEQUENCE, path, before, after, false));
            }
        });
        steps.addAll(created.values());
        steps.sort(Comparator.comparing(PlanStep::path, ZnodePaths.ORDER));
        return steps;
    }

    private static Map<String, Long> afterNames(Collection<String> paths) {
        Map<String, Long> wanted = new TreeMap<>();
        for (String path : paths) {
            Matcher number = NUMBER.matcher(ZnodePaths.name(path));
            if (number.find()) {
                wanted.merge(ZnodePaths.parent(path), Long.parseLong(number.group()) + 1, Math::max);
            }
        }
        return wanted;
    }

    private static Map<String, Integer> births(List<PlanStep> steps) {
        Map<String, Integer> births = new HashMap<>();
        for (PlanStep step : steps) {
            if (step.kind() == PlanStep.Kind.CREATE && !step.path().equals("/")) {
                births.merge(ZnodePaths.parent(step.path()), 1, Integer::sum);
            }
        }
        return births;
    }

    /** Returns how many numbers remain to be used up after the creations, by the path of the parent. */
    static Map<String, Integer> missing(List<PlanStep> steps) {
        Map<String, Integer> births = births(steps);
        Map<String, Integer> missing = new LinkedHashMap<>();
        for (PlanStep step : steps) {
            long count =
                    (long) step.after().sequence() - step.before().sequence() - births.getOrDefault(step.path(), 0);
            if (count > 0) {
                missing.put(step.path(), (int) count);
            }
        }
        return missing;
    }

    /** Returns the numbers that the steps ask for beyond their creations, by the path of the parent. */
    static Map<String, Integer> targets(List<PlanStep> steps) {
        Map<String, Integer> targets = new LinkedHashMap<>();
        steps.forEach(step -> targets.merge(step.path(), step.after().sequence(), Math::max));
        targets.keySet().retainAll(missing(steps).keySet());
        return targets;
    }

    /** Like {@link #targets}, and with the parents that only the creation of numbered children would take far enough. */
    static Map<String, Integer> usedBefore(List<PlanStep> steps, Map<String, FetchedZnode> existing) {
        Map<String, Integer> used = targets(steps);
        Map<String, Integer> births = births(steps);
        afterNames(steps.stream()
                        .filter(step -> step.kind() == PlanStep.Kind.CREATE)
                        .map(PlanStep::path)
                        .toList())
                .forEach((parent, next) -> {
                    long present =
                            existing.containsKey(parent) ? existing.get(parent).sequence() : 0;
                    long reached = present + births.getOrDefault(parent, 0);
                    if (next > present && next <= reached) {
                        used.putIfAbsent(parent, (int) Math.min(Integer.MAX_VALUE, reached));
                    }
                });
        return used;
    }

    static Batches.Step raising(Tree tree, String path, int next) {
        return new Batches.Step(tree.raising(path, next), path, 0);
    }

    /** Returns the steps that use up numbers with a child that does not exist. No transaction leaves it behind. */
    static List<Batches.Step> passing(String child, int numbers, int bytesMax) {
        int atOnce =
                Math.max(1, Math.min(STEP_NUMBERS_MAX, bytesMax / step(child, 1).size()));
        List<Batches.Step> steps = new ArrayList<>();
        if (numbers >= atOnce) {
            steps.addAll(Collections.nCopies(numbers / atOnce, step(child, atOnce)));
        }
        if (numbers % atOnce > 0) {
            steps.add(step(child, numbers % atOnce));
        }
        return steps;
    }

    private static Batches.Step step(String child, int numbers) {
        List<Op> pair = List.of(
                Op.create(child, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT), Op.delete(child, -1));
        return new Batches.Step(
                Collections.nCopies(numbers, pair).stream()
                        .flatMap(List::stream)
                        .toList(),
                child,
                0);
    }
}
