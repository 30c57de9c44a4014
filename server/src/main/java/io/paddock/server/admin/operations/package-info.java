/**
 * Requests of operators to a running ensemble, sent through the client protocol. Checks the permissions and runs the
 * requests. Does not use the network; the functions of the server that it needs are passed in.
 */
package io.paddock.server.admin.operations;
