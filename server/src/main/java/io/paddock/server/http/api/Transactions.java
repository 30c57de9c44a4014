package io.paddock.server.http.api;

import io.paddock.command.Command;
import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.request.wire.Reply;
import io.paddock.tree.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Executes several steps completely or not at all. */
final class Transactions {

    private static final int STEPS_MAX = 1000;
    private static final int ANY_VERSION = -1;

    private Transactions() {}

    static HttpReply run(Exchange exchange) throws Failure, IOException {
        List<Command> commands = new ArrayList<>();
        for (Object step : steps(exchange)) {
            try {
                JsonFields fields = fields(step);
                Command command = command(exchange, fields);
                fields.end();
                commands.add(command);
            } catch (Failure malformed) {
                throw malformed.atStep(commands.size());
            }
        }
        return results(commands, exchange.transact(commands));
    }

    /** Returns the steps in the body of a request. */
    static List<?> steps(Exchange exchange) throws Failure {
        JsonFields body = exchange.json();
        List<?> steps = body.list("steps");
        body.end();
        if (steps.isEmpty() || steps.size() > STEPS_MAX) {
            throw Failure.badRequest("steps must have 1 to " + STEPS_MAX + " elements");
        }
        return steps;
    }

    static JsonFields fields(Object step) throws Failure {
        if (!(step instanceof Map<?, ?> map) || map.isEmpty()) {
            throw Failure.badRequest("a step must be an object");
        }
        return new JsonFields(map);
    }

    static Command command(Exchange exchange, JsonFields fields) throws Failure {
        Optional<String> create = fields.text("create");
        if (create.isPresent()) {
            boolean isSequential = fields.flag("sequential");
            Creation creation = Creation.of(new Creation.Options(
                    isSequential,
                    fields.flag("container"),
                    fields.flag("ephemeral"),
                    fields.number("ttl", 1, Long.MAX_VALUE),
                    fields.text("acl")));
            exchange.checkKind(creation);
            return creation.command(Exchange.legal(create.get(), isSequential), data(fields));
        }
        Optional<String> set = fields.text("set");
        if (set.isPresent()) {
            return new Command.SetData(Exchange.legal(set.get(), false), data(fields), version(fields));
        }
        Optional<String> delete = fields.text("delete");
        if (delete.isPresent()) {
            return new Command.Delete(Exchange.legal(delete.get(), false), version(fields));
        }
        Optional<String> check = fields.text("check");
        if (check.isPresent()) {
            return new Command.Check(Exchange.legal(check.get(), false), version(fields));
        }
        throw Failure.badRequest("a step must have create, set, delete or check with a path");
    }

    static int version(JsonFields fields) throws Failure {
        return fields.number("version", 0, Integer.MAX_VALUE)
                .map(Long::intValue)
                .orElse(ANY_VERSION);
    }

    /** A step without the field has empty data. */
    static Bytes data(JsonFields fields) throws Failure {
        boolean isNull = fields.isNull("data");
        String data = isNull ? "" : fields.text("data").orElse("");
        String encoding = fields.text("encoding").orElse("text");
        Bytes bytes = switch (encoding) {
            case "text" -> Bytes.of(data.getBytes(StandardCharsets.UTF_8));
            case "base64" -> decoded(data);
            default -> throw Failure.badRequest("encoding must be text or base64");
        };
        return isNull ? Bytes.NULL : bytes;
    }

    private static Bytes decoded(String data) throws Failure {
        try {
            return Bytes.of(Base64.getDecoder().decode(data));
        } catch (IllegalArgumentException malformed) {
            throw Failure.badRequest("data is not base64");
        }
    }

    private static HttpReply results(List<Command> commands, Reply reply) throws Failure, IOException {
        List<Map<String, Object>> results = new ArrayList<>();
        for (int step = 0; step < commands.size(); step++) {
            Optional<ErrorCode> error = reply.partError();
            if (error.isEmpty()) {
                results.add(result(commands.get(step), reply));
            } else if (error.get() != ErrorCode.OK && error.get() != ErrorCode.RUNTIME_INCONSISTENCY) {
                // The other steps have one of these two codes, because they were not executed.
                throw Failure.of(error.get()).atStep(step);
            }
        }
        return Json.reply(200, Map.of("results", results), Map.of());
    }

    private static Map<String, Object> result(Command command, Reply reply) throws IOException {
        return switch (command.kind()) {
            case CREATE -> Json.fields(reply.text(), reply.stat());
            case SET_DATA -> Json.fields(((Command.SetData) command).path(), reply.stat());
            default -> Map.of();
        };
    }
}
