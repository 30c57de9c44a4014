package io.paddock.cluster.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.client.ChildCommand;
import io.paddock.cluster.client.Clients;
import io.paddock.cluster.packages.SelfContainedPackages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The result of the Containerfile. {@code test-cluster/programs/image.sh} provides the base image and the first stage.
 *
 * @param layers the folders of an overlay file system, the topmost first
 * @param settings the arguments of the instructions that change no files
 */
record Image(String layers, Map<String, List<String>> settings) {
    static final String PATH = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();
    private static final Path BASE = Path.of("target", "image").toAbsolutePath();

    private static final String BUILDAH = "buildah --root " + quoted(BASE + "/storage") + " --runroot "
            + quoted(BASE + "/run") + " --storage-driver overlay ";

    /** Builds the image, and writes its description to {@code folder}. */
    static Image build(Path folder) throws IOException, InterruptedException {
        Clients.require("the base image (test-cluster/programs/image.sh)", List.of("test", "-f", BASE + "/base"));
        Clients.require("the right to create namespaces", List.of("unshare", "--mount", "--net", "ip", "link"));
        SelfContainedPackages.buildDirectory();
        run(
                "ip link set lo up",
                "cd " + quoted(CHECKOUT.toString()),
                BUILDAH
                        + "bud --isolation chroot --pull-never --layers --tag paddock --file dist/src/container/Containerfile .",
                "cd " + folder,
                BUILDAH + "inspect --type image paddock >image.json",
                "container=$(" + BUILDAH + "from --pull-never paddock)",
                "findmnt --noheadings --output OPTIONS \"$(" + BUILDAH
                        + "mount $container)\" | grep -o 'lowerdir=[^,]*' >layers");

        JsonNode config = new ObjectMapper()
                .readTree(folder.resolve("image.json").toFile())
                .at("/OCIv1/config");
        List<String> volumes = new ArrayList<>();
        config.get("Volumes").propertyNames().forEach(volumes::add);
        return new Image(
                Files.readString(folder.resolve("layers")).strip().substring("lowerdir=".length()),
                Map.of(
                        "VOLUME",
                        volumes,
                        "WORKDIR",
                        List.of(config.get("WorkingDir").asString()),
                        "ENTRYPOINT",
                        words(config.get("Entrypoint")),
                        "CMD",
                        words(config.get("Cmd"))));
    }

    private static List<String> words(JsonNode array) {
        List<String> words = new ArrayList<>();
        array.forEach(word -> words.add(word.asString()));
        return words;
    }

    /** Removes the layers above the first stage. */
    void remove() throws IOException, InterruptedException {
        run(BUILDAH + "rm --all", BUILDAH + "rmi paddock", BUILDAH + "rmi --prune");
    }

    private static void run(String... script) throws IOException, InterruptedException {
        ChildCommand.Result result = ChildCommand.run(
                List.of("unshare", "--mount", "--net", "sh", "-ec", String.join("\n", script)), Duration.ofMinutes(10));
        assertThat(result.status()).as(result.output()).isZero();
    }

    /** Returns commands that mount a writable layer on top of others, and name the result {@code $root}. */
    static String mount(String layers, Path folder) {
        return "cd " + folder + "; mkdir upper work root; root=$PWD/root; mount -t overlay -o lowerdir=" + layers
                + ",upperdir=$PWD/upper,workdir=$PWD/work overlay $root";
    }

    static String quoted(String word) {
        return "'" + word.replace("'", "'\\''") + "'";
    }
}
