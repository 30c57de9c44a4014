/**
 * Runs short-lived servers in this process, so that Java loads their code before clients wait for it. It does not know
 * how a server is put together: callers pass a {@link io.paddock.server.migration.warmup.ServerStarter}.
 */
@NullMarked
package io.paddock.server.migration.warmup;

import org.jspecify.annotations.NullMarked;
