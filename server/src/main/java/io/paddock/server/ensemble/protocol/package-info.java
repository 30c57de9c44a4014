/**
 * The messages on the peer port, and their codecs. Released servers read these bytes, so a message may gain fields but
 * never changes one. Knows no connections, and does not decide what to answer.
 */
@NullMarked
package io.paddock.server.ensemble.protocol;

import org.jspecify.annotations.NullMarked;
