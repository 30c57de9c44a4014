/** Text for people and programs: JSON, words to paste, and text that is safe on a terminal. Prints nothing itself. */
@NullMarked
package io.paddock.provision.text;

import org.jspecify.annotations.NullMarked;
