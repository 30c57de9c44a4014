package io.paddock.cluster.script;

import io.paddock.cluster.wire.Bytes;
import io.paddock.cluster.wire.MalformedRecordException;
import io.paddock.cluster.wire.OpCode;
import io.paddock.cluster.wire.Received;
import io.paddock.cluster.wire.Request;
import io.paddock.cluster.wire.WireReader;
import io.paddock.cluster.wire.WireWriter;
import io.paddock.cluster.wire.Xid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * One request of a script.
 *
 * @param kind the request type
 * @param arguments its arguments as words of the script, in order
 * @param parts the operations of a multi, or the one operation that a cut shortens
 */
public record Operation(OperationKind kind, List<String> arguments, List<Operation> parts) {
    private static final int END_MARK = -1;
    private static final int DEPTH_MAX = 8;
    static final int REPLY_WEIGHT = 2048;

    /** Checks the number of arguments and copies. */
    public Operation {
        arguments = List.copyOf(arguments);
        parts = List.copyOf(parts);
        if (arguments.size() != kind.fields().size()) {
            throw new IllegalArgumentException("expected " + kind.fields() + " for " + kind + " but got " + arguments);
        }
        if (!parts.isEmpty() && !kind.hasParts()) {
            throw new IllegalArgumentException(kind + " has no parts");
        }
        if (kind == OperationKind.CUT && parts.size() != 1) {
            throw new IllegalArgumentException("expected one operation to cut but got " + parts);
        }
    }

    /** Returns an operation with these arguments. */
    public static Operation of(OperationKind kind, String... arguments) {
        return new Operation(kind, Arrays.asList(arguments), List.of());
    }

    /** Returns a multi of these operations. */
    public static Operation multi(OperationKind kind, List<Operation> parts) {
        return new Operation(kind, List.of(), parts);
    }

    /**
     * Returns an operation whose body lacks this many bytes at its end; a negative number appends that many zero bytes.
     */
    public static Operation cut(int bytes, Operation whole) {
        return new Operation(OperationKind.CUT, List.of(Integer.toString(bytes)), List.of(whole));
    }

    /** Parses a line of a script. */
    public static Operation parse(String text) {
        Deque<String> words = new ArrayDeque<>(Arrays.asList(text.trim().split("\\s+")));
        Operation operation = parse(words, 0);
        if (!words.isEmpty()) {
            throw new IllegalArgumentException("unexpected words " + words + " in: " + text);
        }
        return operation;
    }

    private static Operation parse(Deque<String> words, int depth) {
        if (words.isEmpty() || depth > DEPTH_MAX) {
            throw new IllegalArgumentException("expected an operation within at most " + DEPTH_MAX + " braces");
        }
        OperationKind kind = OperationKind.of(words.remove());
        List<String> arguments = new ArrayList<>();
        for (Field field : kind.fields()) {
            String word = words.isEmpty() ? "" : words.remove();
            if (!word.startsWith(field.name() + "=")) {
                throw new IllegalArgumentException(
                        "expected " + field.name() + "=... for " + kind.word() + " but got " + word);
            }
            arguments.add(word.substring(field.name().length() + 1));
        }
        List<Operation> parts = new ArrayList<>();
        while (kind.hasParts() && "{".equals(words.peek())) {
            words.remove();
            parts.add(parse(words, depth + 1));
            if (words.isEmpty() || !words.remove().equals("}")) {
                throw new IllegalArgumentException("expected } after " + parts);
            }
        }
        return new Operation(kind, arguments, parts);
    }

    /**
     * Decodes an application's request, and moves its paths below the root of the run.
     *
     * @throws MalformedRecordException if it is malformed or of an unknown type
     */
    public static Operation decode(Request request) {
        WireReader in = new WireReader(request.body());
        OperationKind kind = OperationKind.ofOpCode(request.opCode());
        if (!kind.hasParts()) {
            return decodeFields(kind, in);
        }
        List<Operation> parts = new ArrayList<>();
        while (true) {
            int type = in.int32();
            boolean isDone = in.bool();
            in.int32();
            if (isDone) {
                return multi(kind, parts);
            }
            parts.add(decodeFields(OperationKind.ofOpCode(type), in));
        }
    }

    private static Operation decodeFields(OperationKind kind, WireReader in) {
        List<String> arguments = new ArrayList<>();
        kind.fields().forEach(field -> arguments.add(field.type().decode(in)));
        return new Operation(kind, arguments, List.of());
    }

    /** Returns the request that authenticates with {@code user:password}. */
    public static Operation authenticate(String credentials) {
        return of(OperationKind.AUTH, "0", "digest", credentials);
    }

    /** Whether its kind has an argument of this name. */
    public boolean has(String name) {
        return indexOf(name) >= 0;
    }

    /** Returns an argument that its kind has. */
    public String argument(String name) {
        return arguments.get(indexOf(name));
    }

    /** Returns a copy with another value of an argument that its kind has. */
    public Operation with(String name, String word) {
        List<String> changed = new ArrayList<>(arguments);
        changed.set(indexOf(name), word);
        return new Operation(kind, changed, parts);
    }

    private int indexOf(String name) {
        for (int i = 0; i < arguments.size(); i++) {
            if (kind.fields().get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Applies a change to each part, or to this operation if its kind has no parts. */
    public Operation map(UnaryOperator<Operation> change) {
        return kind.hasParts()
                ? new Operation(
                        kind,
                        arguments,
                        parts.stream().map(part -> part.map(change)).toList())
                : change.apply(this);
    }

    /** Returns the words of all paths in this operation and its parts. A null list counts as a null path. */
    public List<String> paths() {
        List<String> paths = new ArrayList<>();
        for (int i = 0; i < arguments.size(); i++) {
            FieldType type = kind.fields().get(i).type();
            if (type == FieldType.PATH) {
                paths.add(arguments.get(i));
            } else if (type == FieldType.PATHS) {
                paths.addAll(Quoting.items(arguments.get(i)).orElse(List.of(Quoting.NULL)));
            }
        }
        parts.forEach(part -> paths.addAll(part.paths()));
        return paths;
    }

    /** Estimates the memory in bytes that the operation and its decoded reply take, apart from the data that it reads. */
    public long weight() {
        long weight = REPLY_WEIGHT;
        for (String argument : arguments) {
            weight += argument.length();
        }
        for (Operation part : parts) {
            weight += part.weight();
        }
        return weight;
    }

    /** Whether it may leave a watch. */
    public boolean setsWatch() {
        return switch (kind) {
            case ADD_WATCH, SET_WATCHES, SET_WATCHES2, RAW -> true;
            case MULTI_READ, CUT -> parts.stream().anyMatch(Operation::setsWatch);
            default -> has("watch") && argument("watch").equals("1");
        };
    }

    /** Returns the error in the header of a reply, or else that of the first failed part among its decoded values. */
    public static int outcome(int error, List<Value> values) {
        for (Value value : values) {
            if (error == 0 && value.name().endsWith(".number") && !value.text().equals("0")) {
                return Integer.parseInt(value.text());
            }
        }
        return error;
    }

    /** Formats the operation as the line that {@link #parse} reads. */
    public String text() {
        StringBuilder text = new StringBuilder(kind.word());
        for (int i = 0; i < arguments.size(); i++) {
            text.append(' ').append(kind.fields().get(i).name()).append('=').append(arguments.get(i));
        }
        if (!parts.isEmpty()) {
            text.append(parts.stream().map(Operation::text).collect(Collectors.joining(" } { ", " { ", " }")));
        }
        return text.toString();
    }

    /** Encodes the request. Some kinds use a fixed xid instead of the given one. */
    public Request request(int xid, SymbolValues names) {
        if (kind == OperationKind.CUT) {
            Request whole = parts.get(0).request(xid, names);
            return new Request(whole.xid(), whole.opCode(), cut(whole.body()));
        }
        int actualXid = switch (kind) {
            case PING -> Xid.PING;
            case AUTH -> Xid.AUTH;
            case SET_WATCHES, SET_WATCHES2 -> Xid.SET_WATCHES;
            default -> xid;
        };
        int opCode = kind == OperationKind.RAW ? Integer.parseInt(arguments.get(0)) : kind.opCode();
        return new Request(actualXid, opCode, body(names));
    }

    private Bytes cut(Bytes whole) {
        int length = Math.max(0, whole.length() - Integer.parseInt(arguments.get(0)));
        return Bytes.copyOf(Arrays.copyOf(whole.toArray(), length));
    }

    private Bytes body(SymbolValues names) {
        WireWriter out = new WireWriter();
        int first = kind == OperationKind.RAW ? 1 : 0;
        for (int i = first; i < arguments.size(); i++) {
            kind.fields().get(i).type().encode(arguments.get(i), names, out);
        }
        if (kind.hasParts()) {
            for (Operation part : parts) {
                out.int32(part.kind.opCode()).bool(false).int32(END_MARK).raw(part.body(names));
            }
            out.int32(END_MARK).bool(true).int32(END_MARK);
        }
        return out.toBytes();
    }

    /** Decodes a reply to this operation. Malformed parts and extra bytes become values of their own. */
    public List<Value> read(Received.Reply reply, SymbolValues names) {
        if (kind == OperationKind.CUT) {
            return parts.get(0).read(reply, names);
        }
        List<Value> values = new ArrayList<>();
        WireReader in = new WireReader(reply.body());
        try {
            // Of the failed requests, only a multiRead may return a body: the results up to the failure.
            if (reply.error() == 0 || (kind == OperationKind.MULTI_READ && in.remaining() > 0)) {
                kind.replyParts().forEach(part -> part.decode("", names, in, values));
            }
        } catch (MalformedRecordException e) {
            values.add(Value.plain("malformed", Quoting.quote(e.toString())));
        }
        if (in.remaining() > 0) {
            values.add(Value.plain("extra", Quoting.quote(in.raw(in.remaining()))));
        }
        return values;
    }

    /** Whether it changes nothing that other sessions could see. */
    public boolean isRead() {
        return kind.isRead();
    }

    /** Whether success ends the session. */
    public boolean endsSession() {
        return kind.opCode() == OpCode.CLOSE_SESSION
                || (kind == OperationKind.CUT && parts.get(0).endsSession());
    }
}
