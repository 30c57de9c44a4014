/** The programs of docs/start/clients.md. They use Apache Curator, and no class of Paddock. */
package io.paddock.examples;
