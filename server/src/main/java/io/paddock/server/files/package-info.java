/**
 * Lays out, checks and locks the directories of a server. Knows nothing about the contents of the log and the store.
 */
package io.paddock.server.files;
