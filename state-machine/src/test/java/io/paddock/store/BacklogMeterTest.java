package io.paddock.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Guards the names and meanings of RocksDB's properties against its updates. */
final class BacklogMeterTest {

    @Test
    void theBacklogFollowsAWriteFromTheMemtableToTheFirstLevel(@TempDir Path directory) throws RocksDBException {
        try (RocksOptions options = RocksOptions.forStore(StoreSettings.DEFAULT);
                RocksDB database = RocksDB.open(options.options(), directory.toString())) {
            BacklogMeter meter = new BacklogMeter(database);
            database.pauseBackgroundWork();

            database.put(options.writeOptions(), new byte[1], new byte[100_000]);
            RocksBacklog written = meter.measure();
            database.flush(options.flushInBackground());
            RocksBacklog flushing = meter.measure();
            database.continueBackgroundWork();
            database.flush(options.flushAndWait());
            RocksBacklog flushed = meter.measure();

            assertThat(written.activeBytes()).isGreaterThan(100_000);
            assertThat(written.firstLevelBytes()).isZero();
            assertThat(flushing.fullMemtables()).isEqualTo(1);
            assertThat(flushed.fullMemtables()).isZero();
            assertThat(flushed.firstLevelFiles()).isEqualTo(1);
            assertThat(flushed.firstLevelBytes()).isEqualTo(database.getLongProperty("rocksdb.live-sst-files-size"));
        }
    }

    @Test
    void aFailedMeasurementDelaysNobodyAndStopsNothing() {
        RocksDB.loadLibrary();
        RocksDB withoutProperties = new RocksDB(0) {
            @Override
            public long getLongProperty(String property) throws RocksDBException {
                throw new RocksDBException("no property " + property);
            }
        };

        assertThat(new BacklogMeter(withoutProperties).measure()).isEqualTo(RocksBacklog.NONE);
    }

    @Test
    void rocksDbHasNoFurtherReasonToHoldUpWrites() {
        try (RocksOptions options = RocksOptions.forStore(StoreSettings.DEFAULT)) {
            assertThat(options.options().writeBufferManager()).isNull();
            assertThat(options.options().dbWriteBufferSize()).isZero();
            assertThat(options.backlogLimits().fullMemtablesMax())
                    .as("with more, RocksDB slows writes before the last one is full")
                    .isLessThanOrEqualTo(3);
        }
    }
}
