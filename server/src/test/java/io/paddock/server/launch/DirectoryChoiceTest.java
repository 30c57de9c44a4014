package io.paddock.server.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Unless a case mounts something else there, {@code /data} and {@code /datalog} are anonymous volumes. */
final class DirectoryChoiceTest {
    private final InMemoryHost host = new InMemoryHost();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /logs@bind /conf@bind | /data | /data
            /data@named /datalog@named /datalog/.from-image | /data | /datalog
            /keys@bind /keys/a.pem /agent.jar@bind /agent.jar | /data | /data
            /data@bind | /data | /data
            /data@bind /datalog@containerd | /data | /data
            /data@bind /datalog@emptyDir | /data | /data
            /data@bind /datalog@bind /datalog/.from-image | /data | /data
            /data@emptyDir /datalog@emptyDir | /data | /datalog
            /data/store-1 /datalog/raft | /data | /datalog
            /data@bind /data/version-2/snapshot.1 /data/version-2/log.1 | /data | /data
            /bitnami@bind | /bitnami/zookeeper/data | /bitnami/zookeeper/data
            /var/lib/zookeeper@bind | /var/lib/zookeeper/data | /var/lib/zookeeper/log
            /var/lib/zookeeper@bind /var/lib/zookeeper/version-2/log.1 | /var/lib/zookeeper | /var/lib/zookeeper
            /opt/zookeeper-3.4.6/data@bind | /opt/zookeeper-3.4.6/data | /opt/zookeeper-3.4.6/data
            /zookeeper/data@bind /zookeeper/datalog@bind | /zookeeper/data | /zookeeper/datalog
            /zookeeper/data@bind /zookeeper/txns@bind | /zookeeper/data | /zookeeper/txns
            /zookeeper/data@bind /zookeeper/txns@bind /zookeeper/txns/version-2/log.1 | /zookeeper/data | /zookeeper/txns
            /tmp/zookeeper@named | /tmp/zookeeper | /tmp/zookeeper
            /my\\040zk/zk-data@bind | /my zk/zk-data | /my zk/zk-data
            /state@bind ZOO_CFG_EXTRA=dataDir=/state/a~dataLogDir=/state/b | /state/a | /state/b
            /old@bind /old/version-2/log.1 PADDOCK_IGNORED_VOLUMES=/old | /data | /data
            """)
    void dataAndLogGoToTheirVolumes(String container, Path data, Path log) throws Exception {
        ContainerPlan plan = host.with(container).containerPlan();

        assertThat(plan.directories()).startsWith(data, log);
        assertThat(plan.files()).extracting(ContainerPlan.NewFile::path).contains(data.resolve("myid"));
        assertThat(plan.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /data/version-2@bind /datalog/version-2@bind | Mount a volume at /data too
            /data/version-2@bind ZOO_DATA_DIR=/data | Mount a volume at /data too
            /data@bind /datalog/version-2@bind /datalog/version-2/log.1 | Mount a volume at /datalog too
            /var/lib/zookeeper/data/version-2@bind /var/lib/zookeeper/data/version-2 | at /var/lib/zookeeper/data too
            /state/version-2@bind /state/version-2/log.1 | has a server's data in /state,
            /state@bind /state/data/store-1 | has a server's data in /state/data,
            /data@bind /data/zookeeper/version-2/log.1 | has a server's data in /data/zookeeper,
            /data@bind ZOO_DATA_LOG_DIR=/log | the Raft log is in /log
            /datalog@bind | only the Raft log is in the volume
            /data/myid /bitnami/zookeeper/data/myid | several folders hold the data
            """)
    void aNewServerThatWouldMissOrLoseDataDoesNotStart(String container, String message) {
        assertThatThrownBy(host.with(container)::containerPlan)
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /data/version-2@bind /data/store-1 /data/raft | which ends with the container
            /data@bind /data/store-1 /datalog/raft | the Raft log is in /datalog
            /data@bind /data/store-1 | the Raft log is in /datalog
            /data@bind ZOO_DATA_DIR=/tmp/zookeeper | not in the volume for /data.
            /datalog@bind /data/store-1 | only the Raft log is in the volume
            /state@bind /state/lost+found | not in the volume for /state.
            /data@bind /zookeeper@bind /zookeeper/jaas.conf | the data is in /data,
            /mnt/mydata@bind | not in the volume for /mnt/mydata.
            /data/server.lock /opt/zookeeper/data@bind | not in the volume for /opt/zookeeper/data.
            """)
    void dataOutsideItsVolumeCausesAWarning(String container, String message) throws Exception {
        assertThat(host.with(container).containerPlan().warnings())
                .singleElement()
                .asString()
                .contains(message);
    }

    @Test
    void aReadOnlyVolumeDoesNotGetTheData() throws Exception {
        ContainerPlan plan = host.with("/zookeeper@readOnly").containerPlan();

        assertThat(plan.directories()).startsWith(Path.of("/data"));
    }

    @Test
    void aLostLogDoesNotMoveToAnAnonymousVolume() throws Exception {
        host.with("/data@bind /data/store-1").file("/data/log-directory", ".\n");

        assertThat(host.containerPlan().directories()).startsWith(Path.of("/data"), Path.of("/data"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"\ufeffdataDir=/state", "dataDir=\\\n  /state", "dataDir /state # here\r\n", "dataDir=../state"})
    void myidGoesWhereTheServerReadsIt(String config) throws Exception {
        ContainerPlan plan = host.file("/conf/zoo.cfg", config).containerPlan();

        assertThat(plan.files()).contains(new ContainerPlan.NewFile(Path.of("/state/myid"), "1\n", false));
    }
}
