/** Sets up an ensemble with {@code paddock init} on separate hosts, as an operator would, and tries its ports. */
@NullMarked
package io.paddock.cluster.secure;

import org.jspecify.annotations.NullMarked;
