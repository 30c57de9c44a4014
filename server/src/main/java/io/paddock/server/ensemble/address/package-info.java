/**
 * Decides where a server looks for the others, and which of their addresses belong in the log. It knows no socket, file
 * or clock. docs/internals/admission.md#addresses is its specification.
 */
@NullMarked
package io.paddock.server.ensemble.address;

import org.jspecify.annotations.NullMarked;
