/**
 * Makes one server half alive, and checks that the others keep serving. It stops threads, files, names and packets from
 * outside, so the product needs no hooks. It knows nothing of rounds or the safety checks.
 */
@NullMarked
package io.paddock.cluster.faults.stall;

import org.jspecify.annotations.NullMarked;
