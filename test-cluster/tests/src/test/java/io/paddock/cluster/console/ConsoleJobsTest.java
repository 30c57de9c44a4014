package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.workload.OfficialClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The jobs of an operator and of a tenant, in a small window, on a server that enforces access rules. */
@Tag("surface")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ConsoleJobsTest {
    @TempDir
    private static Path profile;

    private static OperatedServer server;
    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Browser.require();
        server = OperatedServer.start();
        server.create("/w", "/w/a");
        server.api("POST tenants/fixed", "{\"password\": \"first\"}");
        server.api("POST rotations/fixed", "{\"password\": \"second\"}");
        browser = new Browser(profile);
    }

    @AfterAll
    static void stop() {
        try {
            Optional.ofNullable(browser).ifPresent(Browser::close);
        } finally {
            Optional.ofNullable(server).ifPresent(OperatedServer::close);
        }
    }

    @BeforeEach
    void openConsole() throws InterruptedException {
        browser.resize(900, 500);
        browser.open("about:blank");
        browser.open("http://127.0.0.1:" + server.port() + "/#/load");
        browser.logIn(OperatedServer.OPERATOR);
    }

    @AfterEach
    void checkPage() {
        browser.assertNoErrors();
    }

    /** Waits for the dialog's end, because its notice lasts only seconds, and the view may show the change earlier. */
    private static void finish(String button) throws InterruptedException {
        browser.push("dialog button", button);
        browser.awaitGone("dialog", "");
    }

    private static void show(String path) throws InterruptedException {
        browser.go("#/znodes" + path);
        browser.awaitResult(
                "return document.querySelector('.znode .path')?.textContent === arguments[0] || null", path);
    }

    private static ZooKeeper zookeeper() {
        return server.zookeeper();
    }

    private static List<String> createChildren(String parent, int count) throws Exception {
        List<String> paths = IntStream.range(0, count)
                .mapToObj(number -> String.format(Locale.ROOT, "%s/c%06d", parent, number))
                .toList();
        for (int begin = 0; begin < count; begin += 5000) {
            server.create(paths.subList(begin, Math.min(count, begin + 5000)).toArray(String[]::new));
        }
        return paths;
    }

    @Test
    void anExportReturnsToItsPlaceAndLeavesItsParentAlone() throws Exception {
        server.create("/prod", "/prod/exp");
        createChildren("/prod/exp", 1201);
        zookeeper().create("/prod/exp/long", new byte[850_000], Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
        show("/prod/exp");
        browser.push(".actions button", "Export");
        browser.push("dialog button", "Download");
        Path file = browser.download("exp.yaml");
        browser.push(".actions button", "Delete");
        browser.set("confirmation", "exp");
        finish("Delete");
        browser.find(".data", "in /prod");
        browser.awaitGone(".row", "exp");

        browser.push(".actions button", "Import");
        browser.find("dialog [type=file]", "").sendKeys(file.toString());
        browser.push("dialog button", "Show the plan");
        browser.see(".review p", "in /prod/exp");
        browser.push("dialog button", "Apply");
        browser.find(".path", "exp");

        assertThat(zookeeper().exists("/prod/exp", false).getNumChildren()).isEqualTo(1202);
        assertThat(zookeeper().getData("/prod/exp/long", false, null)).hasSize(850_000);
        assertThat(zookeeper().exists("/prod", false).getVersion()).isZero();
    }

    @Test
    void oneRowRestoresASubtreeThatWasDeletedZnodeByZnodeAndNothingElse() throws Exception {
        server.create("/team", "/team/kz", "/team/other");
        List<String> children = createChildren("/team/kz", 1100);
        // More than one page of the log, in several transactions.
        for (int begin = 0; begin < children.size(); begin += 50) {
            zookeeper()
                    .multi(children.subList(begin, begin + 50).stream()
                            .map(path -> Op.delete(path, -1))
                            .toList());
        }
        zookeeper().delete("/team/kz", -1);
        try (OfficialClient other = server.connect()) {
            other.zookeeper().setData("/team/other", new byte[] {'x'}, -1);
        }
        show("/team");

        browser.push(".past button", "1 hour");
        browser.see(".past .plain", "/team/kz and at least");
        browser.photograph("log");
        browser.push(".past .plain:has(.delete) button", "Restore to before");
        browser.see(".review p", "in /team/kz");
        browser.push("dialog button", "Apply");
        browser.find(".path", "kz");

        assertThat(zookeeper().exists("/team/kz", false).getNumChildren()).isEqualTo(1100);
        assertThat(zookeeper().getData("/team/other", false, null)).containsExactly('x');
    }

    /** It runs late, because its writes would slow the replays of the other tests. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void oneRowRestoresASubtreeThatIsTooLargeForAnExport() throws Exception {
        server.create("/big");
        List<String> children = createChildren("/big", 12_000);
        for (int begin = 0; begin < children.size(); begin += 4000) {
            zookeeper()
                    .multi(children.subList(begin, begin + 4000).stream()
                            .map(path -> Op.delete(path, -1))
                            .toList());
        }
        zookeeper().delete("/big", -1);
        show("/big");

        browser.push(".past button", "1 hour");
        browser.push(".past .plain:has(.delete) button", "Restore to before");
        browser.see(".review .hint", "leaves out");
        browser.push("dialog button", "download the rollback file");
        browser.see("dialog .error", "restore /big --at 0x");
        browser.photograph("restore-large");
        browser.push("dialog button", "Apply 12");
        // The driver would need minutes for the text of this dialog.
        browser.awaitResult("return document.querySelector('dialog') ? null : true");
        browser.push(".actions button", "Export");
        browser.push("dialog button", "Download");

        browser.see("dialog .error", "export /big FILE");
        assertThat(zookeeper().exists("/big", false).getNumChildren()).isEqualTo(12_000);
        assertThat(zookeeper().getData(children.getLast(), false, null))
                .asString(StandardCharsets.UTF_8)
                .endsWith("c011999");
    }

    @Test
    void theFormForAclsProtectsAWholeSubtreeAndTheSearchFindsItsValues() throws Exception {
        server.create("/safe", "/safe/db", "/safe/db/key");
        show("/safe");

        browser.push(".acl button", "Change");
        browser.click(".entry option", "Me");
        browser.click("dialog option", "everything below");
        browser.push("dialog button", "Save");
        browser.see(".lockout p", "This changes 3 of 3 znodes");
        browser.push("[name=isMeant]", "");
        finish("Save");
        browser.type("[type=search]", "IN /safe/db/k");

        assertThat(browser.see(".results li", "/safe/db/key").getText()).contains("in the value");
        browser.photograph("search");
        assertThat(zookeeper().getACL("/safe/db/key", null))
                .singleElement()
                .matches(entry -> entry.getId().getId().startsWith("ann:"));
    }

    @Test
    @Tag("release")
    void theHoldersOfLocksAndTheQueueOfASemaphoreAreVisible() throws Exception {
        server.create("/jobs", "/jobs/mutex", "/jobs/sem", "/jobs/sem/leases", "/jobs/sem/locks", "/jobs/vote");
        try (OfficialClient holder = server.connect()) {
            for (String name : List.of("mutex/a-lock-", "mutex/b-lock-", "sem/leases/_c_a-lease-", "vote/n_")) {
                holder.zookeeper().create("/jobs/" + name, null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            }
            show("/jobs/mutex");
            browser.see(".lock .holder", "digest:ann");
            browser.see(".lock tr", "Waits");
            browser.photograph("znode-lock");
            show("/jobs/sem");
            browser.see(".lock tr", "Holds");

            holder.zookeeper()
                    .create("/jobs/sem/locks/_c_b-lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);

            browser.see(".lock tr", "Waits");
            browser.push("nav a", "Locks");
            browser.see(".locks h2", "/jobs/mutex");
            browser.see(".locks h2", "/jobs/sem");
            browser.see(".locks td", "Unknown: n_");
            browser.photograph("locks");
        }
        browser.see(".locks", "No lock is held");
    }

    @Test
    @Tag("release")
    void pagesAndAFilterReachEveryLock() throws Exception {
        server.create("/lots");
        List<String> locks = createChildren("/lots", 120);
        try (OfficialClient holder = server.connect()) {
            holder.zookeeper()
                    .multi(locks.stream()
                            .map(lock -> Op.create(
                                    lock + "/a-lock-", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL))
                            .toList());
            browser.go("#/locks");
            List<String> shown = new ArrayList<>();

            for (String position : List.of("Page 1. More", "Page 2. More", "Page 3, the last")) {
                if (!shown.isEmpty()) {
                    browser.push(".locks button", "Next");
                }
                browser.see(".position", position);
                shown.addAll(browser.run(
                                "return [...document.querySelectorAll('.locks h2')].map(each => each.innerText).join('\\n')")
                        .toString()
                        .lines()
                        .toList());
            }

            assertThat(shown).isEqualTo(locks);
            browser.push(".locks button", "Previous");
            browser.see(".position", "Page 2");
            browser.type("[name=contains]", "C000117" + Keys.ENTER);
            browser.see(".locks h2", "/lots/c000117");
            browser.see(".lock .holder", "digest:ann");
        }
    }

    /** It runs last, because its znodes would slow the searches of the other tests. */
    @Test
    @Order(Integer.MAX_VALUE)
    @Tag("release")
    void aLongListHasPositionsAFilterAndAJumpAndKeepsItsPlaceAndTheFocus() throws Exception {
        server.create("/many");
        createChildren("/many", 100_000);
        show("/many");

        browser.see(".position", "1–50 of 100");
        browser.push(".paging button", "Last");
        browser.see(".children a", "c099999");
        browser.type(".paging [name=start]", "c0500" + Keys.ENTER);
        browser.push(".children a", "c050001");
        browser.find(".path", "c050001");
        browser.run("history.back()");
        browser.see(".children a", "c050002");
        browser.run("document.querySelector('.children a[title=c050002]').focus()");
        zookeeper().setData("/many/c050003", "changed".getBytes(StandardCharsets.UTF_8), -1);
        browser.find(".children td", "changed");

        assertThat(browser.run("return document.activeElement.textContent")).isEqualTo("c050002");
        browser.type(".paging [name=contains]", "7777" + Keys.ENTER);
        browser.see(".position", "1–19 of 19");
        browser.photograph("children");
    }

    @Test
    void anOperatorManagesATenantWhoSeesAndImportsOnlyItsOwnSubtree() throws Exception {
        server.create("/hidden-from-shop");
        browser.go("#/tenants");
        browser.push("button", "Add a tenant");
        browser.set("tenant", "shop");
        browser.set("nodesMax", "5");
        browser.push("dialog button", "Add");
        String password = browser.see("dialog .password", "").getText();
        browser.push("dialog button", "Close");
        browser.see(".session dd", "of 5");
        browser.photograph("tenants");
        show("/hidden-from-shop");
        browser.push("#login", "Log out");
        browser.find(".znode", "Log in to see this");
        browser.photograph("guest");
        assertThat(browser.run("return location.hash + document.body.textContent"))
                .asString()
                .doesNotContain("hidden-from-shop");

        browser.logIn("shop:" + password);
        show("/");
        browser.see(".row", "shop");
        browser.see(".children a", "shop");
        browser.photograph("tenant-root");
        assertThat(browser.run("return document.body.textContent")).asString().doesNotContain("hidden-from-shop");
        importAsTenant();
        for (String view : List.of("Overview", "Sessions", "Load", "Locks", "Tenants")) {
            browser.push("nav a", view);
            browser.find("main :is(h1, .cause)", "");
            browser.awaitGone("main", "…");
            browser.photograph("tenant-" + view);
            assertThat(browser.run("return document.body.textContent"))
                    .asString()
                    .doesNotContain("hidden-from-shop", "digest:ann");
        }

        server.api("DELETE tenants/shop", "");
        browser.find("#login", "Log in");
        browser.find("#health", "Unknown");
    }

    private static void importAsTenant() throws Exception {
        show("/shop");
        browser.push(".actions button", "Import");
        for (List<String> rejected : List.of(
                List.of("/hidden-from-shop", "a: b", "may not read"),
                List.of("/shop", "{a: 1, b: 2, c: 3, d: 4, e: 5}", "hard quota"))) {
            browser.set("root", rejected.get(0));
            browser.edit(rejected.get(1));
            browser.push("dialog button", "Show the plan");
            browser.see("dialog .error", rejected.get(2));
        }
        browser.edit("{a: 1, b: {$acl: 'auth::cdrwa'}}");
        browser.push("dialog button", "Show the plan");
        finish("Apply 2 changes");
        browser.see(".children a", "b");
        browser.photograph("tenant-own");
        assertThat(zookeeper().getChildren("/shop", false)).containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void anOperatorChangesRotatesAndRemovesATenant() throws Exception {
        server.api("POST tenants/brief", "{}");
        browser.go("#/tenants/brief");

        browser.push(".session button", "Change");
        browser.set("rate", "77");
        browser.set("grant", "/shared:r");
        finish("Save");
        browser.see(".session dd", "77");
        browser.see(".session td", "/shared");
        browser.push(".session button", "New password");
        browser.push("dialog button", "Generate");
        browser.see("dialog .password", "");
        browser.push("dialog button", "Close");
        browser.push(".session button", "End the old password");
        finish("End it");
        browser.awaitGone(".session button", "End the old password");
        browser.push(".session button", "Remove");
        browser.set("confirmation", "brief");
        finish("Remove");

        assertThat(server.api("GET tenants", "")).doesNotContain("brief");
        assertThat(zookeeper().exists("/brief", false)).as("its data stays").isNotNull();
    }

    @Test
    void theHealthAndTheServersAreUnknownWhileTheServerIsSilent() throws Exception {
        browser.go("#/ensemble");
        browser.see("[data-server]", "Heap");
        browser.photograph("overview");
        browser.awaitResult(
                "const nav = document.querySelector('nav'); return nav.scrollWidth <= nav.clientWidth || null");
        browser.run(Files.readString(Path.of("src/test/resources/browser/slow-network.js")));

        browser.run("network.hold()");

        browser.see(".health h1", "unknown");
        browser.see("[data-server] .role", "Unknown");
        browser.photograph("overview-silent");
        browser.run("network.release()");
        browser.awaitGone("#health", "Unknown");
    }

    @Test
    @Tag("release")
    void aLimitThatSlowsNobodySaysSo() throws Exception {
        browser.push("button", "Limit a client");
        browser.set("client", "digest:mistyped");
        browser.push("dialog button", "Limit");

        browser.see("dialog .warning", "Check the name");
        server.api("DELETE limits?client=digest:mistyped", "");
    }

    @Test
    @Tag("release")
    void noViewIsWiderThanAPhone() throws Exception {
        browser.resize(375, 667);
        List<String> tooWide = new ArrayList<>();

        for (String view : List.of("ensemble", "znodes/w", "sessions", "load", "locks", "tenants", "tenants/fixed")) {
            browser.go("#/" + view);
            browser.find("main :is(td, dd, .locks .hint)", "");
            browser.photograph("phone-" + view.replace('/', '-'));
            if (browser.run(
                            "return [...document.querySelectorAll('html, nav, main, .list, .znode')].some(each => each.scrollWidth > each.clientWidth)")
                    .equals(true)) {
                tooWide.add(view);
            }
        }

        assertThat(tooWide).isEmpty();
    }
}
