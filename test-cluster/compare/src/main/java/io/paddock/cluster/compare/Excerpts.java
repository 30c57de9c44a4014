package io.paddock.cluster.compare;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Shrinks the difference of a replay. The traffic may not fit into the heap, so it first looks for an excerpt that shows
 * the difference: the requests for the znode and its ancestors, then those for its parent's subtree, then all. Owned by one
 * thread.
 */
final class Excerpts {
    private static final long WEIGHT_MAX = 20 << 20;
    private static final Duration SHRINKING_TIME_MAX = Duration.ofMinutes(2);

    private final Arena arena;
    private final Traffic traffic;
    private final Replay.Finding finding;

    Excerpts(Arena arena, Traffic traffic, Replay.Finding finding) {
        this.arena = arena;
        this.traffic = traffic;
        this.finding = finding;
    }

    /** Returns a short script with the same kind of difference, if an excerpt repeats it. */
    Optional<Script> shrink() throws IOException, InterruptedException {
        List<String> paths = involvedPaths();
        Predicate<String> lineage = path -> paths.stream().anyMatch(each -> (each + "/").startsWith(path + "/"));
        Predicate<String> family = lineage.or(path ->
                paths.stream().anyMatch(each -> path.startsWith(each.substring(0, each.lastIndexOf('/') + 1))));
        for (Predicate<String> isRelevant : List.<Predicate<String>>of(lineage, family, path -> true)) {
            Optional<Script> excerpt = excerpt(isRelevant);
            if (excerpt.isPresent() && differs(excerpt.get())) {
                Script separate = withSeparateRequests(excerpt.get());
                Deadline deadline = Deadline.in(SHRINKING_TIME_MAX);
                return Optional.of(Shrinker.shrink(
                        differs(separate) ? separate : excerpt.get(),
                        script -> !deadline.hasPassed() && differs(script)));
            }
        }
        return Optional.empty();
    }

    private List<String> involvedPaths() {
        Difference difference = finding.difference();
        List<String> paths = new ArrayList<>();
        difference.step().operations().forEach(operation -> paths.addAll(operation.paths()));
        difference.left().flatMap(seen -> seen.value("path")).ifPresent(paths::add);
        difference.right().flatMap(seen -> seen.value("path")).ifPresent(paths::add);
        return paths;
    }

    /** Returns the relevant requests, and the steps without paths of their sessions, unless they are too many. */
    private Optional<Script> excerpt(Predicate<String> isRelevant) throws IOException, InterruptedException {
        Predicate<Operation> touches = operation -> operation.paths().stream().anyMatch(isRelevant);
        Set<String> sessions = new HashSet<>(Set.of(finding.difference().step().session()));
        forEachStep(step -> {
            if (step.kind() == Step.Kind.FAILOVER || step.operations().stream().anyMatch(touches)) {
                sessions.add(step.session());
            }
        });
        List<Step> steps = new ArrayList<>();
        AtomicLong weight = new AtomicLong();
        forEachStep(step -> {
            if (sessions.contains(step.session())) {
                reduced(step, touches.or(operation -> operation.paths().isEmpty()))
                        .filter(kept -> weight.addAndGet(kept.weight()) <= WEIGHT_MAX)
                        .ifPresent(steps::add);
            }
        });
        return weight.get() <= WEIGHT_MAX ? Optional.of(new Script("excerpt", steps)) : Optional.empty();
    }

    private void forEachStep(Consumer<Step> consumer) throws IOException, InterruptedException {
        AtomicLong number = new AtomicLong();
        traffic.forEach((step, outcome) -> {
            if (number.getAndIncrement() < finding.difference().stepNumber()) {
                consumer.accept(step);
            }
        });
        finding.lastSteps().forEach(consumer);
    }

    private static Optional<Step> reduced(Step step, Predicate<Operation> isKept) {
        if (step.operations().isEmpty()) {
            return Optional.of(step);
        }
        List<Operation> kept = step.operations().stream().filter(isKept).toList();
        return kept.isEmpty() ? Optional.empty() : Optional.of(new Step.Requests(step.session(), kept));
    }

    /** The shrinker removes many steps at once, but the requests of a step one at a time. */
    private static Script withSeparateRequests(Script script) {
        return script.withSteps(script.steps().stream()
                .flatMap(step -> step.operations().isEmpty()
                        ? Stream.of(step)
                        : step.operations().stream().map(operation -> Step.of(step.session(), operation)))
                .toList());
    }

    private boolean differs(Script script) throws IOException, InterruptedException {
        return arena.play(ScriptRunner.Mode.REPLAY, match -> match.compare(script))
                .comparison()
                .unexplained()
                .filter(found -> found.signature().equals(finding.difference().signature()))
                .isPresent();
    }
}
