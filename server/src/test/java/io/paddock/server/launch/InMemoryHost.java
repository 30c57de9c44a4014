package io.paddock.server.launch;

import io.paddock.server.config.ConfigException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A container with the files, mounts and variables of a test. */
final class InMemoryHost implements Host {
    private static final Path MOUNTS = Path.of("/proc/self/mountinfo");
    private static final Map<String, String> SOURCES = Map.of(
            "bind",
            "/srv/state",
            "readOnly",
            "/srv/state",
            "named",
            "/var/lib/docker/volumes/state/_data",
            "anonymous",
            "/var/lib/docker/volumes/" + "a1".repeat(32) + "/_data",
            "containerd",
            "/var/lib/containerd/cri/containers/" + "a1".repeat(32) + "/volumes/" + "b2".repeat(32),
            "emptyDir",
            "/var/lib/kubelet/pods/1/volumes/kubernetes.io~empty-dir/log");

    private final Map<Path, String> files = new TreeMap<>();
    private final Map<String, String> variables = new TreeMap<>(Map.of("PADDOCK_ROOT", "/paddock"));
    private final Set<Path> readOnly = new HashSet<>();
    private int cpuCount = 8;
    private long memoryBytes = Long.MAX_VALUE;
    private boolean isLinux = true;

    InMemoryHost() {
        file("/paddock/conf/jvm.options", "-XX:+UseParallelGC");
        file("/paddock/conf/jvm-small.options", "-XX:MaxInlineLevel=5");
        with("/data@anonymous /datalog@anonymous");
    }

    /** Adds variables ({@code NAME=VALUE}, with ~ for a blank), mounts ({@code PATH@KIND}) and empty files. */
    InMemoryHost with(String words) {
        for (String word : words.split(" +", -1)) {
            String[] parts = word.split("[=@]", 2);
            if (word.contains("=")) {
                variables.put(parts[0], parts[1].replace('~', ' '));
            } else if (word.contains("@")) {
                files.merge(
                        MOUNTS,
                        "2 1 8:1 " + SOURCES.get(parts[1]) + " " + parts[0]
                                + (parts[1].equals("readOnly") ? " ro" : " rw") + " shared:1 - ext4 /dev/sda rw\n",
                        String::concat);
            } else {
                file(word, "");
            }
        }
        return this;
    }

    InMemoryHost file(String path, String text) {
        files.put(Path.of(path), text);
        return this;
    }

    InMemoryHost readOnly(String path) {
        readOnly.add(Path.of(path));
        return this;
    }

    InMemoryHost withCpus(int count) {
        cpuCount = count;
        return this;
    }

    InMemoryHost withMemory(long bytes) {
        memoryBytes = bytes;
        return this;
    }

    InMemoryHost withoutLinux() {
        isLinux = false;
        return this;
    }

    ContainerPlan containerPlan() throws ConfigException, InvalidVariableException {
        return new ContainerPlanner(new Environment(variables, this), this).plan("start");
    }

    List<String> review(String config) throws ConfigException {
        return LaunchReview.run(new Environment(variables, this), this, List.of(config));
    }

    JvmPlan jvmPlan() throws ConfigException, InvalidVariableException {
        return new JvmPlanner(new Environment(variables, this), this, this::isWritable).plan(workingDirectory());
    }

    /** Plans as a start does, with a configuration file of this text. */
    JvmPlan jvmPlan(String config) throws ConfigException, InvalidVariableException {
        file("/conf/zoo.cfg", config);
        Environment environment = new Environment(variables, this);
        LaunchReview.run(environment, this, List.of("/conf/zoo.cfg"));
        return new JvmPlanner(environment, this, this::isWritable).plan(workingDirectory());
    }

    @Override
    public Optional<String> read(Path path) {
        return Optional.ofNullable(files.get(path));
    }

    @Override
    public boolean exists(Path path) {
        return files.keySet().stream().anyMatch(file -> file.startsWith(path));
    }

    @Override
    public List<String> list(Path directory) {
        return files.keySet().stream()
                .filter(file -> directory.equals(file.getParent()))
                .map(file -> file.getFileName().toString())
                .toList();
    }

    @Override
    public boolean isDirectory(Path path) {
        return !files.containsKey(path);
    }

    @Override
    public boolean isWritable(Path path) {
        return !readOnly.contains(path);
    }

    @Override
    public boolean isWritableBy(User user, Path path) {
        return isWritable(path) && (user.equals(owner(path)) || path.startsWith("/tmp"));
    }

    @Override
    public User owner(Path path) {
        return new User(1000, 1000);
    }

    @Override
    public Path workingDirectory() {
        return Path.of("/data");
    }

    @Override
    public Path realPath(Path path) {
        return path;
    }

    @Override
    public int cpuCount() {
        return cpuCount;
    }

    @Override
    public long memoryBytes() {
        return memoryBytes;
    }

    @Override
    public boolean isLinux() {
        return isLinux;
    }
}
