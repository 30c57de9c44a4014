package io.paddock.cluster.ensemble;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The product that a server process runs. */
public enum ServerKind {
    /** The Paddock server of this build: its jars, or the class folders of a build without jars. */
    PADDOCK(
            "io.paddock.server.Main",
            Pattern.compile(
                    "(paddock-(server|formats|provision|raft|ratis|state-machine)-|rocksdbjni-|caffeine-|jctools-core-"
                            + "|codemirror-|commons-io-|diff-|fast-xml-parser-|jackson-core-|java-diff-utils-|js-yaml-|log4j-"
                            + "|netty-(?!tcnative)|slf4j-(api|jdk)-|snakeyaml-|zookeeper-).*\\.jar")),

    /** Apache ZooKeeper from Maven Central, the reference for correct behaviour. */
    ZOOKEEPER(
            "org.apache.zookeeper.server.quorum.QuorumPeerMain",
            Pattern.compile(
                    "(zookeeper-|metrics-core-|snappy-java-|slf4j-api-|log4j-|netty-|commons-io-|jetty-|javax.servlet-"
                            + "|jackson-).*\\.jar"));

    private static final List<String> PADDOCKS_PACKAGES = List.of(
            "io/paddock/server",
            "io/paddock/provision",
            "io/paddock/raft",
            "io/paddock/ratis/server",
            "io/paddock/machine",
            "io/paddock/backupfile");

    private final String mainClass;
    private final Pattern jarNames;

    ServerKind(String mainClass, Pattern jarNames) {
        this.mainClass = mainClass;
        this.jarNames = jarNames;
    }

    /** Returns the server's main class. Its only argument is the configuration file. */
    String mainClass() {
        return mainClass;
    }

    /**
     * Returns the part of this process's class path that the server needs, so that the server starts without packaging.
     */
    public String classPath() {
        return entries().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns the options that make a JVM with {@link #classPath} start faster; empty if there are none. */
    public List<String> quickStartOptions() {
        return ServerArchives.options(this);
    }

    /** Returns those of these options that name the native libraries. Creates no class archive. */
    public List<String> libraryOptions() {
        return ServerArchives.libraryOptions(this);
    }

    /** Returns the entries of {@link #classPath}, in the same order in every module, so that modules can share a class archive. */
    List<Path> entries() {
        return Arrays.stream(System.getProperty("java.class.path").split(Pattern.quote(File.pathSeparator), -1))
                .filter(entry -> !entry.isEmpty())
                .map(Path::of)
                .filter(this::isPart)
                .sorted()
                .toList();
    }

    private boolean isPart(Path entry) {
        return Files.isDirectory(entry)
                ? this == PADDOCK && PADDOCKS_PACKAGES.stream().anyMatch(name -> Files.isDirectory(entry.resolve(name)))
                : jarNames.matcher(entry.getFileName().toString()).matches();
    }
}
