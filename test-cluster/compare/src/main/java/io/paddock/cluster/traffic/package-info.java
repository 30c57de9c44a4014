/**
 * Turns a user's traffic into the steps of a script: ZooKeeper's files, or the requests that pass a proxy. No password
 * reaches a step. This package does not know how scripts are run or compared.
 */
package io.paddock.cluster.traffic;
