/**
 * Applies log entries: publishes changes, events and replies, so that readers see them as one moment.
 *
 * <p>All work that can fail or wait happens first, on a private overlay, and only copying the outcome into memory needs
 * the publish lock. With direct changes and an undo log, that lock would cover reads from disk. With a lock for each
 * request, readers and the apply thread would constantly wait for each other.
 */
package io.paddock.server.request.apply;
