package io.paddock.server.security.tls;

import io.paddock.server.config.KeyStoreSettings;
import io.paddock.server.config.TlsSettings;
import io.paddock.server.process.FileStamp;
import io.paddock.textfile.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys and certificates for new connections: those from the start, or newer ones from the same files. Thread-safe.
 *
 * <p>Like ZooKeeper's client.certReload and sslQuorumReloadCertFiles, but checks the files regularly instead of
 * watching their folder. So it also notices a changed link in the path, as in Kubernetes volumes.
 */
public final class CurrentTls implements Supplier<TlsMaterial> {

    private static final Logger LOG = LoggerFactory.getLogger(CurrentTls.class);

    private final TlsSettings settings;
    private volatile TlsMaterial material;

    /** The attributes of the files before they were last read. Guarded by this. */
    private List<FileStamp> read;

    private CurrentTls(TlsSettings settings) throws IOException {
        this.settings = settings;
        this.read = stamps();
        this.material = TlsMaterial.load(settings);
    }

    /**
     * Reads the files.
     *
     * @throws IOException like {@link TlsMaterial#load}
     */
    public static CurrentTls load(TlsSettings settings) throws IOException {
        return new CurrentTls(settings);
    }

    @Override
    public TlsMaterial get() {
        return material;
    }

    /**
     * Reads the files again if that is enabled and they have changed. Keeps the old keys if the new ones are invalid,
     * and logs that once. May wait for the disk.
     */
    public synchronized void follow() {
        if (!settings.followsFiles()) {
            return;
        }
        List<FileStamp> found = stamps();
        if (found.equals(read)) {
            return;
        }
        read = found;
        try {
            material = TlsMaterial.load(withPasswords(settings));
            LOG.info("{} has changed: new connections use the new content", files());
        } catch (IOException unusable) {
            LOG.warn(
                    "{} has changed but is invalid, so the previous content stays in use: {}; replace the file again",
                    files(),
                    unusable.getMessage());
        }
    }

    private List<FileStamp> stamps() {
        return files().stream().map(FileStamp::of).toList();
    }

    private List<Path> files() {
        return Stream.concat(
                        Stream.of(settings.keyStore(), settings.trustStore()),
                        settings.acceptedLike().stream().map(TlsSettings::trustStore))
                .flatMap(store -> Stream.of(store.file(), store.passwordFile()))
                .filter(file -> !file.toString().isEmpty())
                .distinct()
                .toList();
    }

    private static TlsSettings withPasswords(TlsSettings settings) throws IOException {
        List<TlsSettings> like = new ArrayList<>();
        for (TlsSettings other : settings.acceptedLike()) {
            like.add(withPasswords(other));
        }
        return settings.withStores(withPassword(settings.keyStore()), withPassword(settings.trustStore()), like);
    }

    private static KeyStoreSettings withPassword(KeyStoreSettings store) throws IOException {
        return store.passwordFile().toString().isEmpty()
                ? store
                : store.withPassword(
                        TextFile.readLeniently(store.passwordFile()).strip());
    }
}
