/**
 * The rule for the quorums of one membership. It is in this module so that Ratis and Paddock count with the same code,
 * and it knows neither of them.
 */
@NullMarked
package io.paddock.quorum;

import org.jspecify.annotations.NullMarked;
