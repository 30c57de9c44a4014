package io.paddock.cluster.faults.applications;

import io.paddock.cluster.time.Deadline;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** The client process. Reads one command per line, answers with a number, and exits at the first command that fails. */
public final class StoreClient {
    private static final String LOAD_TABLE = "load";
    private static final int RECORDS_PER_TABLE = 20;

    private final RecordStore store;
    /** Owned by the main thread. The load thread only adds to its own set. */
    private final Map<String, Set<String>> acknowledged = new TreeMap<>();

    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger streak = new AtomicInteger();

    enum Command {
        /** Answers with the number of live nodes. */
        NODES,
        /** Answers with the coordinator's port, or 0. */
        COORDINATOR,
        /** Creates a table and writes to it until the process exits. */
        START_LOAD,
        /** Answers with the number of the load's failed writes. */
        FAILURES,
        /** Starts a new streak. */
        RESET_STREAK,
        /** Answers with the number of the load's writes that have succeeded in a row. */
        STREAK,
        /** Creates a table and writes a few records. */
        FILL_NEW_TABLE,
        /** Fails if an acknowledged record is missing. Answers with the number of records checked. */
        VERIFY
    }

    private StoreClient(RecordStore store) {
        this.store = store;
    }

    /** Serves the standard input, and then exits, whatever threads the library has started. */
    public static void serve(Callable<RecordStore> connector) {
        PrintStream answers = System.out;
        System.setOut(System.err);
        try {
            BufferedReader commands = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            StoreClient client = new StoreClient(connector.call());
            for (String line = commands.readLine(); line != null; line = commands.readLine()) {
                answers.println(client.run(Command.valueOf(line)));
            }
        } catch (Exception | LinkageError e) {
            e.printStackTrace(System.err);
            System.exit(1);
        }
        System.exit(0);
    }

    private int run(Command command) throws Exception {
        return switch (command) {
            case NODES -> store.nodes();
            case COORDINATOR -> store.coordinator().orElse(0);
            case START_LOAD -> startLoad();
            case FAILURES -> failures.get();
            case RESET_STREAK -> streak.getAndSet(0);
            case STREAK -> streak.get();
            case FILL_NEW_TABLE -> fillNewTable();
            case VERIFY -> verify();
        };
    }

    private int startLoad() throws Exception {
        Set<String> records = create(LOAD_TABLE);
        new Thread(() -> writeUntilExit(records), "load").start();
        return 0;
    }

    private Set<String> create(String table) throws Exception {
        store.create(table);
        Set<String> records = ConcurrentHashMap.newKeySet();
        acknowledged.put(table, records);
        return records;
    }

    private void writeUntilExit(Set<String> records) {
        for (int number = 0; ; number++) {
            try {
                Deadline.pause();
                store.write(LOAD_TABLE, record(number));
                records.add(record(number));
                streak.incrementAndGet();
            } catch (InterruptedException e) {
                return;
            } catch (Exception e) {
                streak.set(0);
                failures.incrementAndGet();
                System.err.println("cannot write " + record(number) + ": " + e);
            }
        }
    }

    /** The first digit spreads consecutive records over HBase's regions. */
    private static String record(int number) {
        return (number % 10) + "-" + number;
    }

    private int fillNewTable() throws Exception {
        String table = "table" + acknowledged.size();
        Set<String> records = create(table);
        for (int number = 0; number < RECORDS_PER_TABLE; number++) {
            store.write(table, record(number));
            records.add(record(number));
        }
        return records.size();
    }

    private int verify() throws Exception {
        int checked = 0;
        for (Map.Entry<String, Set<String>> table : acknowledged.entrySet()) {
            Set<String> missing = new TreeSet<>(table.getValue());
            checked += missing.size();
            missing.removeAll(store.read(table.getKey()));
            if (!missing.isEmpty()) {
                throw new IllegalStateException(table.getKey() + " has lost the acknowledged records " + missing);
            }
        }
        return checked;
    }
}
