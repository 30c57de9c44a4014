package io.paddock.cluster.compare;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Script;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.traffic.Pipelines;
import io.paddock.cluster.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Runs traffic on both sides in parts of bounded size, and then compares their trees. Owned by one thread; used once. */
final class Replay {
    private static final String READER = "final-tree";
    private static final long PART_WEIGHT_MAX = 2 << 20;
    private static final int PART_STEPS_MAX = 100;
    private static final Duration PROGRESS_PAUSE = Duration.ofSeconds(10);

    private final Match match;
    private final Consumer<String> progress;
    private final List<Step> part = new ArrayList<>();
    private final List<OptionalInt> outcomes = new ArrayList<>();
    private final List<ReplayTally> tallies = List.of(new ReplayTally(), new ReplayTally());
    private final Map<String, Integer> known = new TreeMap<>();
    private Optional<Finding> finding = Optional.empty();
    private Deadline nextProgress = Deadline.in(PROGRESS_PAUSE);
    private long partWeight;
    private long steps;
    private long znodes;
    private boolean isReadingTrees;

    /**
     * The first undocumented difference.
     *
     * @param difference its step has only the request that differed, and its number counts the traffic's earlier steps
     * @param lastSteps the steps that follow these, up to that request
     */
    record Finding(Difference difference, List<Step> lastSteps, boolean isInFinalTree) {}

    /** {@code known} counts the documented differences by their names; {@code znodes} is the size of the final tree. */
    record Result(Optional<Finding> finding, Map<String, Integer> known, List<ReplayTally> tallies, long znodes) {}

    Replay(Match match, Consumer<String> progress) {
        this.match = match;
        this.progress = progress;
    }

    /** Ends at the first undocumented difference. */
    Result run(Traffic traffic) throws IOException, InterruptedException {
        match.left().stage().keepTree();
        match.right().stage().keepTree();
        try {
            traffic.forEach(this::add);
            runPart();
            compareTrees();
            return new Result(Optional.empty(), known, tallies, znodes);
        } catch (DifferentException e) {
            return new Result(finding, known, tallies, znodes);
        }
    }

    /** Walks the left tree only. A znode that it lacks shows in the number of children on the right. */
    private void compareTrees() throws IOException, InterruptedException {
        isReadingTrees = true;
        for (Step step : Pipelines.openAsSuperUser(READER)) {
            add(step, OptionalInt.empty());
        }
        match.left().stage().walk(paths -> {
            List<Operation> reads = new ArrayList<>();
            for (String path : paths) {
                reads.add(Operation.of(OperationKind.GET_DATA, path, "0"));
                reads.add(Operation.of(OperationKind.GET_ACL, path));
            }
            znodes += paths.size();
            add(new Step.Requests(READER, reads), OptionalInt.empty());
        });
        runPart();
    }

    private void add(Step step, OptionalInt outcome) throws IOException, InterruptedException {
        part.add(step);
        outcomes.add(outcome);
        partWeight += step.weight();
        // An expiry may take seconds on one side, and the other one sends no pings while it waits.
        if (partWeight >= PART_WEIGHT_MAX || part.size() >= PART_STEPS_MAX || step.kind() == Step.Kind.EXPIRE) {
            runPart();
        }
    }

    private void runPart() throws IOException, InterruptedException {
        Match.Round round = match.compare(new Script("replay", part));
        round.comparison().known().forEach((name, count) -> known.merge(name, count, Integer::sum));
        finding = round.comparison()
                .unexplained()
                .map(found -> locate(found, round.transcripts().get(0)));
        if (!isReadingTrees) {
            for (int side = 0; side < tallies.size(); side++) {
                tallies.get(side).add(round.transcripts().get(side), outcomes);
            }
            steps += part.size();
        }
        if (finding.isPresent()) {
            // If a server has died, the cleanup fails before the caller has the result.
            Difference found = finding.get().difference();
            progress.accept("The sides differ in step " + found.stepNumber() + ": " + found.signature());
            throw new DifferentException();
        }
        part.clear();
        outcomes.clear();
        partWeight = 0;
        if (nextProgress.hasPassed()) {
            nextProgress = Deadline.in(PROGRESS_PAUSE);
            progress.accept(
                    isReadingTrees
                            ? String.format(Locale.ROOT, "%,d znodes are alike", znodes)
                            : String.format(
                                    Locale.ROOT,
                                    "%,d requests are alike",
                                    tallies.get(0).requests()));
        }
    }

    private Finding locate(Difference found, Transcript left) {
        Step step = found.step();
        List<Step> last = new ArrayList<>(isReadingTrees ? Pipelines.openAsSuperUser(READER) : List.of());
        List<Observation> replies = ReplayTally.replies(left.observations().get(found.stepNumber()));
        int index = found.left().map(replies::indexOf).orElse(-1);
        last.add(
                index < 0
                        ? step
                        : new Step.Requests(step.session(), step.operations().subList(0, index + 1)));
        Step culprit =
                index < 0 ? step : Step.of(step.session(), step.operations().get(index));
        long before = isReadingTrees ? steps : steps + found.stepNumber();
        return new Finding(
                new Difference(Math.toIntExact(before), culprit, found.left(), found.right(), found.field()),
                last,
                isReadingTrees);
    }

    /** Stops the reading of the traffic or the tree. */
    private static final class DifferentException extends IOException {
        private static final long serialVersionUID = 1;
    }
}
