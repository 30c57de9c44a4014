package io.paddock.cluster.migration;

import static io.paddock.cluster.migration.Machine.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.time.Deadline;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Migrations under load with faults at each step. The seed selects the machines and the order of the steps. */
final class TakeoverFaultsTest {
    private static final int MISSED_TRANSFERS = 100;

    private Random random;
    private Site site;
    private Applications applications;

    @Test
    void aMigrationSurvivesElectionsAndKillsWhilePreparingAndSwitching() throws Exception {
        migrate(1, () -> {
            for (Step fault : shuffled(List.<Step>of(this::restartLeader, this::killMigration, this::restartLeader))) {
                fault.run();
                applications.bank().awaitTransfers();
            }
            List<Machine> order = shuffled(site.machines());
            switchAlone(order.get(0));
            restartPaddock(order.get(0));
            for (Machine machine : order.subList(1, 3)) {
                applications.bank().hurry();
                machine.requestSwitch();
                machine.zooKeeper().kill9();
            }
            Machine victim = order.get(random.nextInt(3));
            victim.awaitStatus("taking-over agreeing", "serving");
            restartPaddock(victim);
            site.awaitPaddock(order);
        });
    }

    @Test
    void aMachineThatWasDownDuringTheSwitchJoinsLater() throws Exception {
        migrate(2, () -> {
            Machine down = shuffled(site.machines()).get(0);
            down.paddock().kill9();
            down.zooKeeper().kill9();
            applications.bank().awaitTransfers();
            site.switchOver(shuffled(site.allExcept(down)));
            applications.check("switched-on-two", site.allExcept(down));

            // The machine boots, and nothing has disabled its ZooKeeper.
            down.startZooKeeper();
            down.startPaddock();
            down.awaitCaughtUp();
            applications.bank().awaitTransfers();
            assertThat(down.zooKeeper().words().role()).isEmpty();
            site.switchOver(List.of(down));
        });
    }

    @Test
    void aLaggingFollowerAndOneOtherMachineAgreeOnTheNewerHistory() throws Exception {
        migrate(3, () -> {
            Machine leader = site.leader();
            Machine lagging = shuffled(site.allExcept(leader)).get(0);
            lagging.zooKeeper().pause();
            applications.bank().transferAt(leader.zooKeeper(), MISSED_TRANSFERS);
            for (Machine machine : shuffled(site.machines())) {
                machine.zooKeeper().kill9();
            }
            List<Machine> others = shuffled(site.allExcept(lagging));
            List<Machine> majority = List.of(lagging, others.get(0));
            for (Machine machine : majority) {
                machine.requestSwitch();
            }
            site.awaitPaddock(majority);
            applications.check("switched-on-two", majority);
            others.get(1).requestSwitch();
            site.awaitPaddock(others);
        });
    }

    @Test
    void zooKeeperContinuesAfterAnAbortedSwitchAndCannotComeBackAfterTheNext() throws Exception {
        migrate(4, () -> {
            Machine early = shuffled(site.machines()).get(0);
            switchAlone(early);
            early.assertThatZooKeeperCannotStart();
            applications.bank().awaitTransfers();
            assertThat(early.status()).startsWith("taking-over agreeing");
            early.goBack();
            site.startZooKeepers(List.of(early));
            applications.check("aborted");

            early.prepare();
            early.awaitCaughtUp();
            for (Machine machine : shuffled(site.machines())) {
                machine.requestSwitch();
                applications.bank().hurry();
                stopUnderSupervisor(machine);
            }
            site.awaitPaddock(site.machines());
        });
    }

    /** Prepares three machines, lets {@code steps} switch them, and goes back. */
    private void migrate(int scenario, Step steps) throws Exception {
        random = new Random(
                new Random(Applications.SEED).longs().skip(scenario).findFirst().orElseThrow());
        try {
            Site.run(Site.settings(3), started -> {
                site = started;
                if (random.nextBoolean()) {
                    site.separateTransactionLogs();
                }
                site.startZooKeepers(site.machines());
                try (Applications running = new Applications(site)) {
                    applications = running;
                    applications.addAllKinds();
                    site.prepare();
                    steps.run();
                    applications.check("switched");
                    goBack();
                    applications.release();
                }
            });
        } catch (Exception | AssertionError failure) {
            throw new AssertionError("with -Dpaddock.seed=" + Applications.SEED + ": " + failure, failure);
        }
    }

    /** Each ZooKeeper starts as soon as its machine has gone back, while Paddock still runs on the others. */
    private void goBack() throws Exception {
        List<Machine> order = shuffled(site.machines());
        order.get(0).goBack();
        order.get(0).startZooKeeper();
        applications.bank().awaitTransfers();
        for (Machine machine : order.subList(1, 3)) {
            applications.bank().hurry();
            machine.goBack();
            site.startZooKeepers(List.of(machine));
        }
        order.get(0).zooKeeper().awaitServing(Deadline.in(TIMEOUT));
        applications.check("back");
    }

    private void restartLeader() throws Exception {
        Machine leader = site.leader();
        applications.bank().awaitTransfers();
        leader.zooKeeper().kill9();
        applications.bank().awaitTransfers();
        site.startZooKeepers(List.of(leader));
    }

    private void killMigration() throws Exception {
        Machine victim = shuffled(site.machines()).get(0);
        restartPaddock(victim);
        victim.awaitStatus("taking-over");
        restartPaddock(victim);
        victim.awaitCaughtUp();
    }

    private static void restartPaddock(Machine machine) throws Exception {
        machine.paddock().kill9();
        machine.startPaddock();
    }

    private static void switchAlone(Machine machine) throws Exception {
        machine.requestSwitch();
        machine.awaitStatus("taking-over ready");
        machine.zooKeeper().stop();
        machine.awaitStatus("taking-over agreeing");
    }

    /** A supervisor restarts ZooKeeper at once. If ZooKeeper is faster than Paddock, it runs and is stopped again. */
    private static void stopUnderSupervisor(Machine machine) throws Exception {
        ServerProcess zooKeeper = machine.zooKeeper();
        zooKeeper.kill9();
        machine.startZooKeeper();
        Deadline.in(TIMEOUT)
                .await(
                        zooKeeper + " exits or serves",
                        () -> !zooKeeper.isAlive() || zooKeeper.words().role().isPresent());
        zooKeeper.kill9();
        machine.awaitStatus("taking-over agreeing", "serving");
    }

    private <T> List<T> shuffled(List<T> items) {
        List<T> order = new ArrayList<>(items);
        Collections.shuffle(order, random);
        return order;
    }

    @FunctionalInterface
    private interface Step {
        void run() throws Exception;
    }
}
