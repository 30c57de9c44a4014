package io.paddock.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import io.paddock.ratis.proto.RaftProtos.RaftRpcRequestProto;
import io.paddock.ratis.protocol.exceptions.ServerNotReadyException;
import io.paddock.ratis.server.RaftServer;
import io.paddock.ratis.server.impl.RaftServerImpl;
import io.paddock.ratis.thirdparty.com.google.protobuf.ByteString;
import io.paddock.ratis.util.ProtoUtils;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A leader's request arrives while Raft restarts, as it does for each snapshot that it installs. */
class LateRequestTest {

    @TempDir
    Path directory;

    @Test
    void aClosedServerRefusesARequestWithoutLoggingAnError() throws IOException {
        StringWriter log = new StringWriter();
        Appender recorder = WriterAppender.createAppender(null, null, log, "recorder", false, true);
        Logger logger = (Logger) LogManager.getLogger(RaftServer.Division.LOG.getName());
        recorder.start();
        logger.addAppender(recorder);
        try (TestEnsemble ensemble = new TestEnsemble(directory, 1, 0, LogLimits.USUAL).start()) {
            TestNode only = ensemble.leader();
            RaftServerImpl closed = (RaftServerImpl) only.raft().division();
            AppendEntriesRequestProto request = AppendEntriesRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRequestorId(ByteString.copyFromUtf8("2"))
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(
                                    closed.getMemberId().getGroupId())))
                    .build();
            only.stop();

            assertThatThrownBy(() -> closed.appendEntriesAsync(request)).isInstanceOf(ServerNotReadyException.class);

            assertThat(log.toString()).doesNotContain("ServerNotReadyException");
        } finally {
            logger.removeAppender(recorder);
            recorder.stop();
        }
    }
}
