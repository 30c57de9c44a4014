/** Measures how similar two words are. Its callers know the names, and how similar a misspelt one must be. */
@NullMarked
package io.paddock.spelling;

import org.jspecify.annotations.NullMarked;
