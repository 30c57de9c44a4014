package io.paddock.ratis.server.impl;

/** Ends the apply thread after a failure. If a stop has begun, Ratis would spin until the failed entry is applied. */
final class FailedApply {

    private FailedApply() {}

    static boolean shouldStop(StateMachineUpdater updater) {
        return updater.state == StateMachineUpdater.State.EXCEPTION || updater.shouldStop$ratis();
    }
}
