/**
 * Weaves classes when the JVM loads them, so that they call the simulation. Uses the ASM of Byte Buddy, which is a
 * dependency of AssertJ.
 */
package io.paddock.simulation.weave;
