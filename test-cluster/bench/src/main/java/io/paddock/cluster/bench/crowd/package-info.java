/**
 * Tens of thousands of sessions with watches, in several client processes. They move to another server when theirs
 * dies. This package knows the servers only by their ports.
 */
@NullMarked
package io.paddock.cluster.bench.crowd;

import org.jspecify.annotations.NullMarked;
