/** The text form of ACLs, which the shell and the HTTP API share. It does not know which schemes and ids are valid. */
@NullMarked
package io.paddock.acltext;

import org.jspecify.annotations.NullMarked;
