package io.paddock.server.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SystemErrorsTest {

    @TempDir
    private Path folder;

    @Test
    @Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aMessageThatQuotesALongNameTakesLinearTime() {
        String message = "y".repeat(1 << 20);

        assertThat(SystemErrors.explain(new IOException(message))).hasSameSizeAs(message);
    }

    @Test
    void aReasonThatALibraryHidesIsFound() {
        IOException hidden = new IOException(
                "could not start replication: /data/raft/log_inprogress_1",
                new IllegalStateException(new AccessDeniedException("/data/raft/log_inprogress_1")));

        assertThat(SystemErrors.explain(hidden))
                .startsWith("could not start replication: /data/raft/log_inprogress_1: Permission denied. ")
                .contains(System.getProperty("user.name"));
    }

    @Test
    void aLinkThatLeadsNowhereIsNotTakenForAFileInTheWay() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("backups"), folder.resolve("mnt"));

        assertThatThrownBy(() -> Files.createDirectories(link.resolve("daily")))
                .extracting(SystemErrors::explain)
                .isEqualTo(link + " is a link that leads nowhere: " + folder.resolve("mnt")
                        + " does not exist. Mount its disk, or correct the link");
    }

    @Test
    void theOwnerOfAFileIsNamedAlsoWhenItIsMissingOrOnlyPartOfTheMessage() throws IOException {
        String user = System.getProperty("user.name");
        String owner = Files.getOwner(folder).getName();
        Path missing = folder.resolve("store-1/LOCK");

        String explained = SystemErrors.explain(
                new IllegalStateException("IO error: While lock file: " + missing + ": Permission denied"));

        assertThat(explained)
                .contains(
                        owner.equals(user)
                                ? "The permissions of " + folder + " deny access to its owner " + user + ": chmod"
                                : folder + " belongs to " + owner);
    }

    @Test
    void eachRefusalComesWithItsRemedy() {
        assertThat(SystemErrors.explain(new FileSystemException("/data/x", null, "No space left on device")))
                .isEqualTo("/data/x: No space left on device. Free some space there and start the server again.");
        assertThat(SystemErrors.explain(
                        new IOException("cannot listen on h:2181", new BindException("Address already in use"))))
                .startsWith("cannot listen on h:2181: Address already in use. Another process listens there");
        assertThat(SystemErrors.explain(new IOException(
                        "cannot listen on h:1: bind(..) failed with error(-98): Address already in use")))
                .startsWith("cannot listen on h:1: Address already in use. Another process listens there");
        assertThat(SystemErrors.explain(new BindException("Permission denied")))
                .contains("Only root may use ports below 1024");
    }

    @Test
    void aLibraryThatDoesNotLoadComesWithItsRemedy() {
        assertThat(
                        SystemErrors.explain(
                                new UnsatisfiedLinkError(
                                        "/tmp/a.so: /lib64/libstdc++.so.6: version `GLIBCXX_3.4.22' not found (required by /tmp/a.so)")))
                .contains("libraries are too old");
        assertThat(SystemErrors.explain(new UnsatisfiedLinkError(
                        "/tmp/a.so: libstdc++.so.6: cannot open shared object file: No such file or directory")))
                .contains("Install the package");
        assertThat(SystemErrors.explain(
                        new UnsatisfiedLinkError("/tmp/a.so: failed to map segment from shared object")))
                .contains("noexec");
    }

    @Test
    void otherErrorsStayUnchanged() {
        assertThat(SystemErrors.explain(new IOException("the log is missing"))).isEqualTo("the log is missing");
        assertThat(SystemErrors.explain(new IllegalStateException())).isEqualTo("IllegalStateException");
        assertThat(SystemErrors.isRefusal(new IOException("the log is missing")))
                .isFalse();
    }
}
