package io.paddock.cluster.traffic;

import io.paddock.cluster.script.Operation;
import io.paddock.cluster.script.OperationKind;
import io.paddock.cluster.script.Step;
import io.paddock.cluster.script.Value;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.OptionalInt;

/** Writes a recording. Every request passes {@link StandIns} here. Owned by one thread at a time. */
final class RecordingWriter {
    /** The session that copies the tree, and deletes the znodes that the original server deleted. */
    private static final String SERVER = "server";

    private final Writer out;
    private final boolean keepsData;
    private final StandIns standIns = new StandIns();
    private final ReplayedTree tree = new ReplayedTree();
    private final Pipelines pipelines = new Pipelines(this::writeLine);

    /** The caller closes {@code out}. */
    RecordingWriter(Writer out, boolean keepsData) throws IOException {
        this.out = out;
        this.keepsData = keepsData;
        out.write(ScriptFile.FIRST_LINE + "\n");
    }

    String sessionName(long id) {
        return standIns.session(id);
    }

    /** Writes a znode that exists before the first request. */
    void copy(TreeCopy.Znode znode) throws IOException, InterruptedException {
        boolean isEphemeral = znode.owner() != 0;
        Operation request = znode.path().equals("$")
                ? Operation.of(OperationKind.SET_ACL, "$", znode.acl(), "-1")
                : Operation.of(OperationKind.CREATE, znode.path(), znode.data(), znode.acl(), isEphemeral ? "1" : "0");
        pipelines.add(isEphemeral ? sessionName(znode.owner()) : SERVER, concealed(request), OptionalInt.empty());
        tree.addCopy(znode.path(), znode.start());
    }

    /** Writes a step with at most one request. */
    void write(Step step, int outcome, List<Value> reply) throws IOException, InterruptedException {
        pipelines.flush();
        if (step.operations().isEmpty()) {
            writeLine(step, OptionalInt.empty());
            return;
        }
        ReplayedTree.Translation translation = tree.translate(step.operations().get(0), outcome, reply);
        for (String path : translation.vanished()) {
            pipelines.add(SERVER, Operation.of(OperationKind.DELETE, path, "-1"), OptionalInt.empty());
        }
        pipelines.flush();
        writeLine(Step.of(step.session(), concealed(translation.operation())), OptionalInt.of(outcome));
    }

    private Operation concealed(Operation operation) {
        return standIns.withoutCredentials(keepsData ? operation : standIns.withoutData(operation));
    }

    private void writeLine(Step step, OptionalInt outcome) throws IOException {
        out.write(ScriptFile.line(step, outcome) + "\n");
    }

    /** Marks the recording as complete. */
    void finish() throws IOException, InterruptedException {
        pipelines.flush();
        out.write(ScriptFile.LAST_LINE + "\n");
        out.flush();
    }
}
