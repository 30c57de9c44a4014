/**
 * Reads a subtree as of one zxid, in pages, with exactly what single requests would show the client. Every way into the
 * server reads subtrees through {@link io.paddock.server.request.subtree.Subtrees}.
 */
@NullMarked
package io.paddock.server.request.subtree;

import org.jspecify.annotations.NullMarked;
