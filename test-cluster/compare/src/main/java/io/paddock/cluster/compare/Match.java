package io.paddock.cluster.compare;

import io.paddock.cluster.script.Script;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The runners of both sides below one root, which a script may use in several parts. Owned by one thread. */
record Match(ScriptRunner left, ScriptRunner right, Optional<Sandbox> sandbox, List<KnownDifference> explanations) {

    /** Runs the steps on both sides at the same time. */
    Round compare(Script part) throws IOException, InterruptedException {
        Script allowed = sandbox.map(present -> present.confine(part)).orElse(part);
        List<Transcript> seen = Arena.both(() -> left.runPart(allowed), () -> right.runPart(allowed)).stream()
                .map(transcript -> new Transcript(part, transcript.observations()))
                .toList();
        return new Round(seen, Comparison.of(seen.get(0), seen.get(1), explanations));
    }

    /** The transcripts of the left and the right side, and their differences. */
    record Round(List<Transcript> transcripts, Comparison comparison) {}
}
