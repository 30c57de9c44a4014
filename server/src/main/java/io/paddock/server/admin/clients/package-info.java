/**
 * The operators' requests about clients: listing sessions, and setting limits. It stores the limits and passes them to
 * the connections, which enforce them.
 */
package io.paddock.server.admin.clients;
