/** Runs Paddock servers in the JVM of the tests. The kit finds it as a service, because it does not know the product. */
@NullMarked
package io.paddock.cluster.embedded;

import org.jspecify.annotations.NullMarked;
