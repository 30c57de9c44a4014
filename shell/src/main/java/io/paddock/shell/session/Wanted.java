package io.paddock.shell.session;

import java.util.function.IntConsumer;
import java.util.function.Predicate;

/**
 * What a command wants of a subtree.
 *
 * @param depthMax 0 for the root alone, 1 for the root and its children, and so on
 * @param paths rejects the roots of unwanted subtrees
 * @param skipsClosed is asked for each znode that the session may not read. Unless it accepts the path, the read fails
 * @param progress gets the number of znodes so far
 */
record Wanted(
        Detail detail, int depthMax, Predicate<String> paths, Predicate<String> skipsClosed, IntConsumer progress) {}
