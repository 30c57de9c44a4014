/** Answers questions about the past by replaying the kept log on a scratch store. It never touches the state that clients use. */
package io.paddock.server.admin.past;
