/**
 * Runs two systems through the same faults while requests are in flight, and judges each by its own guarantees. The
 * servers, background clients and checks are those of {@code bin/soak}. A scenario adds the steps that lead into one
 * situation, and the proof that they did.
 */
package io.paddock.cluster.compare.scenario;
