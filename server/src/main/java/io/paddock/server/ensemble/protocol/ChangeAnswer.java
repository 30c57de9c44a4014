package io.paddock.server.ensemble.protocol;

/** The leader's reply to a {@link ChangeRequest}, with its encoding. */
public enum ChangeAnswer {
    /** The members have been changed. */
    DONE(0),
    /** This server cannot do it now. Ask the current leader again. */
    AGAIN(1),
    /** Another change is in progress. */
    BUSY(2),
    /** The configuration has a newer version. */
    OUTDATED(3),
    /** A majority of the new voters or one of the new servers does not answer. */
    NO_QUORUM(4),
    /** The client has no permission. */
    NO_RIGHT(5),
    /** The change is invalid. */
    WRONG(6);

    private final int code;

    ChangeAnswer(int code) {
        this.code = code;
    }

    /** Returns the body of the message. */
    public byte[] encode() {
        return new byte[] {(byte) code};
    }

    /**
     * Reads the body of the message.
     *
     * @throws IllegalArgumentException if the reply is unknown
     */
    public static ChangeAnswer decode(byte[] bytes) {
        for (ChangeAnswer answer : values()) {
            if (bytes.length == 1 && bytes[0] == answer.code) {
                return answer;
            }
        }
        throw new IllegalArgumentException("invalid answer to a membership change (" + bytes.length + " bytes)");
    }
}
