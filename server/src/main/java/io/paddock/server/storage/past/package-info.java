/** Keeps old checkpoints and log segments, from which any later state can be computed. It does not know what entries mean. */
package io.paddock.server.storage.past;
