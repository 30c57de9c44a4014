package io.paddock.cluster.faults.applications;

import java.util.OptionalInt;
import java.util.Set;

/** An application, seen through its own client library. A table is a topic in Kafka and a collection in Solr. Thread-safe. */
public interface RecordStore {
    /** Returns the number of live nodes. */
    int nodes() throws Exception;

    /** Returns the port of the controller, overseer or active master, if there is one. */
    OptionalInt coordinator() throws Exception;

    /** Creates a table that spans all live nodes. */
    void create(String table) throws Exception;

    /** Returns when the application has acknowledged the record. */
    void write(String table, String record) throws Exception;

    /** Returns all records of a table. */
    Set<String> read(String table) throws Exception;
}
