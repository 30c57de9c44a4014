/**
 * Finds the clients and subtrees with the most requests, bytes and watches. Each server sums samples of its own requests
 * in tables of a fixed size, and the server that is asked merges the tables of all members.
 *
 * <p>The sampling rate falls as the load grows, and each sample carries its weight, so sums stay unbiased. Large replies
 * are drawn more often, so that rare ones show. Watch counts are exact for clients, and sampled for subtrees.
 *
 * <p>Exact counters would take memory for each path, and all threads would write to shared tables. A count-min sketch
 * cannot list its keys, and could blame an innocent client.
 */
package io.paddock.server.admin.load;
