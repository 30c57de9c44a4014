/** Decides until when a server serves a session, and from when on the leader may expire it (docs/decisions/0027). */
@NullMarked
package io.paddock.server.ensemble.lease;

import org.jspecify.annotations.NullMarked;
