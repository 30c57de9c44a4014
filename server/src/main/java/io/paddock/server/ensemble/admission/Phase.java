package io.paddock.server.ensemble.admission;

/** How far a server takes part in its ensemble. */
public enum Phase {
    /** It has started, and too few servers have confirmed that its disk is current. */
    ASKING,
    /** It has lost data or never had any, and does not know yet how much it must fetch. */
    WAITING,
    /** It follows a leader until its log reaches its {@link ServerRecord#floor}. */
    LEARNING,
    /** It takes part fully, as a voter or an observer. */
    MEMBER,
    /** Its data is sound, but the membership does not include it. */
    OUTSIDE,
    /** Its data contradicts that of a serving ensemble. An operator must decide. */
    FENCED;

    /** Returns whether the server answers leaders and candidates. */
    public boolean takesPart() {
        return this == LEARNING || isSound();
    }

    /** Returns whether the server has everything that it has acknowledged, as far as a quorum knows. */
    public boolean isSound() {
        return this == MEMBER || this == OUTSIDE;
    }
}
