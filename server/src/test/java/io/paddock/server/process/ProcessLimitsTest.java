package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessLimitsTest {

    private static final long HEAP = 1 << 30;

    @ParameterizedTest
    @CsvSource({"320,130,95,47", "1024,130,494,200", "20000,50,17902,1024", "65536,150,61290,2048"})
    void fileDescriptorsAreReservedForLogAndStore(long fileDescriptors, long open, int connections, int storeFiles) {
        ProcessLimits limits = new ProcessLimits(fileDescriptors, open, 1000, HEAP, HEAP);

        assertThat(limits.connectionsMax()).isEqualTo(connections);
        assertThat(limits.storeFilesMax()).isEqualTo(storeFiles);
        assertThat(open + connections + storeFiles).isLessThan(fileDescriptors);
    }

    @ParameterizedTest
    @CsvSource({"1024,32", "20000,768"})
    void aReplayOfThePastKeepsItsTablesOpenWithinTheReserve(long fileDescriptors, int scratchFiles) {
        ProcessLimits limits = new ProcessLimits(fileDescriptors, 130, 1000, HEAP, HEAP);

        assertThat(limits.scratchFilesMax()).isEqualTo(scratchFiles);
        assertThat(130L + limits.connectionsMax() + limits.storeFilesMax() + scratchFiles)
                .isLessThan(fileDescriptors);
    }

    @Test
    void theKernelsTableReplacesABeanThatFails() {
        ProcessLimits limits = ProcessLimits.of(
                () -> {
                    throw new InternalError("expected by a test");
                },
                "Max processes   700   700   processes\nMax open files   1024   4096   files\n");

        assertThat(limits.fileDescriptors()).isEqualTo(1024);
        assertThat(limits.connectionsMax() + limits.storeFilesMax()).isLessThan(1024);
    }

    @Test
    void withoutALimitNoConnectionIsRefused() {
        ProcessLimits limits = new ProcessLimits(ProcessLimits.UNLIMITED, 0, ProcessLimits.UNLIMITED, HEAP, HEAP);

        assertThat(limits.connectionsMax()).isEqualTo(Integer.MAX_VALUE);
        assertThat(limits)
                .hasToString(
                        "any number of file descriptors, which is enough for any number of connections; any number of threads; 1024 MB of heap and 1024 MB of direct memory");
    }

    @Test
    void theLimitOfThreadsIsTheOneInForce() {
        assertThat(ProcessLimits.threadsIn(
                        "Max stack size   8388608\nMax processes      500       900      processes\n"))
                .isEqualTo(500);
        assertThat(ProcessLimits.threadsIn("Max processes      unlimited       900      processes\n"))
                .isEqualTo(ProcessLimits.UNLIMITED);
    }
}
