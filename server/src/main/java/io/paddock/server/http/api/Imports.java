package io.paddock.server.http.api;

import io.paddock.acl.Acl;
import io.paddock.command.Command;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Call;
import io.paddock.tree.ZnodeOwner;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes znodes with all the properties that {@link Trees} returns. Owned by the thread that processes the request. */
final class Imports {

    private final Exchange exchange;
    private final TreeWrite write;
    private final List<Integer> unchanged = new ArrayList<>();

    private Imports(Exchange exchange) {
        this.exchange = exchange;
        this.write = new TreeWrite(exchange);
    }

    static HttpReply run(Exchange exchange) throws Failure, IOException {
        return new Imports(exchange).reply(Transactions.steps(exchange));
    }

    private HttpReply reply(List<?> steps) throws Failure, IOException {
        for (int number = 0; number < steps.size(); number++) {
            try {
                JsonFields step = Transactions.fields(steps.get(number));
                add(number, step);
                step.end();
            } catch (Failure rejected) {
                throw rejected.atStep(number);
            }
        }
        if (exchange.flag(Parameter.DRY_RUN)) {
            write.dryRun();
        } else {
            write.run();
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("warnings", List.of());
        fields.put("unchanged", unchanged);
        return Json.reply(200, fields, Map.of());
    }

    private void add(int number, JsonFields step) throws Failure, IOException {
        if (step.text("create").isPresent()) {
            String path = path(step, "create");
            write.create(number, path, Transactions.data(step), creation(step));
            nextSequence(step).ifPresent(next -> write.advance(path, next));
        } else if (step.text("advance").isPresent()) {
            String path = path(step, "advance");
            exchange.call(new Call.GetAcl(path));
            write.advance(path, nextSequence(step).orElseThrow(() -> Failure.badRequest("advance needs nextSequence")));
        } else if (step.text("setAcl").isPresent()) {
            changeAcl(
                    number,
                    new Command.SetAcl(path(step, "setAcl"), Acls.entries(exchange, step), Transactions.version(step)));
        } else {
            write.add(number, Transactions.command(exchange, step));
        }
    }

    private static String path(JsonFields step, String name) throws Failure {
        return Exchange.legal(step.text(name).orElseThrow(), false);
    }

    private Creation creation(JsonFields step) throws Failure {
        String kind = step.text("kind").orElse("persistent");
        Optional<Long> ttlMs = step.number("ttl", 1, ZnodeOwner.TTL_MS_MAX);
        if (ttlMs.isPresent() != kind.equals("ttl")) {
            throw Failure.badRequest("the kind ttl and the field ttl need each other");
        }
        long owner = switch (kind) {
            case "persistent" -> ZnodeOwner.PERSISTENT;
            case "container" -> ZnodeOwner.CONTAINER;
            case "ttl" -> ZnodeOwner.ofTtl(ttlMs.orElseThrow());
            default -> throw Failure.badRequest("kind must be persistent, container or ttl");
        };
        return Creation.like(owner, step.has("acl") ? Acls.entries(exchange, step) : Acl.OPEN.entries());
    }

    private static Optional<Integer> nextSequence(JsonFields step) throws Failure {
        return step.number("nextSequence", Integer.MIN_VALUE, Integer.MAX_VALUE).map(Long::intValue);
    }

    private void changeAcl(int number, Command.SetAcl change) throws Failure, IOException {
        if (Acls.isSame(
                exchange,
                change.acl(),
                exchange.call(new Call.GetAcl(change.path())).acl())) {
            unchanged.add(number);
        } else {
            Acls.checkChange(exchange, change.path(), change.version());
            write.changeAcl(change);
        }
    }
}
