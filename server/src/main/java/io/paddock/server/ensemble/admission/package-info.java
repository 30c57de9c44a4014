/**
 * Decides whether this server follows, votes and serves, as docs/internals/admission.md specifies. {@link
 * io.paddock.server.ensemble.admission.AdmissionRule} is the pure function, and {@code
 * Admission} runs it. The package knows no socket, store or client.
 */
package io.paddock.server.ensemble.admission;
