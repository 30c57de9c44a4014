import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.solr.embedded.JettyConfig;
import org.apache.solr.embedded.JettySolrRunner;

/** Starts Solr in Jetty. Maven Central has Solr's libraries, but not its start script. */
final class SolrNode {
    private SolrNode() {}

    public static void main(String[] arguments) throws Exception {
        int port = Integer.getInteger("port");
        Path home = Files.createDirectory(Path.of("data-" + port).toAbsolutePath());
        Files.copy(Path.of(System.getProperty("sources"), "solr.xml"), home.resolve("solr.xml"));
        new JettySolrRunner(home.toString(), JettyConfig.builder().setPort(port).build()).start();
    }
}
