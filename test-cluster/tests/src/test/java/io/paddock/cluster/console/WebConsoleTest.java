package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.FreePorts;
import io.paddock.cluster.ensemble.LocalEnsemble;
import io.paddock.cluster.ensemble.ServerKind;
import io.paddock.cluster.ensemble.ServerProcess;
import io.paddock.cluster.shell.ShellProgram;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.workload.OfficialClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The web console in Chromium, served by the first of three servers. */
@Tag("surface")
final class WebConsoleTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int TIMEOUT_MS = 30_000;
    private static final String MARKUP = "<img src=x onerror=document.title='run'>";

    @TempDir
    private static Path profile;

    private static final List<Integer> PORTS = new ArrayList<>();

    private static LocalEnsemble ensemble;

    /** Connected to the server of the console, so each sees the writes of the other at once. New for each test. */
    private static OfficialClient other;

    private static Browser browser;

    @BeforeAll
    static void start() throws Exception {
        Browser.require();
        ensemble = LocalEnsemble.prepare(EnsembleSettings.of(ServerKind.PADDOCK, 3)
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig(
                        "DigestAuthenticationProvider.superDigest",
                        DigestAuthenticationProvider.generateDigest("super:secret"))
                .withConfig("paddock.operators", "digest:" + DigestAuthenticationProvider.generateDigest("ann:secret"))
                .withConfig("paddock.httpHosts", "zk.example")
                .withConfig("paddock.httpApi", "true"));
        for (ServerProcess server : ensemble.servers()) {
            PORTS.add(FreePorts.next());
            start(server);
        }
        browser = new Browser(profile);
        ensemble.awaitServing();
    }

    private static void start(ServerProcess server) throws IOException {
        server.startWith(List.of("-Dzookeeper.admin.serverPort=" + PORTS.get(server.id() - 1)));
    }

    @AfterAll
    static void stop() {
        try {
            Optional.ofNullable(browser).ifPresent(Browser::close);
        } finally {
            Optional.ofNullable(ensemble).ifPresent(LocalEnsemble::close);
        }
    }

    @BeforeEach
    void openConsole() throws Exception {
        other = OfficialClient.connect(ensemble.server(1).connectString(), TIMEOUT_MS);
        browser.resize(1280, 900);
        browser.open("about:blank");
        browser.open("http://127.0.0.1:" + PORTS.get(0) + "/#/znodes");
    }

    @AfterEach
    void closeClientAndCheckPage() {
        other.close();
        browser.assertNoErrors();
    }

    private static void logIn() throws InterruptedException {
        logIn("ann", "secret", "Operator");
        browser.find("#login", "Log out ann");
    }

    private static void logIn(String user, String password, String rights) throws InterruptedException {
        browser.click("#login", "Log in");
        browser.type("dialog [name=user]", user);
        browser.type("dialog [name=password]", password);
        browser.submit();
        browser.find("#rights", rights);
    }

    private static String shell(String... words) throws IOException {
        return new ShellProgram(ensemble.server(1).connectString()).run(words);
    }

    private static ZooKeeper zookeeper() {
        return other.zookeeper();
    }

    private static void create(String path, String data) throws Exception {
        zookeeper().create(path, data.getBytes(StandardCharsets.UTF_8), Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }

    private static String data(String path) throws Exception {
        zookeeper().sync("/");
        return new String(zookeeper().getData(path, false, null), StandardCharsets.UTF_8);
    }

    @Test
    void aZnodeIsCreatedEditedCopiedAndDeleted() throws Exception {
        browser.find(".actions", "Read-only");
        logIn();
        browser.click("button", "New child");
        browser.type("dialog [name=path]", "shop/db");
        browser.edit("host: a\nport: 1");
        browser.submit();
        browser.find(".data", "port: 1");

        browser.click(".actions button", "Edit");
        browser.edit("host: b\nport: 1");
        browser.click("dialog button", "Review changes");
        browser.find(".diff .removed", "host: a");
        browser.find(".diff .added", "host: b");
        browser.click("dialog button", "Save");
        browser.find(".data", "host: b");
        assertThat(data("/shop/db")).isEqualTo("host: b\nport: 1");

        browser.go("#/znodes/shop");
        browser.find(".path", "shop");
        browser.click(".actions button", "Copy");
        browser.submit();
        browser.find(".row", "shop-copy");
        assertThat(data("/shop-copy/db")).isEqualTo("host: b\nport: 1");

        browser.find(".path", "shop-copy");
        browser.click(".actions button", "Delete");
        browser.type("dialog [name=confirmation]", "shop-copy");
        browser.submit();
        browser.awaitGone(".row", "shop-copy");
        assertThat(zookeeper().exists("/shop-copy", false)).isNull();
    }

    @Test
    @Tag("release")
    void aZnodeWithoutDataHasTheUsualPageAndDiffersFromAnEmptyOne() throws Exception {
        zookeeper().create("/locks", null, Ids.OPEN_ACL_UNSAFE, CreateMode.CONTAINER);
        logIn();
        browser.go("#/znodes/locks");
        browser.find(".facts", "Container");
        for (String format : List.of("Text", "JSON", "YAML", "Hex")) {
            browser.click(".tabs button", format);
            browser.find(".data", "No data (null)");
        }

        for (String next : List.of("Empty data", "No data (null)")) {
            browser.click(".actions button", "Edit");
            browser.click("dialog [name=isNull]", "");
            browser.click("dialog button", "Review changes");
            browser.find(".review", "After: " + next);
            browser.click("dialog button", "Save");
            browser.find(".data", next);
        }

        assertThat(zookeeper().getData("/locks", false, null)).isNull();
    }

    @Test
    void anErrorInThePageFailsATest() {
        for (String bug : List.of("reportError(new Error('planted'))", "document.body.append('x is not a function')")) {
            browser.run(bug);

            assertThatThrownBy(() -> browser.find("#nowhere", "")).hasMessageContaining("Page error");
        }
    }

    @Test
    void theConsoleShowsTheRightsOfALoginAndOffersOnlyPermittedActions() throws Exception {
        zookeeper().create("/fixed", new byte[0], Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);

        logIn("super", "wrong", "Not the super user");

        assertThat(browser.find("#login", "Log out").getText()).isEqualTo("Log out");
        browser.go("#/znodes/fixed");
        assertThat(browser.find(".actions", "does not let this login").getText())
                .doesNotContain("Edit", "New child");
        browser.go("#/sessions/0x" + Long.toHexString(zookeeper().getSessionId()));
        browser.find(".session .hint", "paddock.operators");
        browser.go("#/ensemble");
        browser.find(".backups .hint", "paddock.operators");

        browser.click("#login", "Log out");
        logIn("super", "secret", "Super user");

        browser.find(".backups button", "Save a backup");
        browser.go("#/znodes/fixed");
        browser.find(".actions button", "Edit");
    }

    @Test
    void theSecretInTheDataDirectoryMakesASuperUser() throws Exception {
        String file = Files.readString(ensemble.server(1).dataFolder().resolve("operator-secret"));

        logIn("operator-secret", file.substring(file.lastIndexOf(':') + 1).strip(), "Super user");

        browser.go("#/ensemble");
        browser.find(".backups button", "Save a backup");
    }

    @Test
    void thePageInTheDataDirectoryLogsInAndLeavesNoPasswordInTheAddress() throws Exception {
        Path page = ensemble.server(1).dataFolder().resolve("operator-secret.html");

        browser.open(page.toUri().toString());

        browser.find("#rights", "Super user");
        assertThat(browser.run("return location.hash + document.referrer")).isEqualTo("#/");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(page)))
                .isEqualTo("rw-------");
    }

    @Test
    void aChangeOfAnotherClientIsNotOverwritten() throws Exception {
        create("/contested", "one");
        logIn();
        browser.go("#/znodes/contested");
        browser.find(".data", "one");
        browser.click(".actions button", "Edit");
        browser.edit("mine");
        browser.click("dialog button", "Review changes");
        zookeeper().setData("/contested", "theirs".getBytes(StandardCharsets.UTF_8), -1);

        browser.click("dialog button", "Save");

        browser.find("dialog .warning", "another client has changed this znode");
        browser.find(".diff .removed", "theirs");
        browser.submit();
        assertThat(browser.run("return document.querySelector('dialog .primary').disabled"))
                .isEqualTo(false);
        assertThat(data("/contested")).isEqualTo("theirs");

        browser.click("dialog [name=consent]", "");
        browser.submit();

        browser.find("#notice", "Saved");
        assertThat(data("/contested")).isEqualTo("mine");
    }

    private static void show(String path) throws InterruptedException {
        browser.go("#/znodes" + path);
        browser.awaitResult(
                "return document.querySelector('.znode .path')?.textContent === arguments[0] || null", path);
    }

    private static void slowDownNetwork() throws IOException {
        browser.run(Files.readString(Path.of("src/test/resources/browser/slow-network.js")));
        browser.run("window.confirm = () => true");
    }

    /** Presses the button that writes, and delays the requests that follow. */
    private static void submitAndHold(String button) throws InterruptedException {
        browser.find("dialog .primary:enabled", button);
        browser.run("network.hold(); document.querySelector('dialog .primary').click()");
    }

    private static Object writesAfterRelease() throws InterruptedException {
        browser.run("network.release()");
        return browser.awaitResult("return network.running === 0 ? network.writes : null");
    }

    /** Fills in a dialog that asks the server before it writes, and returns the button that asks. */
    private static String prepare(String dialog, String earlier) throws InterruptedException {
        show("/pending");
        switch (dialog) {
            case "editor" -> {
                browser.push(".actions button", "Edit");
                browser.edit("mine");
                browser.push("dialog button", "Review changes");
            }
            case "ACL" -> browser.push(".acl button", "Change");
            case "import" -> {
                browser.push(".actions button", "Import");
                browser.type("dialog [name=root]", "/pending");
                browser.edit("{\"$data\": \"mine\"}");
            }
            default -> {
                browser.push(".past button", "Restore an earlier state");
                browser.type("dialog [name=at]", earlier);
            }
        }
        return List.of("editor", "ACL").contains(dialog) ? "Save" : "Show the plan";
    }

    @ParameterizedTest
    @CsvSource({
        "editor, Cancel Escape Back view logout",
        "ACL, Cancel view logout",
        "import, Cancel logout",
        "restore, Cancel"
    })
    void leavingADialogEndsItsPendingWrite(String dialog, String exits) throws Exception {
        if (zookeeper().exists("/pending", false) == null) {
            create("/pending", "");
        }
        long earlier = zookeeper().setData("/pending", new byte[] {'1'}, -1).getMzxid();
        Stat before = zookeeper().setData("/pending", new byte[] {'2'}, -1);
        logIn();
        slowDownNetwork();

        for (String exit : exits.split(" ", -1)) {
            submitAndHold(prepare(dialog, "0x" + Long.toHexString(earlier)));
            switch (exit) {
                case "Escape" -> browser.run("document.querySelector('dialog').dispatchEvent(new Event('cancel'))");
                case "view" -> {
                    browser.go("#/load");
                    browser.find("h1", "Load");
                }
                case "logout" -> browser.push("#login", "Log out");
                default -> browser.push("dialog button", exit);
            }

            assertThat(writesAfterRelease()).as("writes after %s", exit).isEqualTo(0L);
            if (exit.equals("Back")) {
                browser.push("dialog button", "Cancel");
            }
            browser.awaitGone("dialog", "");
        }
        assertThat(zookeeper().exists("/pending", false)).isEqualTo(before);
    }

    @Test
    void aSentWriteIsTheReviewedOneAndCannotBeCancelled() throws Exception {
        create("/sent", "one");
        logIn();
        slowDownNetwork();
        show("/sent");
        browser.push(".actions button", "Edit");
        browser.edit("reviewed");
        browser.push("dialog button", "Review changes");
        submitAndHold("Save");
        browser.run("document.querySelector('.CodeMirror').CodeMirror.setValue('half-typ')");
        assertThat(writesAfterRelease()).isEqualTo(1L);
        assertThat(data("/sent")).isEqualTo("reviewed");

        browser.find(".data", "reviewed");
        browser.push(".actions button", "Delete");
        submitAndHold("Delete");

        assertThat(browser.find("dialog", "").getText())
                .contains("cannot be cancelled")
                .doesNotContain("Cancel");
        browser.push("dialog button", "Close");
        browser.find("#notice", "cannot be cancelled");
        browser.run("network.release()");
        browser.find("#notice", "Deleted /sent");
    }

    @Test
    void aLogoutInAnyViewRemovesTheTreeAndTheResultsOfTheUser() throws Exception {
        zookeeper().addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        zookeeper().create("/mine", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        create("/mine/hidden-name", "");

        for (String view : List.of("#/load", "#/znodes")) {
            logIn();
            show("/mine/hidden-name");
            browser.find(".row", "hidden-name");
            browser.type("[type=search]", "hidden-n");
            browser.find(".results li", "hidden-name");
            browser.go(view);
            browser.awaitGone(".path", "hidden-name");

            browser.push("#login", "Log out");

            show("/");
            assertThat(browser.run("return document.body.textContent"))
                    .asString()
                    .doesNotContain("hidden-name");
        }
    }

    @Test
    void aDialogGuessesNeitherATargetNorAnAcl() throws Exception {
        zookeeper().addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        zookeeper().create("/guarded", null, Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        logIn();
        show("/guarded");
        String missing = "return [...document.querySelectorAll('dialog [name]:invalid')].map(each => each.name).join()";

        browser.push(".actions button", "Import");
        browser.edit("a: b");
        browser.push("dialog button", "Show the plan");
        browser.find("dialog .error", "does not name its root");
        browser.run("window.confirm = () => true");
        browser.push("dialog button", "Cancel");

        browser.push(".actions button", "New child");
        browser.type("dialog [name=path]", "../up");
        assertThat(browser.run(missing)).isEqualTo("acl");
        browser.click("dialog option", "Only you can read");
        browser.push("dialog button", "Create");
        browser.find("dialog .error", "cannot be named");
        assertThat(zookeeper().exists("/up", false)).isNull();
    }

    @Test
    void aFilterFindsADeletionThatThousandsOfChangesBury() throws Exception {
        for (String path : List.of("/buried", "/buried/db", "/buried/busy")) {
            create(path, "");
        }
        zookeeper().delete("/buried/db", -1);
        zookeeper().multi(Collections.nCopies(3000, Op.setData("/buried/busy", new byte[0], -1)));
        logIn();
        browser.go("#/znodes/buried");
        browser.find(".path", "buried");
        browser.find(".past .steps", "/buried/busy");

        browser.click(".filters option", "Deleted");

        assertThat(browser.find(".past .steps", "Deleted").getText())
                .contains("/buried/db")
                .doesNotContain("busy");
        browser.type(".filters [name=author]", "nobody" + Keys.ENTER);
        browser.find(".past .hint", "match the filters");
    }

    @Test
    void aParentShowsTheValuesOfItsChildrenButNoSecrets() throws Exception {
        create("/values", "");
        create("/values/.provisioned", "{\"source\":\"app.yaml\",\"secrets\":[\"db/key\"]}");
        create("/values/db", "");
        create("/values/db/host", "db-1");
        create("/values/db/key", "hunter2");
        create("/values/db/own", "hunter3");
        create("/values/db/own/.provisioned", "{\"source\":\"own.yaml\",\"secrets\":[\"\"]}");
        zookeeper().addAuthInfo("digest", "ann:secret".getBytes(StandardCharsets.UTF_8));
        create("/values/db/url", "pg://app");
        zookeeper().setACL("/values/db/url", Ids.CREATOR_ALL_ACL, -1);
        browser.go("#/znodes/values/db");
        browser.find(".children tr", "url No permission");

        logIn();

        browser.find(".children tr", "url Protected");
        assertThat(browser.find(".znode", "db-1").getText()).doesNotContain("Empty data", "pg://");
        browser.click(".children button", "Show protected values");
        assertThat(browser.find(".children", "pg://app").getText())
                .contains("key Secret", "own Secret")
                .doesNotContain("hunter");
    }

    @Test
    void theEditorWarnsOfASourceAndAsksBeforeItDiscardsAText() throws Exception {
        create("/owned", "");
        create("/owned/.provisioned", "{\"source\":\"app.yaml\"}");
        create("/owned/port", "1");
        logIn();
        browser.go("#/znodes/owned/port");
        browser.find(".path", "port");
        browser.run("window.asked = 0; window.confirm = () => ++window.asked === 3");

        browser.click(".actions button", "Edit");

        assertThat(browser.find("dialog .owner", "app.yaml").getText()).contains("next apply overwrites");
        browser.edit("2");
        assertThat(browser.run("return dispatchEvent(new Event('beforeunload', {cancelable: true}))"))
                .isEqualTo(false);
        browser.click("dialog button", "Cancel");
        browser.press(Keys.ESCAPE);
        browser.press(Keys.ESCAPE);
        browser.awaitGone("dialog", "");
        assertThat(browser.run("return window.asked")).isEqualTo(3L);
        assertThat(data("/owned/port")).isEqualTo("1");
    }

    @Test
    void markupInNamesAndDataStaysText() throws Exception {
        create("/" + MARKUP, MARKUP);
        create("/" + MARKUP + "/child", "{\"html\": \"" + MARKUP + "\"}");

        browser.click(".row a", MARKUP);
        browser.find(".data", MARKUP);
        browser.click(".toggle", "›");
        browser.go("#/znodes/%3Cimg%20src%3Dx%20onerror%3Ddocument.title%3D'run'%3E/child");
        browser.find(".data", "\"html\": \"" + MARKUP + "\"");
        browser.type("[type=search]", "onerror");
        browser.find(".results li", MARKUP);
        assertThat(browser.run("return document.querySelectorAll('img:not(.brand img)').length"))
                .isEqualTo(0L);
        zookeeper().exists("/" + MARKUP, true);
        browser.go("#/load");
        browser.click(".measures button", "Watches");
        browser.find(".cause a", MARKUP);

        assertThat(browser.run("return document.querySelectorAll('img:not(.brand img)').length"))
                .isEqualTo(0L);
        assertThat(browser.run("return document.title")).isEqualTo("Paddock");
    }

    @Test
    @Tag("release")
    void anAddressMayBeTypedWithoutEncoding() throws Exception {
        create("/100%", "all of it");

        browser.go("#/znodes/100%");

        browser.find(".data", "all of it");
    }

    @Test
    @Tag("release")
    void aViewThatTheUserHasLeftLoadsNothing() throws Exception {
        browser.find(".path", "/");
        browser.go("#/ensemble");
        browser.find("[data-server='1']", "Heap");
        browser.run("performance.clearResourceTimings()");

        logIn();

        browser.find(".backups button", "Save a backup");
        assertThat(browser.run("return performance.getEntriesByType('resource').map(each => each.name).join()"))
                .asString()
                .contains("/v1/backups")
                .doesNotContain("/v1/acls");
    }

    @Test
    @Tag("release")
    void manyChildrenLoadWhileTheUserScrolls() throws Exception {
        List<Op> steps = new ArrayList<>();
        steps.add(Op.create("/many", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        for (int i = 0; i < 900; i++) {
            String name = String.format(Locale.ROOT, "/many/child-%03d", i);
            steps.add(Op.create(name, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
        }
        zookeeper().multi(steps);

        browser.go("#/znodes/many/child-700");
        browser.find(".row[aria-selected=true]", "child-700");
        // A refresh renews the rows on both sides of the gap, and leaves the gap alone.
        for (String name : List.of("child-198a", "child-702a")) {
            create("/many/" + name, "");
            browser.find(".row", name);
        }
        browser.find(".row", "Show more");
        browser.run("document.querySelector('.tree').focus()");
        browser.press(Keys.ARROW_DOWN);
        browser.find(".path", "child-701");
        Deadline.in(TIMEOUT).await("the last child is loaded", () -> {
            browser.run("const tree = document.querySelector('.tree'); tree.scrollTop = tree.scrollHeight");
            return browser.run("return document.querySelector('.rows').textContent")
                    .toString()
                    .contains("child-899");
        });

        assertThat((Long) browser.run("return document.querySelectorAll('.row').length"))
                .isLessThan(100);
    }

    @Test
    @Tag("release")
    void anOperatorEndsASessionAndSavesABackup() throws Exception {
        create("/workers", "");
        // The console asks this server for the watches of its clients.
        try (OfficialClient worker = OfficialClient.connect(ensemble.server(2).connectString(), TIMEOUT_MS)) {
            String session = "0x" + Long.toHexString(worker.zookeeper().getSessionId());
            worker.zookeeper().create("/workers/one", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            worker.zookeeper().exists("/workers/one", true);
            zookeeper().sync("/");
            logIn();
            browser.go("#/znodes/workers/one");
            browser.find("dd", "1 by " + session);
            browser.click("dd a", session);
            browser.find(".session p", "connected to server 2");
            browser.find(".paths", "/workers/one");
            browser.click(".actions button", "End session");
            browser.click("dialog button", "End session");
            browser.find("#notice", "Ended session " + session);
            zookeeper().sync("/");
            assertThat(zookeeper().exists("/workers/one", false)).isNull();
        }

        browser.go("#/ensemble");
        browser.find(".elections td", "Server");
        browser.click(".backups button", "Save a backup");
        browser.find(".backups td", "");
        browser.click(".backups button", "Download a backup");
        String name = browser.find("#notice", "Downloaded").getText().replaceFirst("Downloaded (.*),.*", "$1");
        assertThat(shell("snapshot", "verify", browser.download(name).toString()))
                .contains("can be restored");
    }

    @Test
    @Tag("release")
    void theConsoleShowsAKilledServerAndSurvivesTheDeathOfItsOwn() throws Exception {
        browser.go("#/ensemble");
        browser.find("[data-server='3']", "Heap");
        ensemble.server(3).kill9();
        assertThat(browser.find("[data-server='3']", "No answer since").getText())
                .contains(ensemble.server(3).connectString());
        browser.find(".health h1", "cannot lose another server");
        browser.find(".problems [data-kind=down]", "Server 3");
        browser.find(".legend [title='Server 3']", "–");
        assertThat(shell("health", "--problems"))
                .contains(
                        "cannot lose another server",
                        "Server 3 (" + ensemble.server(3).connectString() + ") does not answer.");
        assertThat(shell("top")).contains("The load of server 3 is missing", "Only operators see the clients");
        start(ensemble.server(3));
        browser.find("[data-server='3']", "Follower");
        browser.find(".health h1", "can lose 1 more server");

        browser.go("#/znodes/zookeeper");
        browser.find(".path", "zookeeper");
        ensemble.server(1).kill9();
        browser.find("#connection", "does not answer");
        browser.find("#health", "Unknown");
        browser.find(".path", "zookeeper");
        start(ensemble.server(1));
        browser.awaitGone("#connection", "does not answer");
        ensemble.awaitServing();
    }

    @Test
    @Tag("release")
    void aPhoneShowsTheTreeOrOneZnode() throws Exception {
        browser.resize(375, 800);
        browser.prefer("dark");

        browser.click(".row a", "zookeeper");
        browser.find(".path", "zookeeper");
        browser.awaitGone(".tree", "");
        browser.click("nav a", "Znodes");
        browser.find(".tree", "zookeeper");

        for (String view : List.of("Overview", "Sessions", "Load")) {
            browser.click("nav a", view);
            browser.find("main tbody tr, .cause", "");
            assertThat(
                            browser.run(
                                    "return [...document.querySelectorAll('html, nav, main, .list')].every(each => each.scrollWidth <= each.clientWidth)"))
                    .as(view)
                    .isEqualTo(true);
        }
        assertThat(browser.run("return getComputedStyle(document.documentElement).colorScheme"))
                .isEqualTo("dark");
        assertThat(browser.run("return localStorage.length + sessionStorage.length + document.cookie.length"))
                .isEqualTo(0L);
    }

    @Test
    @Tag("release")
    void theEditorColoursEachLanguageAndNamesTheLineOfAMistake() throws Exception {
        create("/syntax", "");
        logIn();
        browser.go("#/znodes/syntax");
        browser.find(".path", "syntax");
        browser.click(".actions button", "Edit");

        for (List<String> sample : List.of(
                List.of("{\n\"a\": 1,\n}", "Line 3: Expected double-quoted property name", "{\"a\": [1]}", "JSON"),
                List.of("a:\n  b: 1\n c: 2", "Line 3: Bad indentation", "a: !secret b\n---\nc: 1", "YAML"),
                List.of(
                        "<a>\n<b>\n</a>",
                        "Line 3: Expected closing tag 'b'",
                        "<?xml version='1.0'?><a b='c'>&lt;<![CDATA[<]]></a>",
                        "XML"),
                List.of("a=1\nb=C:\\users", "Line 2: \\u needs", "a=1\\\n a=2", "Properties"))) {
            browser.edit(sample.get(0));
            browser.find(".syntax", sample.get(1));
            browser.find(".CodeMirror .mistake", "");
            browser.edit(sample.get(2));
            browser.find(".syntax", "Valid " + sample.get(3));
            browser.find(".CodeMirror [class^=cm-]", "a");
        }
    }

    @Test
    void theFormForAclsWarnsBeforeALockOut() throws Exception {
        create("/locked", "");
        logIn();
        browser.go("#/znodes/locked");
        browser.find(".path", "locked");

        browser.click(".acl button", "Change");
        browser.click(".entry button", "Remove");
        browser.click("dialog button", "Add an entry");
        browser.type(".entry [name=identity]", "bob");
        browser.type(".entry [name=password]", "other secret");
        browser.submit();
        browser.find(".lockout", "This locks you out");
        assertThat(zookeeper().getACL("/locked", null)).isEqualTo(Ids.OPEN_ACL_UNSAFE);
        browser.click("[name=isMeant]", "");
        browser.submit();

        browser.find(".znode .error", "does not permit");
        zookeeper().addAuthInfo("digest", "bob:other secret".getBytes(StandardCharsets.UTF_8));
        assertThat(data("/locked")).isEmpty();
    }

    @Test
    @Tag("release")
    void anExportIsImportedAfterItsPlanAndTheShellReadsIt() throws Exception {
        create("/from", "top");
        create("/from/$odd", "${literal}\n  two: lines\n\nend\n");
        create("/from/markup", MARKUP);
        zookeeper().create("/from/binary", new byte[] {-1, 0}, Ids.READ_ACL_UNSAFE, CreateMode.PERSISTENT);
        zookeeper().create("/from/null", null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        create("/to", "old");
        create("/to/extra", "");
        logIn();
        browser.go("#/znodes/from");
        browser.find(".data", "top");
        browser.click(".actions button", "Export");
        browser.click("dialog button", "Download");
        Path file = browser.download("from.yaml");
        assertThat(shell("plan", file.toString())).contains("Nothing to do");

        browser.click(".actions button", "Import");
        browser.type("dialog [name=root]", "/to");
        browser.find("dialog [type=file]", "").sendKeys(file.toString());
        browser.click("dialog [name=prunes]", "");
        browser.click("dialog button", "Show the plan");
        browser.find(".review", "4 to create, 1 to change, 1 to delete");
        zookeeper().setData("/to", "newer".getBytes(StandardCharsets.UTF_8), -1);
        browser.click("dialog [name=consent]", "");
        browser.click("dialog button", "Apply");
        browser.find("dialog .error", "Nothing was changed, because the tree has changed");
        browser.click("dialog button", "Back");
        browser.click("dialog button", "Show the plan");
        browser.click("dialog [name=consent]", "");
        browser.click("dialog button", "Apply");

        browser.find("#notice", "Applied 6 changes");
        assertThat(data("/to/$odd")).isEqualTo(data("/from/$odd"));
        assertThat(zookeeper().getChildren("/to", false)).containsExactlyInAnyOrder("$odd", "markup", "binary", "null");
        assertThat(zookeeper().getData("/to/binary", false, null)).containsExactly(-1, 0);
        assertThat(zookeeper().getACL("/to/binary", null)).isEqualTo(Ids.READ_ACL_UNSAFE);
    }

    @Test
    void anEarlierVersionComesBackFromTheRecentChanges() throws Exception {
        create("/revised", MARKUP);
        zookeeper().setData("/revised", "broken".getBytes(StandardCharsets.UTF_8), -1);
        logIn();
        browser.go("#/znodes/revised");
        browser.find(".data", "broken");

        browser.click(".revisions summary", "Recent changes");
        browser.click(".steps summary", "Created");
        browser.find(".steps .added", MARKUP);
        browser.click(".steps button", "Go back to this version");
        browser.click("dialog button", "Review changes");
        browser.click("dialog button", "Save");

        browser.find("#notice", "Saved");
        assertThat(data("/revised")).isEqualTo(MARKUP);
    }

    @Test
    @Tag("release")
    void theClientWithTheMostWatchesLeadsTheLoadAndTheSortedSessions() throws Exception {
        try (OfficialClient watcher = OfficialClient.connect(ensemble.server(2).connectString(), TIMEOUT_MS)) {
            String session = "0x" + Long.toHexString(watcher.zookeeper().getSessionId());
            for (int i = 0; i < 77; i++) {
                watcher.zookeeper().exists("/watched/" + i, true);
            }

            browser.go("#/load");
            browser.click(".measures button", "Watches");
            browser.find("[aria-label=Clients] tr:first-child", session);
            browser.find("[aria-label=Subtrees] tr:first-child .ordered", "77");
            assertThat(shell(
                            "--auth",
                            "@" + Files.writeString(profile.resolve("login"), "digest:ann:secret"),
                            "top",
                            "--by",
                            "watches",
                            "-n",
                            "1"))
                    .containsPattern("77  /watched\n")
                    .containsPattern("77  " + session + " +2  127.0.0.1");

            browser.go("#/sessions");
            browser.click("th button", "Watches");
            assertThat(browser.find("tbody tr:first-child", session).getText()).contains("127.0.0.1", "77");
            browser.type(".list [type=search]", "server 1");
            browser.awaitGone("tbody tr", session);
        }
    }

    @Test
    @Tag("release")
    void aSubtreeThatIsTooLargeForOneTransactionIsNotOfferedForDeletion() throws Exception {
        create("/huge", "");
        create("/huge/wide", "");
        zookeeper()
                .multi(IntStream.range(0, 10_000)
                        .mapToObj(i -> Op.create("/huge/wide/" + i, null, Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                        .toList());
        logIn();

        browser.go("#/znodes/huge/wide");

        assertThat(browser.find(".actions", "Too many children").getText()).doesNotContain("Delete");
        assertThat(shell("deleteall", "/huge")).doesNotContain("Error");
    }

    /** Over plain HTTP, a browser sends no {@code Sec-Fetch-Site} to such a name, and nginx replaces {@code Host}. */
    @Test
    void theConsoleWorksBelowThePathOfAProxyButNotUnderAnUnknownName(@TempDir Path folder) throws Exception {
        Nginx.require();
        create("/proxied", "one");
        try (Nginx proxy = new Nginx(folder, PORTS.get(0))) {
            browser.open(proxy.address("zk.example") + "#/znodes/proxied");
            saveAsAnn("two");
            browser.find("#notice", "Saved");

            browser.open(proxy.address("rebound.example") + "#/znodes/proxied");
            saveAsAnn("three");
            browser.find("dialog .error", "paddock.httpHosts");
        }
        browser.open("http://rebound.example:" + PORTS.get(0) + "/");
        browser.find("body", "does not know the host name");
        assertThat(data("/proxied")).isEqualTo("two");
    }

    private static void saveAsAnn(String text) throws InterruptedException {
        logIn();
        browser.click(".actions button", "Edit");
        browser.edit(text);
        browser.click("dialog button", "Review changes");
        browser.click("dialog button", "Save");
    }
}
