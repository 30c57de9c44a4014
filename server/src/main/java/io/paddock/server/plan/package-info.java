/**
 * Derives the settings of each part of a server from its configuration and from the limits of its process.
 */
package io.paddock.server.plan;
