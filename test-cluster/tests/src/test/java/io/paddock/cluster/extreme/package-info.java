/** Sends extreme but legal requests to servers with a small heap. */
package io.paddock.cluster.extreme;
