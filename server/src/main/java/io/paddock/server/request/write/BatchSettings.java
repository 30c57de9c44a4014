package io.paddock.server.request.write;

/**
 * The limits of batches and entries, and their origin.
 *
 * @param server this server's id, 0 to 254
 * @param incarnation increases with every start
 * @param enforcesQuotas whether hard quotas apply
 * @param batchRequestsMax the maximum number of requests in a batch
 * @param batchBytesMax the maximum size of a batch without its last request
 * @param costInFlightMax the maximum estimated cost of the batches that were sent and are not applied here, without
 *     the last request. It bounds an entry also in formats in which the state machine does not
 * @param batchesInFlightMax the maximum number of batches that were sent and are not applied here
 * @param entryBytesMax the maximum size of an entry without its last batch
 * @param entriesInFlightMax the maximum number of entries in progress, unless the waiting writes fill another one or
 *     the last one takes long
 */
public record BatchSettings(
        int server,
        long incarnation,
        boolean enforcesQuotas,
        int batchRequestsMax,
        int batchBytesMax,
        long costInFlightMax,
        int batchesInFlightMax,
        int entryBytesMax,
        int entriesInFlightMax) {}
