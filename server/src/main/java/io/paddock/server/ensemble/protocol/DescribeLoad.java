package io.paddock.server.ensemble.protocol;

import io.paddock.server.metrics.Load;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Asks for the clients and subtrees that cause the most load on a server. */
public record DescribeLoad() implements OperatorQuestion<DescribeLoad.Reply> {
    private static final String TOTAL = "total";
    private static final String CLIENT = "c ";
    private static final String SUBTREE = "s ";
    private static final String SHARE = "p ";

    /** The load of a server, and its heaviest causes. */
    public record Reply(Load total, List<Client> clients, List<Subtree> subtrees, List<Share> shares) {
        /** Creates the reply of a server that does not report shares, as 0.7.0 does not. */
        public Reply(Load total, List<Client> clients, List<Subtree> subtrees) {
            this(total, clients, subtrees, List.of());
        }

        public Reply {
            shares = List.copyOf(shares);
            clients = List.copyOf(clients);
            subtrees = List.copyOf(subtrees);
        }
    }

    /** The load of a session. The address is empty if its client has left that server. */
    public record Client(long session, String address, Load load) {}

    /** The load on a znode and its descendants. */
    public record Subtree(String path, Load load) {}

    /** The part of a subtree's load that one session causes. */
    public record Share(String path, long session, Load load) {}

    @Override
    public Topic topic() {
        return Topic.LOAD;
    }

    @Override
    public String subject() {
        return "";
    }

    @Override
    public Reply answerWith(Handler handler) {
        return handler.load();
    }

    @Override
    public byte[] encodeReply(Reply reply) {
        Stream<String> clients = reply.clients().stream()
                .map(client -> CLIENT + client.load().text() + " " + client.session() + " " + client.address());
        Stream<String> subtrees = reply.subtrees().stream()
                .map(subtree -> SUBTREE + subtree.load().text() + " " + subtree.path());
        Stream<String> shares = reply.shares().stream()
                .map(share -> SHARE + share.load().text() + " " + share.session() + " " + share.path());
        return ReplyLines.of(
                        Map.of(TOTAL, reply.total().text()), Stream.concat(Stream.concat(clients, subtrees), shares))
                .encode();
    }

    @Override
    public Reply decodeReply(byte[] bytes) {
        ReplyLines lines = ReplyLines.decode(bytes);
        List<Client> clients = new ArrayList<>();
        List<Subtree> subtrees = new ArrayList<>();
        List<Share> shares = new ArrayList<>();
        for (String line : lines.items()) {
            if (line.startsWith(CLIENT)) {
                String[] words = line.substring(CLIENT.length()).split(" ", -1);
                clients.add(new Client(Long.parseLong(words[3]), words[4], Load.parse(words)));
            } else if (line.startsWith(SUBTREE)) {
                String[] words = line.substring(SUBTREE.length()).split(" ", 4);
                subtrees.add(new Subtree(words[3], Load.parse(words)));
            } else if (line.startsWith(SHARE)) {
                String[] words = line.substring(SHARE.length()).split(" ", 5);
                shares.add(new Share(words[4], Long.parseLong(words[3]), Load.parse(words)));
            }
        }
        return new Reply(Load.parse(lines.field(TOTAL).orElseThrow().split(" ", -1)), clients, subtrees, shares);
    }
}
