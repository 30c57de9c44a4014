package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.workload.OfficialClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console's locks, users and limits in Chromium. */
@Tag("surface")
final class ConsoleClientsTest {
    private static final String USER = "digest:<i>shop";

    @Test
    void anOperatorGoesFromALockToItsHolderAndLimitsIt(@TempDir Path profile) throws Exception {
        Browser.require();
        int port = FreePorts.next();
        EnsembleSettings settings = EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(port))
                .withConfig("paddock.operators", "digest:" + DigestAuthenticationProvider.generateDigest("ann:secret"));
        try (LocalEnsemble ensemble = LocalEnsemble.start(settings);
                Browser browser = new Browser(profile);
                OfficialClient client = OfficialClient.connect(ensemble.connectString(), 30_000)) {
            queueTwice(client.zookeeper());
            browser.resize(1280, 900);
            browser.open("http://127.0.0.1:" + port + "/#/znodes/job");
            assertThat(browser.find(".lock", "Waits").getText()).doesNotContain(USER);

            browser.click("#login", "Log in");
            browser.type("dialog [name=user]", "ann");
            browser.type("dialog [name=password]", "secret");
            browser.submit();
            browser.find(".lock .holder", USER + " · 127.0.0.1:");
            browser.click(".lock .holder a", "0x");
            browser.find(".list [data-field=user]", USER);
            browser.click(".session button", "Limit client");
            browser.type("dialog [name=rate]", "42");
            browser.submit();
            browser.find("#notice", "Slowed " + USER + ", which has 1 connection");

            blockAndRelease(browser);
            browser.assertNoErrors();
        }
    }

    private static void queueTwice(ZooKeeper client) throws Exception {
        client.addAuthInfo("digest", "<i>shop:pw".getBytes(StandardCharsets.UTF_8));
        client.create("/job", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        for (String name : List.of("/job/b__lock__", "/job/a__lock__")) {
            client.exists(
                    client.create(name, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL), true);
        }
    }

    private static void blockAndRelease(Browser browser) throws Exception {
        browser.go("#/load");
        browser.find(".limits tr", USER + " 42 1");
        browser.click(".measures button", "Watches");
        browser.see("[aria-label=Subtrees] small", "100 % from " + USER);
        browser.photograph("load");
        browser.click("[aria-label=Clients] button", "Limit");
        browser.click("dialog option", "Block");
        browser.submit();
        browser.find(".limits tr", USER + " Blocked");
        browser.click(".limits button", "Remove");
        browser.find(".limits", "No client is limited");
    }
}
