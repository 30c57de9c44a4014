/**
 * The commands {@code paddock init} and {@code paddock cert}: they write the files of a secure ensemble into a directory
 * of the operator. They talk to no server, and keep no state except those files.
 */
@NullMarked
package io.paddock.server.tool.setup;

import org.jspecify.annotations.NullMarked;
