package io.paddock.testing.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.net.JarURLConnection;
import java.net.MalformedURLException;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipException;

/** The files in the jars of the server and its libraries, which are inside our jar. Immutable. */
final class Bundle {
    static final String DIRECTORY = "META-INF/paddock-testing/";
    static final String LIST = DIRECTORY + "class-path";

    private final Map<String, List<MappedJar.Entry>> files = new HashMap<>(16_384);

    /**
     * Opens the jars, which stay open as long as the process runs.
     *
     * @param list where {@code application} has {@link #LIST}
     */
    Bundle(ClassLoader application, URL list) throws IOException {
        String names;
        try (InputStream in = list.openStream()) {
            names = new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
        }
        Map<String, ByteBuffer> inPlace = uncompressedNextTo(list);
        for (String name : names.split(":", -1)) {
            ByteBuffer jar = inPlace.get(DIRECTORY + name);
            for (MappedJar.Entry entry : MappedJar.entries(jar == null ? copy(application, DIRECTORY + name) : jar)) {
                List<MappedJar.Entry> same = files.putIfAbsent(entry.name(), List.of(entry));
                if (same != null) {
                    List<MappedJar.Entry> all = new ArrayList<>(same);
                    all.add(entry);
                    files.put(entry.name(), all);
                }
            }
        }
    }

    /** Finds nothing if an application has unpacked our jar, or has packed it into its own. */
    private static Map<String, ByteBuffer> uncompressedNextTo(URL list) throws IOException {
        Map<String, ByteBuffer> found = new HashMap<>();
        if (!(list.openConnection() instanceof JarURLConnection inJar)
                || !inJar.getJarFileURL().getProtocol().equals("file")) {
            return found;
        }
        try (FileChannel file = FileChannel.open(Path.of(inJar.getJarFileURL().toURI()))) {
            for (MappedJar.Entry entry : MappedJar.entries(MappedJar.map(file))) {
                if (entry.name().startsWith(DIRECTORY) && !entry.isCompressed()) {
                    found.put(entry.name(), entry.stored());
                }
            }
            return found;
        } catch (URISyntaxException | IllegalArgumentException | ZipException onlyForTheJdk) {
            return new HashMap<>();
        }
    }

    /** Maps a temporary copy that has no name, so that a killed process leaves no file. */
    private static ByteBuffer copy(ClassLoader application, String name) throws IOException {
        try (InputStream jar = application.getResourceAsStream(name)) {
            if (jar == null) {
                throw new IOException(name + " is missing");
            }
            try (FileChannel copy = FileChannel.open(
                    Files.createTempFile("paddock-testing-", ".jar"),
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.DELETE_ON_CLOSE)) {
                jar.transferTo(Channels.newOutputStream(copy));
                return MappedJar.map(copy);
            }
        }
    }

    /** Returns the files with this name, in the order of the jars. */
    List<MappedJar.Entry> find(String name) {
        return files.getOrDefault(name, List.of());
    }

    /** Like {@link #find}, with URLs from which the files can be read. */
    @SuppressWarnings("deprecation") // URL.of needs a URI, and not every name of a file is valid in one.
    List<URL> urls(String name) {
        List<URL> urls = new ArrayList<>();
        for (MappedJar.Entry entry : find(name)) {
            try {
                urls.add(new URL("paddock-testing", "", -1, "/" + name, new Handler(entry)));
            } catch (MalformedURLException impossible) {
                throw new IllegalStateException("expected a valid URL for " + name, impossible);
            }
        }
        return urls;
    }

    private static final class Handler extends URLStreamHandler {
        private final MappedJar.Entry entry;

        Handler(MappedJar.Entry entry) {
            this.entry = entry;
        }

        @Override
        protected URLConnection openConnection(URL url) {
            return new URLConnection(url) {
                @Override
                public void connect() {
                    connected = true;
                }

                @Override
                public InputStream getInputStream() {
                    return entry.open();
                }
            };
        }
    }
}
