/** Sends awkward trees through every tool that copies subtrees, and compares the results with the originals. */
package io.paddock.cluster.copy;
