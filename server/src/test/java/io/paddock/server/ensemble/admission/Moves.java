package io.paddock.server.ensemble.admission;

import io.paddock.raft.RaftMember;
import io.paddock.server.config.HostPort;
import io.paddock.server.ensemble.address.ServerAddress;
import io.paddock.server.ensemble.admission.ModelServer.Status;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The events that concern addresses. */
final class Moves {
    private Moves() {}

    private static Event of(String verb, Predicate<ModelServer> isPossible, BiConsumer<ModelWorld, Integer> effect) {
        return (world, server) -> isPossible.test(server)
                ? List.of(new Move(verb, server.id, next -> effect.accept(next, server.id)))
                : List.of();
    }

    /** The server moves. Only its own line changes, so that must name its host. */
    static Event move() {
        return of("moves", _ -> true, (world, id) -> {
            relocate(world, id);
            edit(world, id, line -> line.id() == id ? world.server(id).address() : ServerAddress.of(line));
        });
    }

    /** All servers move at once, and get correct files. */
    static Event moveAll() {
        return of("moves with all others", _ -> true, (world, _) -> {
            Set<Integer> ids = world.where(server -> server.status != Status.OFF);
            ids.forEach(id -> relocate(world, id));
            ids.forEach(id -> correct(world, id));
        });
    }

    /** The server restarts with the current addresses of all others. */
    static Event correctFile() {
        return of("gets a correct file", _ -> true, Moves::correct);
    }

    /** The server restarts with the addresses that all others had at first. */
    static Event firstFile() {
        return of(
                "gets its first file",
                _ -> true,
                (world, id) -> edit(
                        world,
                        id,
                        line -> line.id() == id ? ServerAddress.of(line) : ModelServer.address(line.id(), 0)));
    }

    /** The server restarts with the lines that it has written to its dynamic file. */
    static Event writtenFile() {
        return of("reads its dynamic file", ModelServer::serves, (world, id) -> {
            List<RaftMember> written = new ModelAddresses(world).wanted(world.server(id));
            edit(
                    world,
                    id,
                    line -> ServerAddress.of(written.stream()
                            .filter(member -> member.id() == line.id() && member.id() != id)
                            .findFirst()
                            .orElse(line)));
        });
    }

    /** The server restarts with {@code 0.0.0.0} in its own line. */
    static Event anyHost() {
        return of(
                "listens on all addresses",
                _ -> true,
                (world, id) -> edit(
                        world,
                        id,
                        line -> line.id() == id
                                ? new ServerAddress(HostPort.ANY_HOST, line.raftPort(), line.peerPort())
                                : ServerAddress.of(line)));
    }

    private static void relocate(ModelWorld world, int id) {
        world.driver(id).stop();
        world.edit(id, next -> next.moves++);
    }

    private static void correct(ModelWorld world, int id) {
        edit(
                world,
                id,
                line -> ServerAddress.of(line).raft().isAnyHost()
                        ? ServerAddress.of(line)
                        : world.server(line.id()).address());
    }

    private static void edit(ModelWorld world, int id, Function<RaftMember, ServerAddress> address) {
        AdmissionSettings before = world.server(id).settings;
        List<RaftMember> lines = before.listed().stream()
                .map(line -> address.apply(line).applyTo(line))
                .toList();
        world.driver(id).stop();
        world.edit(id, next -> next.settings = new AdmissionSettings(id, lines, before.options()));
    }
}
