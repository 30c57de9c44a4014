/** Measures what each test class costs. It knows nothing about the tests. */
@NullMarked
package io.paddock.cluster.cost;

import org.jspecify.annotations.NullMarked;
