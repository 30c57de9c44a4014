package io.paddock.server.launch;

/** A variable of the start scripts has an invalid value. They exit with status 1, unlike for an invalid setting. */
final class InvalidVariableException extends Exception {
    private static final long serialVersionUID = 1L;

    InvalidVariableException(String name, String value, String expected) {
        super(name + " is '" + value + "': expected " + expected + ".");
    }
}
