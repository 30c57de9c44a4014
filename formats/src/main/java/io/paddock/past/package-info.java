/** The requests for the past of a subtree and their results, as servers and their clients exchange them. */
package io.paddock.past;
