/**
 * The programs and the wiring of a server. {@link io.paddock.server.PaddockServer} creates all parts in the order of
 * their dependencies.
 */
package io.paddock.server;
