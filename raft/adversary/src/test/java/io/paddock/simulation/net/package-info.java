/** A network in memory whose links can be cut, slow and lossy. Woven classes use it in place of {@link java.net.Socket}. */
package io.paddock.simulation.net;
