/**
 * Serves the files of the web console. The console runs in the browser of its user and uses the HTTP API like any other
 * program, so this package knows nothing of znodes or the ensemble.
 */
package io.paddock.server.http.console;
