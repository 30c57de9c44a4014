/**
 * The limits that operators set for users and address ranges: whom they match, and how long a request must wait. It
 * knows no connection, clock or store.
 */
package io.paddock.server.client.limit;
