package io.paddock.cluster.faults.stall;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Asks a server for the health of the ensemble, between two writes. Thread-safe. */
final class HealthQuestion {
    private static final String HEALTH = "/zookeeper/paddock/health";
    private static final Pattern DENIAL =
            Pattern.compile("(?m)^problem=\\w+\t(no-leader|no-majority)\t.*|^serving=false$");

    private volatile Optional<List<String>> denials = Optional.empty();

    private HealthQuestion() {}

    /** Asks in a thread of its own, which ends at the latest when the client is closed. */
    static HealthQuestion ask(ZooKeeper client) {
        HealthQuestion question = new HealthQuestion();
        Thread thread = new Thread(() -> question.denials = Optional.of(findDenials(client)), "health-question");
        thread.setDaemon(true);
        thread.start();
        return question;
    }

    boolean isOver() {
        return denials.isPresent();
    }

    /** Returns the lines that deny a leader, if the server has taken both writes in the same term. */
    List<String> denials() {
        return denials.orElse(List.of());
    }

    private static List<String> findDenials(ZooKeeper client) {
        try {
            long before = termOfWrite(client);
            String health = new String(client.getData(HEALTH, false, null), StandardCharsets.UTF_8);
            return termOfWrite(client) == before
                    ? DENIAL.matcher(health)
                            .results()
                            .map(found -> found.group())
                            .toList()
                    : List.of();
        } catch (KeeperException unanswered) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private static long termOfWrite(ZooKeeper client) throws KeeperException, InterruptedException {
        return Elections.termOf(
                client.setData(TimedWriter.PATH, new byte[0], -1).getMzxid());
    }
}
