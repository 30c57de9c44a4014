package io.paddock.cluster.compare;

import io.paddock.cluster.script.Script;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs scripts on two contestants and compares the results. Owned by one thread.
 *
 * <p>Each script runs below its own root znode on the same servers. After an unexplained difference the servers may
 * also differ outside that root, so both sides are renewed before the next script. If a side is shared, both run
 * each script in a {@link Sandbox}.
 */
public final class Arena {
    private final Contestant left;
    private final Contestant right;
    private final List<KnownDifference> explanations;
    private final Map<String, Long> skipped = new TreeMap<>();
    private int runs;
    private boolean isTainted;

    /** Compares two contestants; {@code explanations} lists the intended differences. */
    public Arena(Contestant left, Contestant right, List<KnownDifference> explanations) {
        this.left = left;
        this.right = right;
        this.explanations = List.copyOf(explanations);
    }

    /**
     * Runs a script on both sides at the same time and compares what their clients saw.
     *
     * @throws UnfinishedRunException when one side did not reach the end of the script
     */
    public Comparison compare(Script script) throws IOException, InterruptedException {
        if (isTainted && !isShared()) {
            both(
                    () -> {
                        left.renew();
                        return left;
                    },
                    () -> {
                        right.renew();
                        return right;
                    });
        }
        isTainted = true;
        Comparison comparison =
                play(ScriptRunner.Mode.SCRIPT, match -> match.compare(script).comparison());
        isTainted = comparison.unexplained().isPresent();
        return comparison;
    }

    /** Keeps the servers' logs and data when they are renewed or closed, to investigate an unfinished run. */
    public void keepFiles() {
        left.keepFiles();
        right.keepFiles();
    }

    /** Describes what the scripts so far have left out because a side is shared, with one line for each reason. */
    public List<String> skipped() {
        return skipped.entrySet().stream()
                .map(each -> "skipped " + each.getValue() + " times: " + each.getKey())
                .toList();
    }

    private boolean isShared() {
        return left.isShared() || right.isShared();
    }

    /** Prepares a new root on both sides for the caller, and cleans up afterwards. */
    <T> T play(ScriptRunner.Mode mode, Play<T> play) throws IOException, InterruptedException {
        List<Target> targets = List.of(left.target(), right.target());
        if (!isShared()) {
            return playOn(targets, Optional.empty(), mode, play);
        }
        Sandbox sandbox = new Sandbox(reason -> skipped.merge(reason, 1L, Long::sum));
        try {
            sandbox.createOn(left);
            sandbox.createOn(right);
            return playOn(targets, Optional.of(sandbox), mode, play);
        } finally {
            // The user must learn of a znode that remains, so that failure replaces an earlier one.
            sandbox.close();
        }
    }

    private <T> T playOn(List<Target> targets, Optional<Sandbox> sandbox, ScriptRunner.Mode mode, Play<T> play)
            throws IOException, InterruptedException {
        String root = "run" + runs++;
        try (ScriptRunner one = new ScriptRunner(targets.get(0), root, sandbox, mode);
                ScriptRunner other = new ScriptRunner(targets.get(1), root, sandbox, mode)) {
            if (left.isOtherBuild() || right.isOtherBuild()) {
                one.ignoreEventZxids();
                other.ignoreEventZxids();
            }
            return play.on(new Match(one, other, sandbox, explanations));
        }
    }

    /** Runs two tasks in parallel, the second one in this thread, and returns when both have ended. */
    static <T> List<T> both(Work<T> one, Work<T> other) throws IOException, InterruptedException {
        FutureTask<T> onTheLeft = new FutureTask<>(one::run);
        FutureTask<T> onTheRight = new FutureTask<>(other::run);
        Thread thread = new Thread(onTheLeft, "compare-left");
        thread.start();
        onTheRight.run();
        thread.join();
        return List.of(result(onTheLeft), result(onTheRight));
    }

    /** Returns the smallest script found that shows the same kind of difference. */
    public Script shrink(Script script, Difference difference) throws IOException, InterruptedException {
        Script upToThere = script.withSteps(script.steps().subList(0, difference.stepNumber() + 1));
        boolean isEnough = shows(difference, upToThere);
        return Shrinker.shrink(isEnough ? upToThere : script, smaller -> shows(difference, smaller));
    }

    private boolean shows(Difference difference, Script script) throws IOException, InterruptedException {
        try {
            Optional<Difference> found = compare(script).unexplained();
            return found.filter(each -> each.signature().equals(difference.signature()))
                    .isPresent();
        } catch (UnfinishedRunException failedOtherwise) {
            return false;
        }
    }

    /** Whether at least one contestant is an ensemble. */
    boolean isOfEnsembles() throws InterruptedException {
        return left.target().isEnsemble() || right.target().isEnsemble();
    }

    private static <T> T result(FutureTask<T> task) throws IOException, InterruptedException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new CompletionException(e.getCause());
        }
    }

    /** A use of both sides. */
    @FunctionalInterface
    interface Play<T> {
        T on(Match match) throws IOException, InterruptedException;
    }

    /** A task for one side. */
    @FunctionalInterface
    interface Work<T> {
        T run() throws IOException, InterruptedException;
    }
}
