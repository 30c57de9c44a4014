package io.paddock.cluster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The volumes of one pod, as folders. That of a claim lasts as long as the claim. Owned by the pod's thread. */
final class PodVolumes {
    private final ControlPlane api;
    private final JsonNode pod;
    private final Path own;
    private final Path claims;

    PodVolumes(ControlPlane api, JsonNode pod, Path own, Path claims) {
        this.api = api;
        this.pod = pod;
        this.own = own;
        this.claims = claims;
    }

    /** Returns whether all claims of the pod exist, and none is being deleted. The scheduler waits for that. */
    boolean areAvailable() throws InterruptedException {
        for (JsonNode name : pod.at("/spec/volumes").findValues("claimName")) {
            JsonNode claim = object("persistentvolumeclaims", name).path("metadata");
            if (claim.isMissingNode() || claim.has("deletionTimestamp")) {
                return false;
            }
        }
        return true;
    }

    /** Creates the folders, and returns the mounts of the container for {@link Image#command}. */
    List<String> mount() throws IOException, InterruptedException {
        Map<String, String> sources = new HashMap<>();
        for (JsonNode volume : pod.at("/spec/volumes")) {
            Path folder = Files.createDirectories(folderOf(volume));
            Files.setAttribute(
                    folder, "unix:gid", pod.at("/spec/securityContext/fsGroup").asInt());
            Files.setAttribute(folder, "unix:mode", 02775);
            boolean isProjected = volume.has("configMap") || volume.has("secret");
            sources.put(volume.get("name").asString(), (isProjected ? "ro:" : "rw:") + folder);
        }
        refresh();
        List<String> mounts = new ArrayList<>();
        for (JsonNode mount : pod.at("/spec/containers/0/volumeMounts")) {
            assertThat(mount.has("subPath"))
                    .as("a mount with subPath, which is never updated")
                    .isFalse();
            mounts.add(sources.get(mount.get("name").asString()) + ":"
                    + mount.get("mountPath").asString());
        }
        return mounts;
    }

    private Path folderOf(JsonNode volume) throws InterruptedException {
        JsonNode claim = volume.at("/persistentVolumeClaim/claimName");
        return claim.isMissingNode()
                ? own.resolve(volume.get("name").asString())
                : claims.resolve(object("persistentvolumeclaims", claim)
                        .at("/metadata/uid")
                        .asString());
    }

    /** Writes the current contents of ConfigMaps and secrets. */
    void refresh() throws IOException, InterruptedException {
        for (JsonNode volume : pod.at("/spec/volumes")) {
            if (volume.has("configMap")) {
                for (Map.Entry<String, JsonNode> entry : object("configmaps", volume.at("/configMap/name"))
                        .path("data")
                        .properties()) {
                    replace(
                            folderOf(volume).resolve(entry.getKey()),
                            entry.getValue().asString());
                }
            } else if (volume.has("secret")) {
                project(volume.get("secret"), folderOf(volume));
            }
        }
    }

    private void project(JsonNode source, Path folder) throws IOException, InterruptedException {
        JsonNode data = object("secrets", source.get("secretName")).path("data");
        Map<String, String> keys = new TreeMap<>();
        source.path("items")
                .forEach(item ->
                        keys.put(item.get("path").asString(), item.get("key").asString()));
        if (keys.isEmpty()) {
            data.propertyNames().forEach(key -> keys.put(key, key));
        }
        for (Map.Entry<String, String> file : keys.entrySet()) {
            byte[] content =
                    Base64.getDecoder().decode(data.get(file.getValue()).asString());
            replace(folder.resolve(file.getKey()), new String(content, StandardCharsets.UTF_8));
        }
    }

    private static void replace(Path file, String text) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Path next = Files.writeString(file.resolveSibling(".next"), text);
            Files.setAttribute(next, "unix:mode", 0644);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }

    private JsonNode object(String kind, JsonNode name) throws InterruptedException {
        return api.get(
                "/api/v1/namespaces/" + pod.at("/metadata/namespace").asString() + "/" + kind + "/" + name.asString());
    }
}
