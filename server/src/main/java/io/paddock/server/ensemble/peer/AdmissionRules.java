package io.paddock.server.ensemble.peer;

/**
 * The settings for a server that starts without its data.
 *
 * @param allowsWiped whether the operator permits the loss of its data
 * @param foundsWithAll whether a new ensemble needs all listed servers, each with the same list, instead of a majority
 * @param isKnownToBeNew whether a majority has just chosen the first state with this server, so that it need not ask
 * @param followList runs before each round of questions, and may call {@link PeerChannel#listedAre}
 */
public record AdmissionRules(boolean allowsWiped, boolean foundsWithAll, boolean isKnownToBeNew, Runnable followList) {}
