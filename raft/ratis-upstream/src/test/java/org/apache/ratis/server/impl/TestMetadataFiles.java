package org.apache.ratis.server.impl;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;

/** The files with the vote, the configuration and the lock. */
class TestMetadataFiles extends ScriptedServerBase {

    @Test
    void aFailedWriteKeepsTheOldFile() throws Exception {
        byte[] old = {1};
        Path file = Files.write(directory.resolve("raft-meta"), old);

        // With this limit, each write fails as on a full disk.
        ProcessBuilder replacer = jvm(Replacer.class, file);
        replacer.command().addAll(0, Arrays.asList("sh", "-c", "ulimit -f 0 && exec \"$@\"", "sh"));
        assertEquals(Replacer.FAILED, replacer.start().waitFor());

        assertArrayEquals(old, Files.readAllBytes(file), "A failed write replaces the file by an incomplete one");
    }

    @Test
    void aReplayKeepsTheLaterConfiguration() throws Exception {
        start("abc");
        server.getState().writeRaftConfiguration(conf(1, 5, "abd"));

        server.getState().writeRaftConfiguration(conf(1, 0, "abc"));

        assertEquals(
                5,
                server.getState().getStorage().readRaftConfiguration().getLogEntryIndex(),
                "A replay replaces the stored configuration by an older one");
    }

    @Test
    void anExitKeepsTheLockOfTheNextOwner() throws Exception {
        Process previous = jvm(PreviousOwner.class, directory).start();
        awaitEnd(previous.getInputStream());

        try (RaftStorage next = openStorage(directory.toFile())) {
            previous.getOutputStream().close();
            assertEquals(0, previous.waitFor());

            assertTrue(
                    new File(next.getStorageDir().getRoot(), "in_use.lock").exists(),
                    "An exiting process deletes the lock file of its successor");
        } finally {
            previous.destroyForcibly();
        }
    }

    private static RaftStorage openStorage(File root) throws IOException {
        RaftStorage storage = RaftStorage.newBuilder()
                .setDirectory(root)
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStorageFreeSpaceMin(SizeInBytes.valueOf(0))
                .build();
        storage.initialize();
        return storage;
    }

    /** Uses a storage directory, releases it, closes its output, and exits at the end of its input. */
    static final class PreviousOwner {
        public static void main(String[] arguments) throws IOException {
            openStorage(new File(arguments[0])).close();
            System.out.close();
            awaitEnd(System.in);
        }
    }

    private static void awaitEnd(InputStream in) throws IOException {
        while (in.read() >= 0) {
            // Only the end matters.
        }
    }

    /** Tries to replace a file, and exits with {@link #FAILED} after an exception. */
    static final class Replacer {
        static final int FAILED = 3;

        public static void main(String[] arguments) {
            try (OutputStream out = new AtomicFileOutputStream(new File(arguments[0]))) {
                out.write(new byte[] {2});
            } catch (IOException e) {
                System.exit(FAILED);
            }
        }
    }

    private static ProcessBuilder jvm(Class<?> main, Path argument) {
        String java = Paths.get(System.getProperty("java.home"), "bin", "java").toString();
        return new ProcessBuilder(
                        java,
                        "-XX:-UsePerfData",
                        "-cp",
                        System.getProperty("java.class.path"),
                        main.getName(),
                        argument.toString())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
    }
}
