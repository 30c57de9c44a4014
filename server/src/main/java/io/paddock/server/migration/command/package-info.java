/** The command {@code paddock migrate}: its checks, its steps and the rollback. It directs the server through files. */
@NullMarked
package io.paddock.server.migration.command;

import org.jspecify.annotations.NullMarked;
