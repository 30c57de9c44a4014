package io.paddock.server.storage;

import io.paddock.clients.OperatorSecret;

/**
 * The file in a data directory that sends a browser to the web console, and logs it in with the {@link OperatorSecret}.
 *
 * <p>A start prints only the name of this file, so no log and no process list gets the password. The password is in the
 * fragment of the console's address, which a browser sends neither in a request nor in a {@code Referer} header.
 */
public final class LoginPage {

    private LoginPage() {}

    /**
     * Returns the contents of the file.
     *
     * @param consoleUrl has a numeric host
     * @param login {@code user:password}
     */
    public static String text(String consoleUrl, String login) {
        return """
                <!DOCTYPE html>
                <meta charset="utf-8">
                <meta http-equiv="refresh" content="0; url=%1$s">
                <title>Paddock</title>
                <a href="%1$s">Log in to the web console</a>
                """.formatted(consoleUrl + "#login=" + login.substring(login.indexOf(':') + 1));
    }
}
