/**
 * Sends Raft's messages between servers, as frames over plain or TLS sockets with a thread per connection. Ratis
 * decides what to send.
 *
 * <p>With Ratis' gRPC transport, HTTP/2 and its threads take nearly half of the CPU time of small writes, and no setting
 * removes that cost. Ratis' Netty transport blocks an event loop during each disk write, and sends one request at a time.
 * Netty below these frames would add a change of threads, without a benefit for a handful of connections.
 *
 * <p>A new leader keeps the connections that brought its votes, so no TLS handshake delays its first heartbeat.
 */
package io.paddock.raft.transport;
