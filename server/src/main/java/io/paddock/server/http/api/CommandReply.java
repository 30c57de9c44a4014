package io.paddock.server.http.api;

import io.paddock.server.admin.monitor.OperatorCommand;
import io.paddock.server.http.transport.HttpReply;
import io.paddock.server.http.transport.HttpStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/** Sends the one reply to a command of the AdminServer, in ZooKeeper's form. Owned by one thread. */
final class CommandReply {
    private final OperatorCommand command;
    private final Consumer<HttpReply> connection;
    private final CompletableFuture<HttpStream> stream = new CompletableFuture<>();
    private boolean isStreaming;

    CommandReply(OperatorCommand command, Consumer<HttpReply> connection) {
        this.command = command;
        this.connection = connection;
    }

    void succeed(Map<String, ?> fields, Map<String, String> headers) {
        Map<String, Object> all = new LinkedHashMap<>(new TreeMap<>(fields));
        all.put("command", command.text());
        all.put("error", null);
        connection.accept(Json.reply(200, all, headers));
    }

    /** Begins a file. Its length lets every client and proxy notice an interrupted transfer. */
    HttpStream beginFile(long bytes, Map<String, String> headers) throws InterruptedException, ExecutionException {
        HttpReply head = Json.stream(ApiNames.RAW, stream::complete).with("content-length", Long.toString(bytes));
        for (Map.Entry<String, String> header : headers.entrySet()) {
            head = head.with(header.getKey(), header.getValue());
        }
        isStreaming = true;
        connection.accept(head);
        return stream.get();
    }

    /** Sends an error, or resets the connection if a file has begun. */
    void fail(Failure failure) {
        if (isStreaming) {
            CompletableFuture<Void> _ = stream.thenAccept(HttpStream::fail);
            return;
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("command", command.text());
        fields.put("error", failure.getMessage());
        connection.accept(Json.reply(failure.status(), fields, Map.of("allow", command.method())));
    }
}
