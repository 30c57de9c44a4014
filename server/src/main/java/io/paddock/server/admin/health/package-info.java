/**
 * Decides whether the ensemble is healthy, from the figures that {@code status} collects of each server. The HTTP API,
 * the console and the shell all show this one result.
 *
 * <p>The result is a pure function of the status messages that servers exchange anyway, so it needs no leader. It is
 * computed in the server because copies of the rules in the console and the shell would drift apart.
 */
package io.paddock.server.admin.health;
