package io.paddock.server.http.api;

import io.paddock.outcome.ErrorCode;
import io.paddock.server.http.api.Parameter.Place;
import io.paddock.server.http.transport.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Rejects a request with a part whose meaning its operation would drop. The declaration of the operation decides that,
 * before its handler runs.
 *
 * <p>Every parameter of the query must be declared. Headers cannot have that rule, because browsers and proxies add their
 * own. So this class knows the headers that change what a request does, and lets all others pass.
 */
final class RequestCheck {
    private static final int NOT_ACCEPTABLE = 406;
    private static final int NOT_IMPLEMENTED = 501;

    /** No operation honours these headers. */
    private static final List<String> UNSUPPORTED = List.of(
            "If-Unmodified-Since", "Content-Range", "X-HTTP-Method-Override", "X-HTTP-Method", "X-Method-Override");

    /** With these headers, a read only asks to save bytes, so the whole reply with the status 200 is always right. */
    private static final List<String> ONLY_FOR_READS = List.of("If-Modified-Since", "Range", "If-Range");

    /** The server could only guess which of two values counts. */
    private static final List<String> SINGLE = List.of("Authorization", "Content-Type", "Host");

    /** Every operation accepts these headers, and most requests have no others. */
    private static final Set<String> USUAL = Set.of(
            "host",
            "authorization",
            "content-length",
            "content-type",
            "user-agent",
            "accept",
            "accept-encoding",
            "connection",
            "paddock-lease");

    private static final List<Parameter> HEADERS = Arrays.stream(Parameter.values())
            .filter(parameter -> parameter.place() == Place.HEADER)
            .toList();

    private static final Pattern NO_BODY = Pattern.compile("(\\{\\s*})?");
    private static final Pattern OWN_HEADER = Pattern.compile("(x-)?paddock[-_].*");

    /** Besides JSON's own types, these are the ones that clients send when their user has chosen none. */
    private static final Pattern JSON_TYPES =
            Pattern.compile("|text/plain|text/json|application/(json|.+\\+json|octet-stream|x-www-form-urlencoded)");

    /** The decoder of the query puts this character in the place of bytes that are not UTF-8. */
    private static final char REPLACEMENT = '\uFFFD';

    private final ApiOperation operation;
    private final HttpRequest request;

    private RequestCheck(ApiOperation operation, HttpRequest request) {
        this.operation = operation;
        this.request = request;
    }

    static void check(ApiOperation operation, HttpRequest request) throws Failure {
        RequestCheck check = new RequestCheck(operation, request);
        check.query();
        if (!USUAL.containsAll(request.headers().keySet())
                || !request.repeated().headers().isEmpty()) {
            check.headersOfOperations();
            check.standardHeaders();
        } else if (request.headers().containsKey("paddock-lease")) {
            value(Parameter.LEASE, request.header("paddock-lease"));
        }
        check.body();
        check.acceptedTypes();
    }

    private void query() throws Failure {
        for (Map.Entry<String, String> given : request.parameters().entrySet()) {
            String name = given.getKey();
            Parameter parameter = operation.parameters().stream()
                    .filter(known ->
                            known.place() == Place.QUERY && known.text().equals(name))
                    .findFirst()
                    .orElseThrow(() -> Failure.badRequest("unknown parameter " + name));
            if (request.repeated().parameters().contains(name)) {
                throw repeated(name);
            }
            value(parameter, given.getValue());
        }
    }

    private static void value(Parameter parameter, String value) throws Failure {
        String name = parameter.text();
        List<String> choices = parameter.type() == Parameter.Type.FLAG ? List.of("true", "false") : parameter.choices();
        if (!choices.isEmpty() && !choices.contains(value)) {
            throw Failure.badRequest(
                    name + " must be one of " + String.join(", ", choices) + ", as in " + name + "=" + choices.get(0));
        }
        if (value.isEmpty()) {
            throw Failure.badRequest(name + " has no value; give it one, or leave it out");
        }
        if (value.indexOf(REPLACEMENT) >= 0) {
            throw Failure.badRequest(name + " is not valid UTF-8");
        }
    }

    private void headersOfOperations() throws Failure {
        Set<String> others = new TreeSet<>(request.headers().keySet());
        for (Parameter parameter : HEADERS) {
            String name = ApiNames.lower(parameter.text());
            if (!others.remove(name)) {
                continue;
            }
            if (!honours(parameter)) {
                throw unsupported(parameter.text());
            }
            boolean isList = (parameter == Parameter.IF_MATCH || parameter == Parameter.IF_NONE_MATCH)
                    && operation.parameters().contains(parameter);
            if (!isList && request.repeated().headers().contains(name)) {
                throw repeated(parameter.text());
            }
            value(parameter, request.header(name));
        }
        Optional<String> misspelt =
                others.stream().filter(OWN_HEADER.asMatchPredicate()).findFirst();
        if (misspelt.isPresent()) {
            throw Failure.badRequest("unknown header " + misspelt.get());
        }
    }

    /**
     * Every operation renews a lease. A cache may offer the tag of its copy with any read. Only a znode has a tag, so
     * the whole reply is right for all other reads.
     */
    private boolean honours(Parameter header) {
        boolean offersCopy = header == Parameter.IF_NONE_MATCH
                && isRead()
                && !request.header("if-none-match").equals("*");
        return offersCopy || header == Parameter.LEASE || operation.parameters().contains(header);
    }

    private void standardHeaders() throws Failure {
        List<String> dropped = new ArrayList<>(UNSUPPORTED);
        if (!isRead()) {
            dropped.addAll(ONLY_FOR_READS);
        }
        if (operation.method().equals("POST")) {
            // The client would repeat the request, and rely on the server to execute it once.
            dropped.add("Idempotency-Key");
        }
        for (String name : dropped) {
            if (request.headers().containsKey(ApiNames.lower(name))) {
                throw unsupported(name);
            }
        }
        for (String name : SINGLE) {
            if (request.repeated().headers().contains(ApiNames.lower(name))) {
                throw repeated(name);
            }
        }
    }

    private void body() throws Failure {
        if (!listsOnly("transfer-encoding", "chunked")) {
            throw new Failure(
                    NOT_IMPLEMENTED, Failure.nameOf(ErrorCode.UNIMPLEMENTED), "Transfer-Encoding must be chunked");
        }
        if (!listsOnly("content-encoding", "identity")) {
            throw MediaTypes.unsupportedType(
                    "the server decodes no Content-Encoding; leave it out, and send the bytes to store");
        }
        String type = MediaTypes.typeOf(request.header("content-type"));
        if (operation.body().equals(ApiOperation.Body.NONE)) {
            // Clients of JSON APIs send an empty object if they have nothing to send.
            if (request.body().length > 0
                    && !NO_BODY.matcher(new String(request.body(), StandardCharsets.UTF_8).strip())
                            .matches()) {
                throw Failure.badRequest("this operation takes no body");
            }
        } else if (operation.body().type().equals(ApiNames.JSON)
                ? !JSON_TYPES.matcher(type).matches()
                : type.startsWith("multipart/")) {
            throw MediaTypes.unsupportedType("this operation does not read the Content-Type " + type + "; send "
                    + operation.body().type());
        }
    }

    private void acceptedTypes() throws Failure {
        Set<String> types = operation.replies().content().keySet();
        if (request.headers().containsKey("accept")
                && !types.isEmpty()
                && types.stream().allMatch(type -> MediaTypes.excludes(request, type))) {
            throw Failure.badRequest("Accept excludes every type of the reply: " + String.join(", ", types))
                    .withStatus(NOT_ACCEPTABLE);
        }
    }

    private boolean listsOnly(String header, String coding) {
        return !request.headers().containsKey(header)
                || Arrays.stream(request.header(header).split(",", -1))
                        .map(each -> each.strip().toLowerCase(Locale.ROOT))
                        .allMatch(each -> each.isEmpty() || each.equals(coding));
    }

    private boolean isRead() {
        return operation.method().equals("GET");
    }

    private static Failure repeated(String name) {
        return Failure.badRequest(name + " appears more than once");
    }

    private static Failure unsupported(String header) {
        return Failure.badRequest("this operation does not support the header " + header);
    }
}
