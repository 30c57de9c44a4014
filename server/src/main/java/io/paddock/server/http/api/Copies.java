package io.paddock.server.http.api;

import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.outcome.ErrorCode;
import io.paddock.path.ZnodePath;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.read.ChildNames;
import io.paddock.server.request.wire.Call;
import io.paddock.server.request.wire.ClientStat;
import io.paddock.server.request.wire.Reply;
import io.paddock.store.NamePage;
import io.paddock.tree.Bytes;
import io.paddock.tree.CreateMode;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies znodes with their data and ACLs in one transaction. As the shell's {@code cp}, it leaves out ephemerals, and all
 * copies are persistent.
 */
final class Copies {

    private static final int ZNODES_MAX = 1000;
    /** Space in a transaction for each step, in addition to paths, data and ids. */
    private static final int STEP_BYTES = 64;

    private final Exchange exchange;
    private final String from;
    private final String to;
    private final boolean isRecursive;
    private final List<Command> steps = new ArrayList<>();
    private long bytes;
    private int ephemerals;

    /** The length of the paths below {@link #from} that were found, also of those that are not read yet. */
    private long namedChars;

    private Copies(Exchange exchange, String from, String to, boolean isRecursive) {
        this.exchange = exchange;
        this.from = from;
        this.to = to;
        this.isRecursive = isRecursive;
    }

    static HttpReply copy(Exchange exchange) throws Failure, IOException {
        String to = exchange.path(false);
        String from = Exchange.legal(
                exchange.text(Parameter.FROM)
                        .orElseThrow(
                                () -> Failure.badRequest("set the parameter from to the path of the znode to copy")),
                false);
        if (ZnodePath.isWithin(to, from)) {
            throw Failure.badRequest("a znode cannot be copied into itself");
        }
        return new Copies(exchange, from, to, exchange.flag(Parameter.RECURSIVE)).run();
    }

    private HttpReply run() throws Failure, IOException {
        Deque<String> left = new ArrayDeque<>(List.of(from));
        while (!left.isEmpty()) {
            left.addAll(add(left.remove()));
            if (steps.size() + left.size() > ZNODES_MAX) {
                throw tooLong();
            }
        }
        if (steps.isEmpty()) {
            throw Failure.badRequest("an ephemeral znode cannot be copied");
        }
        checkResult(exchange.call(new Call.Write(new Command.Multi(steps))));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("path", to);
        fields.put("copied", steps.size());
        fields.put("ephemerals", ephemerals);
        return Json.reply(201, fields, Map.of("location", ApiNames.ZNODES + ApiNames.encoded(to)));
    }

    /** Fails with the error of the step that has failed, if any. */
    private void checkResult(Reply reply) throws Failure, IOException {
        Optional<ErrorCode> error = reply.partError();
        for (int step = 1; error.isPresent() && step <= steps.size(); step++) {
            if (error.get() != ErrorCode.OK && error.get() != ErrorCode.RUNTIME_INCONSISTENCY) {
                throw Failure.of(error.get());
            }
            error = reply.partError();
        }
    }

    /**
     * Adds the step for a znode. Returns its children if they shall be copied. Reads one znode at a time, because each
     * may use up the limit.
     */
    private List<String> add(String path) throws Failure, IOException {
        ClientStat stat = exchange.call(new Call.Exists(path, false)).stat();
        if (ZnodeOwner.kindOf(stat.ephemeralOwner()) == ZnodeOwner.Kind.EPHEMERAL) {
            ephemerals++;
            return List.of();
        }
        Bytes data = exchange.call(new Call.GetData(path, false)).data();
        List<AclEntry> acl = exchange.call(new Call.GetAcl(path)).acl();
        if (acl.stream()
                .anyMatch(entry -> entry.scheme().equals("digest") && entry.id().endsWith(":x"))) {
            throw new Failure(
                    403,
                    Failure.nameOf(ErrorCode.NO_AUTH),
                    "only users with the permission a can copy the ACL of " + path);
        }
        String copy = to + path.substring(from.length());
        steps.add(new Command.Create(CreateForm.CREATE2, copy, data, acl, CreateMode.PERSISTENT.flags(), 0));
        bytes += STEP_BYTES + copy.getBytes(StandardCharsets.UTF_8).length + data.length();
        for (AclEntry entry : acl) {
            bytes += STEP_BYTES + entry.id().length();
        }
        if (bytes > exchange.frameBytesMax()) {
            throw tooLong();
        }
        return isRecursive && stat.numChildren() > 0 ? children(path) : List.of();
    }

    private List<String> children(String path) throws Failure {
        ChildNames.Found found = exchange.children(path, "", ZNODES_MAX);
        if (found.error() != ErrorCode.OK) {
            throw Failure.of(found.error());
        }
        namedChars +=
                NamePage.charsOf(found.children()) + (long) found.children().size() * (path.length() - from.length());
        if (found.hasMore() || namedChars > exchange.frameBytesMax()) {
            throw tooLong();
        }
        return found.names().stream().map(name -> ZnodePath.child(path, name)).toList();
    }

    private static Failure tooLong() {
        return new Failure(
                Failure.TOO_LONG,
                "RequestTooLong",
                "the subtree has more than " + ZNODES_MAX
                        + " znodes, or more data than jute.maxbuffer allows; copy it in parts");
    }
}
