package io.paddock.server.ensemble.replica;

import io.paddock.acl.Acl;
import io.paddock.acl.AclEntry;
import io.paddock.command.Command;
import io.paddock.command.Command.CreateForm;
import io.paddock.tree.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Writes a seeded tree with every kind of znode, name, data and ACL. */
final class RandomTree {

    /** Where new znodes go. */
    enum Shape {
        /** One wide directory, whose znodes have children. */
        TOPICS(7_000),
        /** One wide directory, in which only the first znode has children. */
        ONE_TOPIC(6_000),
        DEEP(600),
        BUSHY(2_000),
        LONG_NAMES(1_000);

        private final int znodes;

        Shape(int znodes) {
            this.znodes = znodes;
        }
    }

    /** They sort before and after the slash, and take one to three bytes. */
    private static final String NAME_CHARS = " !-.0Aaz~\u00a0é\u0800語\ud7ff\uf900\uffef";

    private static final List<String> ID_PIECES =
            List.of("a", "\0", "\n", "é", "語", "\ufffd", "\uffff", "\ud83d\ude00", "\udbff\udfff");
    private static final int[] DATA_LENGTHS = {-1, 0, 1, 20, 256, 257, 3_000};
    private static final int EPHEMERAL = 1;
    private static final int CONTAINER = 4;
    private static final int TTL = 5;

    private final RestoringServer server;
    private final Shape shape;
    private final Random random;
    private final List<String> parents = new ArrayList<>(List.of("/tree"));
    private final Set<String> paths = new HashSet<>();

    RandomTree(RestoringServer server, Shape shape, long seed) {
        this.server = server;
        this.shape = shape;
        this.random = new Random(seed);
    }

    void write() {
        server.create("/tree", new byte[0]);
        server.create("/zookeeper/config/note", new byte[1]);
        server.create("/zookeeper/quota/tree", new byte[0]);
        server.create("/zookeeper/quota/tree/zookeeper_limits", "count=-1".getBytes(StandardCharsets.UTF_8));
        server.create("/zookeeper/quota/tree/zookeeper_stats", "count=0".getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < shape.znodes; i++) {
            String path = parents.get(parent(i < shape.znodes * 5 / 6)) + "/" + name();
            if (paths.add(path)) {
                create(path);
            }
        }
    }

    private int parent(boolean isEarly) {
        return switch (shape) {
            case TOPICS -> isEarly ? 0 : random.nextInt(parents.size());
            case ONE_TOPIC -> isEarly ? 0 : 1;
            case DEEP -> Math.max(0, parents.size() - 1 - random.nextInt(8));
            case BUSHY, LONG_NAMES -> random.nextInt(parents.size());
        };
    }

    private String name() {
        StringBuilder name = new StringBuilder("n");
        for (int left = random.nextInt(shape == Shape.LONG_NAMES ? 200 : 10); left > 0; left--) {
            name.append(NAME_CHARS.charAt(random.nextInt(NAME_CHARS.length())));
        }
        return name.toString();
    }

    private void create(String path) {
        int kind = random.nextInt(12);
        server.write(
                switch (kind) {
                    case EPHEMERAL -> new Command.Create(CreateForm.CREATE, path, data(), acl(), EPHEMERAL, 0);
                    case CONTAINER -> new Command.Create(CreateForm.CONTAINER, path, data(), acl(), CONTAINER, 0);
                    case TTL -> new Command.Create(CreateForm.TTL, path, data(), acl(), TTL, 1 + random.nextInt(9999));
                    default -> new Command.Create(CreateForm.CREATE, path, data(), acl(), 0, 0);
                });
        int change = random.nextInt(10);
        if (change == 0) {
            server.write(new Command.Delete(path, -1));
            return;
        }
        if (change <= 2) {
            server.write(change == 1 ? new Command.SetData(path, data(), -1) : new Command.SetAcl(path, acl(), -1));
        }
        if (kind != EPHEMERAL) {
            parents.add(path);
        }
    }

    private Bytes data() {
        int length = DATA_LENGTHS[random.nextInt(DATA_LENGTHS.length)];
        byte[] data = new byte[Math.max(0, length)];
        random.nextBytes(data);
        return length < 0 ? Bytes.NULL : Bytes.of(data);
    }

    private List<AclEntry> acl() {
        List<AclEntry> acl = new ArrayList<>();
        for (int left = random.nextInt(6) - 2; left > 0; left--) {
            String id =
                    ID_PIECES.get(random.nextInt(ID_PIECES.size())) + ID_PIECES.get(random.nextInt(ID_PIECES.size()));
            acl.add(new AclEntry(random.nextInt(), "digest", id + ":hash"));
        }
        return acl.isEmpty() ? Acl.OPEN.entries() : acl;
    }
}
