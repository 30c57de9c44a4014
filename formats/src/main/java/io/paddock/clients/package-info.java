/**
 * Describes clients and their locks in the same way for the server and the shell. It knows neither of them, nor
 * ZooKeeper's client.
 */
package io.paddock.clients;
