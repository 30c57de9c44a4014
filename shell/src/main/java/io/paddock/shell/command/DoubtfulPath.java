package io.paddock.shell.command;

import io.paddock.shell.outcome.ShellFailure;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.zookeeper.common.PathUtils;

/**
 * Guards commands that delete or overwrite against paths in which a name may be missing.
 *
 * <p>The shell reads {@code /apps/} as {@code /apps}, but that is also what {@code /apps/$NAME} becomes if the variable
 * is empty. So these commands take only paths that zkCli takes, and relative ones of the same form, unless a person
 * confirms the znode.
 */
public final class DoubtfulPath {
    private static final Pattern LEADING_DOTS = Pattern.compile("^(\\.\\.?/)+");

    private DoubtfulPath() {}

    /** Returns the absolute path for an argument, after {@link #check}. */
    public static String argument(Invocation call, int index) {
        String path = call.path(index);
        check(call, call.argument(index));
        return path;
    }

    /**
     * Returns if the path is beyond doubt or a person confirms it, and fails otherwise.
     *
     * @param typed a path, or HOST:PORT/path
     */
    public static void check(Invocation call, String typed) {
        String servers = Place.serversOf(typed);
        String path = typed.equals(servers) && !servers.isEmpty() ? "/" : typed.substring(servers.length());
        if (servers.isEmpty()) {
            checkPlace(call, path);
        }
        Optional<String> doubt = doubt(path);
        if (doubt.isEmpty()) {
            return;
        }
        if (call.has("--yes") || !call.host().isAttended()) {
            throw ShellFailure.usage(doubt.get());
        }
        String meant = servers + call.absolute(path);
        if (!call.host()
                .isConfirmedLocally(
                        "A name may be missing in '" + typed + "'. Run " + call.name() + " on " + meant + "?")) {
            throw ShellFailure.refused("Cancelled; nothing was changed");
        }
    }

    /** A name may also be missing in an earlier {@code cd}. */
    private static void checkPlace(Invocation call, String path) {
        if (!path.startsWith("/") && call.session().workingPath().isInDoubt()) {
            throw ShellFailure.usage("The last 'cd' has failed or had an empty path, so '" + path
                    + "' may be the wrong znode; nothing was changed. Write an absolute path");
        }
    }

    private static Optional<String> doubt(String path) {
        if (path.isEmpty() || path.startsWith("/")) {
            try {
                PathUtils.validatePath(path);
                return Optional.empty();
            } catch (IllegalArgumentException refused) {
                return Optional.of(refused.getMessage());
            }
        }
        if (path.endsWith("/")) {
            return Optional.of("Path must not end with / character");
        }
        List<String> names = List.of(LEADING_DOTS.matcher(path).replaceFirst("").split("/", -1));
        if (names.contains("")) {
            return Optional.of("Path must not contain an empty name: " + path);
        }
        if (names.contains(".") || names.contains("..")) {
            return Optional.of("Path must end with a name, and may have . and .. only at its beginning: " + path);
        }
        return Optional.empty();
    }
}
