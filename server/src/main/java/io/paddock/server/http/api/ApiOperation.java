package io.paddock.server.http.api;

import java.util.List;

/**
 * The description of an operation of the API.
 *
 * @param method the HTTP method
 * @param template the path, with {@code {path}} at its end for that of a znode, or another name in braces
 * @param name a unique name
 * @param summary one sentence
 * @param parameters the parameters that it accepts
 * @param body what a request contains
 * @param replies what a reply with a status below 300 contains
 */
record ApiOperation(
        String method,
        String template,
        String name,
        String summary,
        List<Parameter> parameters,
        Body body,
        String replies) {

    private static final String VARIABLE = "/{";

    ApiOperation {
        parameters = List.copyOf(parameters);
    }

    /**
     * The body of a request.
     *
     * @param type the content type, empty if there must be no body
     */
    record Body(String type, String description) {
        static final Body NONE = new Body("", "");
        static final Body DATA = new Body(ApiNames.RAW, "The data.");
    }

    /** Returns whether the operation needs no session, and its reply does not end. */
    boolean isStream() {
        return template.startsWith(ApiNames.CHANGES);
    }

    /** Returns whether the operation may have this path, with any method. */
    boolean isAt(String path) {
        String prefix = prefix();
        return path.equals(prefix) || (hasPath() && path.startsWith(prefix + "/"));
    }

    private boolean hasPath() {
        return template.contains(VARIABLE);
    }

    private String prefix() {
        return hasPath() ? template.substring(0, template.indexOf(VARIABLE)) : template;
    }

    /** Returns the path of the znode in the path of a request. */
    String znode(String path) {
        String rest = path.substring(prefix().length());
        return rest.isEmpty() ? "/" : rest;
    }
}
