package io.paddock.cluster.compare.scenario;

import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.faults.MemberChanges;
import io.paddock.cluster.faults.clients.OneRequest;
import io.paddock.cluster.faults.kernel.LoopDisk;
import io.paddock.cluster.faults.machine.FaultyMachine;
import io.paddock.cluster.faults.network.Endpoint;
import io.paddock.cluster.faults.network.Network;
import io.paddock.cluster.faults.network.Way;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.wire.DataReply;
import io.paddock.cluster.wire.Requests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.KeeperException;

/** The scenarios about failing servers and links. The background clients provide most of their evidence. */
final class ServerScenarios {
    private ServerScenarios() {}

    static void killLeader(Scene scene) throws IOException, InterruptedException {
        Probe client = scene.probe(scene.follower());
        scene.kill(scene.leader());
        scene.awaitElection();
        scene.recover();
        scene.journal().answer(Question.CONNECTION_SURVIVES, client.isConnected());
    }

    static void pauseLeader(Scene scene) throws IOException, InterruptedException {
        ServerProcess leader = scene.servers().server(scene.leader());
        scene.fault("server " + leader.id() + " is suspended", () -> {
            scene.journal().step("server " + leader.id() + " continues");
            leader.resume();
        });
        leader.pause();
        scene.awaitElection();
        scene.holdFault();
    }

    static void cutOffLeader(Scene scene) throws IOException, InterruptedException {
        Probe client = scene.probe(scene.leader());
        List<Integer> minority = new ArrayList<>(scene.servers().ids());
        minority.removeAll(scene.majority());
        scene.block(
                Network.between(minority, scene.majority()),
                "the network splits into " + minority + " and " + scene.majority());
        int write = client.sendCreate("/minority");
        scene.awaitElection();
        scene.holdFault();
        scene.check(!client.isAcknowledged(write), "the minority acknowledged a write");
    }

    /** Separates servers that are a quorum by their groups and weights from the more numerous rest. */
    static void cutOffQuorum(Scene scene, List<Integer> quorum)
            throws IOException, InterruptedException, KeeperException {
        List<Integer> rest = new ArrayList<>(scene.servers().ids());
        rest.removeAll(quorum);
        Probe client = scene.probe(rest.contains(scene.leader()) ? scene.leader() : rest.get(0));
        scene.block(Network.between(quorum, rest), "the network splits into " + quorum + " and " + rest);
        int write = client.sendCreate("/without-quorum");
        scene.holdFault();
        int leader = scene.awaitLeaderAmong(quorum);
        scene.probe(leader).create("/with-quorum");
        scene.journal().step("server " + leader + " leads and acknowledges a write");
        scene.await(
                "none of the servers " + rest + " leads", () -> rest.stream().noneMatch(scene::leads));
        scene.check(!client.isAcknowledged(write), "servers without a quorum acknowledged a write");
        scene.recover();
        if (!scene.probe(rest.get(0)).exists("/with-quorum")) {
            scene.journal().lostWrite("/with-quorum");
        }
    }

    static void cutOneWay(Scene scene) throws IOException, InterruptedException {
        scene.block(
                scene.followers().stream()
                        .map(id -> new Way(id, scene.leader()))
                        .toList(),
                "server " + scene.leader() + " receives nothing from the others");
        scene.await("the leader steps down", () -> !scene.leads(scene.leader()));
        scene.holdFault();
        scene.journal()
                .answer(Question.REPLACED_IN_TIME, scene.followers().stream().anyMatch(scene::leads));
    }

    static void loseQuorum(Scene scene) throws IOException, InterruptedException {
        Probe client = scene.probe(scene.leader());
        for (int id : scene.majority()) {
            scene.kill(id);
        }
        int write = client.sendCreate("/minority");
        scene.await("the leader steps down", () -> !scene.leads(scene.leader()));
        scene.journal().step("server " + scene.leader() + " no longer leads");
        scene.holdFault();
        scene.check(!client.isAcknowledged(write), "the minority acknowledged a write");
    }

    static void wipeLeader(Scene scene) throws IOException, InterruptedException, KeeperException {
        String path = "/before-the-loss";
        scene.probe(scene.leader()).create(path);
        scene.kill(scene.leader());
        scene.servers().wipe(scene.leader());
        scene.journal().step("its data is deleted");
        scene.awaitElection();
        scene.recover();
        if (!scene.probe(scene.leader()).exists(path)) {
            scene.journal().lostWrite(path);
        }
    }

    static void stallDisk(Scene scene) throws IOException, InterruptedException {
        FaultyMachine machine = scene.servers().machine(scene.leader());
        long before = machine.stalledFsyncs();
        scene.fault("the disk of server " + scene.leader() + " stalls", () -> {
            scene.journal().step("the disk works again");
            machine.setDisk(FaultyMachine.Disk.WORKS);
        });
        machine.setDisk(FaultyMachine.Disk.STALLS);
        scene.await("the leader waits for its disk", () -> machine.stalledFsyncs() > before);
        scene.holdFault();
        scene.journal()
                .answer(
                        Question.STALLED_LEADER_REPLACED,
                        scene.followers().stream().anyMatch(scene::leads));
    }

    static void freezeVolume(Scene scene) throws IOException, InterruptedException {
        Probe client = scene.probe(scene.follower());
        LoopDisk disk = scene.servers().disk(scene.leader());
        scene.fault("the volume of server " + scene.leader() + " is frozen", () -> {
            scene.journal().step("the volume thaws");
            disk.thaw();
        });
        disk.freeze();
        writeAtFollower(scene, client);
        scene.journal()
                .answer(
                        Question.STALLED_LEADER_REPLACED,
                        scene.followers().stream().anyMatch(scene::leads));
    }

    static void blockPort(Scene scene) throws IOException, InterruptedException {
        Probe client = scene.probe(scene.follower());
        Network network = scene.servers().network();
        scene.fault("the peer port of server " + scene.leader() + " is blocked", () -> {
            scene.journal().step("the port is open again");
            network.unblockPort(scene.leader(), Endpoint.Port.SECOND);
        });
        network.blockPort(scene.leader(), Endpoint.Port.SECOND);
        writeAtFollower(scene, client);
    }

    /** Holds the fault. A client that an election has disconnected may try again at the end. */
    private static void writeAtFollower(Scene scene, Probe client) throws IOException, InterruptedException {
        int write = client.sendCreate("/during-the-fault");
        scene.holdFault();
        boolean hasWritten = client.isAcknowledged(write)
                || OneRequest.succeeds(
                        scene.servers().server(scene.follower()).address(),
                        Requests.setData(1, "/", ""),
                        Deadline.in(scene.atOnce()));
        scene.journal().answer(Question.FOLLOWER_WRITES, hasWritten);
    }

    static void changeMembership(Scene scene) throws IOException, InterruptedException, KeeperException {
        MemberChanges operator =
                new MemberChanges(scene.servers().server(scene.follower()).connectString());
        Probe client = scene.probe(scene.follower());
        scene.cutOff(scene.leader());
        scene.journal().step("an operator asks server " + scene.follower() + " to remove it");
        operator.remove(scene.leader());
        scene.journal().step("the removal is acknowledged");
        scene.journal().answer(Question.CONNECTION_SURVIVES, client.isConnected());
        checkMembership(scene, scene.followers());
        scene.holdFault();
        scene.repair();
        operator.add(scene.servers().line(scene.leader(), "participant"));
        scene.journal().step("server " + scene.leader() + " is a member again");
        scene.recover();
        checkMembership(scene, scene.servers().ids());
    }

    private static void checkMembership(Scene scene, List<Integer> members)
            throws IOException, InterruptedException, KeeperException {
        for (int id : members) {
            String config = DataReply.of(scene.probe(id).call(xid -> Requests.getData(xid, "/zookeeper/config")))
                    .data();
            List<Integer> listed = scene.servers().ids().stream()
                    .filter(each -> config.contains("server." + each + "="))
                    .toList();
            scene.check(
                    listed.equals(members), "server " + id + " lists the members " + listed + " instead of " + members);
        }
    }
}
