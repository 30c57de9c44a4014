/**
 * A modest load on a schedule, and the resources that servers need for it. It has its own sessions, because those of
 * the saturating loads send only after a reply and have no TLS.
 */
package io.paddock.cluster.bench.steady;
