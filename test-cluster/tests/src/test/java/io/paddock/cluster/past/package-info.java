/** Tests of reading and restoring the past on real servers. */
package io.paddock.cluster.past;
