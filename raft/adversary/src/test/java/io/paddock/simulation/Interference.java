package io.paddock.simulation;

/**
 * How often threads interrupt each other.
 *
 * @param pointsPerSwitch how many points a thread passes on average before another one runs. At a point, other threads
 *     can see what it did
 * @param pauseChance the chance that the thread then pauses, as on a busy machine
 * @param pauseNanosMax the longest pause; most are far shorter
 */
public record Interference(int pointsPerSwitch, double pauseChance, long pauseNanosMax) {}
