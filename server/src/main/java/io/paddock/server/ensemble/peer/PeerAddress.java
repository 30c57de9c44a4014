package io.paddock.server.ensemble.peer;

/** The address of a server's second port. */
public record PeerAddress(String host, int port) {}
