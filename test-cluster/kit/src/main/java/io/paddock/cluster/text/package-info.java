/** Formats the results of the benchmark and the comparison for a terminal. */
package io.paddock.cluster.text;
