package io.paddock.server.ensemble.admission;

import io.paddock.quorum.Vote;
import io.paddock.raft.RaftMember;
import io.paddock.server.ensemble.admission.AdmissionSettings.Option;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import io.paddock.server.ensemble.admission.ModelWorld.Sabotage;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One run of the model under the {@link Oracle}, as a test or as the beginning of a {@link Search}. For one thread. */
final class Scenario {
    private static final int SERVERS = 5;
    private static final int STEPS_MAX = 12;

    private ModelWorld world;

    /** Creates empty servers with these lines. The listed ones can start. */
    Scenario(String roster, Option... options) {
        world = new ModelWorld(
                new ModelWorld.Shared(),
                IntStream.rangeClosed(1, SERVERS)
                        .mapToObj(id -> new ModelServer(new AdmissionSettings(id, lines(roster), Set.of(options))))
                        .toList());
        retire(IntStream.rangeClosed(1, SERVERS).toArray());
        lines(roster).forEach(line -> world.driver(line.id()).stop());
    }

    /** Returns an ensemble that server 1 leads. */
    static Scenario serving(String roster, Option... options) {
        return new Scenario(roster, options)
                .start(lines(roster).stream().mapToInt(RaftMember::id).toArray());
    }

    /** Returns a serving ensemble whose servers find each other by addresses. */
    static Scenario moving(String roster, Option... options) {
        Scenario scenario = new Scenario(roster, options);
        scenario.world.shared.drawsMoves = true;
        return scenario.start(lines(roster).stream().mapToInt(RaftMember::id).toArray());
    }

    /** Continues with stopped copies of all servers on other hosts. */
    Scenario copiedElsewhere() {
        world.shared.original =
                world.servers().stream().map(ModelServer::address).collect(Collectors.toSet());
        return then(Moves.moveAll(), 1);
    }

    /** Lets random events happen between random steps of the protocol. The servers come to rest now and then, and in the end. */
    Scenario walk(Random random, List<Event> events, int count) {
        for (int done = 1; done <= count; done++) {
            Event event = events.get(random.nextInt(events.size()));
            makeOneOf(
                    world.servers().stream()
                            .filter(server -> server.status != Status.OFF)
                            .flatMap(server -> event.moves(world, server).stream())
                            .toList(),
                    random);
            world.where(server -> server.status == Status.DOWN && random.nextInt(4) > 0)
                    .forEach(id -> world.driver(id).start());
            for (int steps = random.nextInt(STEPS_MAX); steps > 0; steps--) {
                makeOneOf(Move.ofProtocol(world), random);
            }
            if (random.nextBoolean()) {
                settle();
            }
        }
        return start(world.where(server -> server.status == Status.DOWN).stream()
                .mapToInt(Integer::intValue)
                .toArray());
    }

    private void makeOneOf(List<Move> moves, Random random) {
        if (!moves.isEmpty()) {
            world = moves.get(random.nextInt(moves.size())).after(world);
        }
    }

    /** Reads lines such as {@code 1 2 3:observer}, {@code 1@GROUP*WEIGHT} or {@code 1:standalone}. */
    static List<RaftMember> lines(String roster) {
        return Arrays.stream(roster.split(" ", -1))
                .map(word -> {
                    int id = word.charAt(0) - '0';
                    boolean hasPorts = !word.endsWith(":standalone");
                    return new RaftMember(
                            id,
                            "zk" + id,
                            hasPorts ? 2888 : RaftMember.NO_PORT,
                            hasPorts ? 3888 : RaftMember.NO_PORT,
                            word.endsWith(":observer"),
                            "",
                            word.contains("@") ? Vote.decode(word.substring(1)) : Vote.PLAIN);
                })
                .toList();
    }

    /** Lets the event happen to each of these servers, in the first possible way. */
    Scenario then(Event event, int... ids) {
        for (int id : ids) {
            world = event.moves(world, world.server(id)).get(0).after(world);
        }
        return this;
    }

    Scenario settle() {
        world = new Search(world, List.of()).settled().copy();
        return this;
    }

    /** Starts or restarts the servers, and lets the ensemble come to rest. */
    Scenario start(int... ids) {
        Arrays.stream(ids).forEach(id -> world.driver(id).start());
        return settle();
    }

    /** Starts a server and lets it make one round, while nothing else happens. */
    Scenario admit(int id) {
        world.driver(id).start();
        world.driver(id).ask();
        return this;
    }

    /** Lets these servers make one round each, while nothing else happens. */
    Scenario ask(int... ids) {
        Arrays.stream(ids).forEach(id -> world.driver(id).ask());
        return this;
    }

    Scenario stop(int... ids) {
        return then(Event.crash(), ids);
    }

    /** Stops servers so that a search leaves them alone. */
    Scenario retire(int... ids) {
        for (int id : ids) {
            world.driver(id).stop();
            world.edit(id, next -> next.status = Status.OFF);
        }
        return this;
    }

    /** Commits a write, and lets enough time pass for new marks. */
    Scenario write() {
        settle().then(Event.write(), leader()).settle();
        servingIds().forEach(id -> then(Event.mark(), id));
        return this;
    }

    /** Starts servers with these lines, without adding them. */
    Scenario prepare(String roster, int... ids) {
        return then(Event.configure(roster, Option.RECONFIG), ids).start(ids);
    }

    /** Starts the added servers, and changes the membership. The others keep their lines. */
    Scenario reconfig(String roster, int... added) {
        return prepare(roster, added).then(Event.reconfig(roster), leader()).settle();
    }

    /** Puts the leader of another ensemble, which has seen later starts of all its ids, at the address of a server. */
    Scenario withForeignLeader(int id, String roster) {
        int[] ids = lines(roster).stream().mapToInt(RaftMember::id).toArray();
        Scenario other = new Scenario(roster);
        Arrays.stream(ids).forEach(server -> other.world.edit(server, next -> next.losses = 20));
        if (other.start(ids).leader() != id) {
            other.then(Event.election(), id).settle();
        }
        world.put(other.server(id).edited(next -> {
            next.status = Status.FOREIGN;
            Arrays.stream(ids)
                    .forEach(peer -> next.count(counters -> counters.withStartOf(peer, 1_000 * ModelServer.START_MS)));
        }));
        return this;
    }

    /** Gives these servers the files of standalone servers without a transaction, after their first start with lines. */
    Scenario withUnusedStandalone(int... ids) {
        for (int id : ids) {
            ModelServer alone = serving(id + ":standalone").server(id);
            world.edit(id, next -> {
                next.takeDiskOf(alone);
                next.stored = ServerRecord.RENEWED;
                next.losses++;
            });
        }
        return this;
    }

    Scenario with(Sabotage sabotage) {
        world.shared.sabotage = sabotage;
        return this;
    }

    Search.Result search(Event... events) {
        return new Search(world, List.of(events)).run();
    }

    int leader() {
        return Collections.min(world.where(server -> server.leads && server.serves()));
    }

    Set<Integer> servingIds() {
        return world.where(ModelServer::serves);
    }

    ModelServer server(int id) {
        return world.server(id);
    }

    Phase phase(int id) {
        return server(id).state.phase();
    }
}
