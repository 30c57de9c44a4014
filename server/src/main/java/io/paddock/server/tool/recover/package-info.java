/**
 * The command {@code paddock recover}: it compares the copies of all servers, and passes an operator's decision to the
 * local one. It runs in a process of its own, and leaves every change of data to that server's admission.
 */
@NullMarked
package io.paddock.server.tool.recover;

import org.jspecify.annotations.NullMarked;
