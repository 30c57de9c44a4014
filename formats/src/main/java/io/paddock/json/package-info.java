/** Writes values as JSON with Jackson, in the layouts and with the escapes that each program's output has. */
package io.paddock.json;
