package io.paddock.command;

/**
 * Everything in a batch before its requests. Two batches with the same head are the same batch, sent twice.
 *
 * @param server the server that made the batch
 * @param incarnation its start
 * @param sequence the number of the batch since that start
 * @param enforcesQuotas whether hard quotas apply
 * @param requests the number of requests
 */
public record BatchHead(int server, long incarnation, long sequence, boolean enforcesQuotas, int requests) {}
