/**
 * Decides how a server starts: its JVM options, and in a container its directories, user and configuration. The plans
 * are functions of the environment and of a {@code Host}, and the scripts carry them out. The package knows no running
 * server, and reads settings only through the server's parser.
 */
package io.paddock.server.launch;
