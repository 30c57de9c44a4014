/**
 * Creates the ports and services for operators, and collects the state of the server for them.
 */
package io.paddock.server.management;
