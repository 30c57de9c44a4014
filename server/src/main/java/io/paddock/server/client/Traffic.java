package io.paddock.server.client;

/**
 * The throttles for clients.
 *
 * @param tokens limits the rate of connections
 * @param throttler limits the number of requests in progress
 * @param largeRequests limits the size of large requests
 */
public record Traffic(ConnectionTokens tokens, RequestThrottler throttler, LargeRequests largeRequests) {}
