/**
 * The test JVMs' side of the queue in {@code .ci/class_queue.py}. It is on the class path of every module's tests, so it
 * knows only JUnit, and lies outside {@code io.paddock}, which the tests of the architecture check.
 */
@NullMarked
package paddock.queue;

import org.jspecify.annotations.NullMarked;
