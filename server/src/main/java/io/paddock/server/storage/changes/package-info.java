/**
 * The change feed: keeps recent changes of the tree on disk, and streams them to readers. Knows neither HTTP nor the
 * format of events; {@link io.paddock.server.http.api} provides both.
 */
package io.paddock.server.storage.changes;
