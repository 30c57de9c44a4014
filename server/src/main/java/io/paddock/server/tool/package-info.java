/** The programs that an operator runs on the files of a server, each in its own process. A server uses none of them. */
@NullMarked
package io.paddock.server.tool;

import org.jspecify.annotations.NullMarked;
