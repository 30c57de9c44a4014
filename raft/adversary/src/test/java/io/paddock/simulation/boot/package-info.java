/**
 * Woven code calls these classes. The bootstrap loader loads them, so that classes of the JDK can be woven too. They depend on the JDK only.
 */
package io.paddock.simulation.boot;
