/**
 * Runs Kafka, SolrCloud and HBase on an ensemble with faults. This package knows none of their libraries. The code that
 * needs them is in {@code src/test/applications}, and the test compiles it.
 */
@NullMarked
package io.paddock.cluster.faults.applications;

import org.jspecify.annotations.NullMarked;
