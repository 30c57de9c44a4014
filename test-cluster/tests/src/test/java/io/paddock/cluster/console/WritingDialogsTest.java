package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.workload.OfficialClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Interrupts each dialog that writes at each of its steps, in a small window, and then checks the tree. */
@Tag("surface")
final class WritingDialogsTest {
    @TempDir
    private static Path profile;

    private static OperatedServer server;
    private static BrowserRelay relay;
    private static Browser browser;

    /** Its session outlives the restarts of the server, until a dialog ends it. */
    private static OfficialClient worker;

    interface Action {
        void run() throws Exception;
    }

    interface Check {
        boolean holds() throws Exception;
    }

    /**
     * A dialog that writes. No other dialog changes its znodes or its tenant.
     *
     * @param view the address of its page
     * @param isDoneOnce whether the server has its change, and not twice
     * @param steps the first opens it, and after the last one its main button writes
     */
    record Dialog(String name, String view, Check isDoneOnce, List<Action> steps) {
        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeAll
    static void start() throws Exception {
        Browser.require();
        server = OperatedServer.start();
        server.create("/w");
        for (String name : List.of("edit", "create", "copy", "delete", "protect", "import", "restore")) {
            server.create("/w/" + name, "/w/" + name + "/a");
        }
        zookeeper().setData("/w/restore/a", new byte[] {'2'}, -1);
        for (String name : List.of("changed", "rotated", "finished", "removed")) {
            server.api("POST tenants/" + name, "{\"password\": \"first\"}");
        }
        server.api("POST rotations/finished", "{\"password\": \"second\"}");
        worker = server.connect();
        worker.zookeeper().create("/w/worker", null, Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        relay = new BrowserRelay(server.port());
        browser = new Browser(profile);
        browser.resize(900, 500);
    }

    @AfterAll
    static void stop() throws Exception {
        try {
            Optional.ofNullable(browser).ifPresent(Browser::close);
        } finally {
            Optional.ofNullable(worker).ifPresent(OfficialClient::close);
            Optional.ofNullable(server).ifPresent(OperatedServer::close);
            if (relay != null) {
                relay.close();
            }
        }
    }

    @BeforeEach
    void openConsole() throws InterruptedException {
        browser.open("about:blank");
        browser.open("http://127.0.0.1:" + relay.port() + "/#/load");
        browser.logIn(OperatedServer.OPERATOR);
    }

    @AfterEach
    void checkPage() {
        relay.mend();
        browser.assertNoErrors();
    }

    private static ZooKeeper zookeeper() {
        return server.zookeeper();
    }

    static Stream<Dialog> dialogs() {
        return Stream.concat(dialogsOfZnodes(), dialogsOfClients());
    }

    private static Stream<Dialog> dialogsOfZnodes() {
        Action review = () -> {
            browser.push("dialog .primary", "");
            browser.find("dialog :is(.review, .lockout)", "");
            browser.run(
                    "document.querySelectorAll('dialog :is([name=consent], [name=isMeant])').forEach(box => box.click())");
        };
        return Stream.of(
                ofZnode("edit", () -> version("/w/edit") == 1, opening("Edit", () -> browser.edit("mine")), review),
                ofZnode(
                        "create",
                        () -> zookeeper().exists("/w/create", false).getNumChildren() == 2,
                        opening("New child", () -> {
                            browser.set("path", "job-");
                            browser.set("kind", "sequential");
                        })),
                ofZnode("copy", () -> exists("/w/copied/a"), opening("Copy", () -> browser.set("to", "/w/copied"))),
                ofZnode(
                        "delete",
                        () -> !exists("/w/delete"),
                        opening("Delete", () -> browser.set("confirmation", "delete"))),
                ofZnode(
                        "protect",
                        () -> zookeeper().exists("/w/protect/a", false).getAversion() == 1,
                        opening("Change", () -> {
                            browser.push(".entry label", "Delete");
                            browser.set("extent", "subtree-acls");
                        }),
                        review),
                ofZnode(
                        "import",
                        () -> version("/w/import/a") == 1,
                        opening("Import", () -> browser.edit("{$source: {root: /w/import}, a: new}")),
                        review),
                ofZnode(
                        "restore",
                        () -> version("/w/restore/a") == 2,
                        opening("Restore an earlier", () -> browser.set("at", creationOf("/w/restore/a"))),
                        review));
    }

    private static Stream<Dialog> dialogsOfClients() {
        return Stream.of(
                dialog(
                        "end a session",
                        "#/sessions/0x" + Long.toHexString(worker.zookeeper().getSessionId()),
                        () -> !exists("/w/worker"),
                        opening("End session", () -> browser.find("dialog", "ephemeral"))),
                dialog(
                        "limit",
                        "#/load",
                        () -> server.api("GET limits", "").contains("digest:slowed"),
                        opening("Limit a client", () -> browser.set("client", "digest:slowed"))),
                dialog(
                        "add a tenant",
                        "#/tenants",
                        () -> exists("/added"),
                        opening("Add a tenant", () -> browser.set("tenant", "added"))),
                dialog(
                        "change a tenant",
                        "#/tenants/changed",
                        () -> tenant("changed").contains("\"rate\":7,"),
                        opening("Change", () -> browser.set("rate", "7"))),
                dialog(
                        "rotate",
                        "#/tenants/rotated",
                        () -> tenant("rotated").contains("\"rotating\":true"),
                        opening("New password", () -> browser.find("dialog", "leaked"))),
                dialog(
                        "end a password",
                        "#/tenants/finished",
                        () -> tenant("finished").contains("\"rotating\":false"),
                        opening("End the old", () -> browser.find("dialog", "Even if"))),
                dialog(
                        "remove a tenant",
                        "#/tenants/removed",
                        () -> !server.api("GET tenants", "").contains("removed"),
                        opening("Remove", () -> browser.set("confirmation", "removed"))));
    }

    private static Dialog ofZnode(String name, Check isDoneOnce, Action... steps) {
        return dialog(name, "#/znodes/w/" + name, isDoneOnce, steps);
    }

    private static Dialog dialog(String name, String view, Check isDoneOnce, Action... steps) {
        return new Dialog(name, view, isDoneOnce, List.of(steps));
    }

    private static Action opening(String button, Action filling) {
        return () -> {
            browser.push("main button", button);
            filling.run();
        };
    }

    private static boolean exists(String path) throws Exception {
        return zookeeper().exists(path, false) != null;
    }

    private static int version(String path) throws Exception {
        return zookeeper().exists(path, false).getVersion();
    }

    private static String creationOf(String path) throws Exception {
        return "0x" + Long.toHexString(zookeeper().exists(path, false).getCzxid());
    }

    private static String tenant(String name) throws InterruptedException {
        return server.api("GET tenants/" + name, "").replaceAll("\\s", "");
    }

    /** Returns all that a dialog can change. */
    private static List<Object> state() throws Exception {
        List<Object> state = new ArrayList<>(
                List.of(zookeeper().exists("/", false), server.api("GET tenants", ""), server.api("GET limits", "")));
        for (String path :
                ZKUtil.listSubTreeBFS(zookeeper(), "/w").stream().sorted().toList()) {
            state.add(path + " " + zookeeper().exists(path, false));
        }
        return state;
    }

    @ParameterizedTest
    @MethodSource("dialogs")
    void anInterruptedDialogChangesNothingAndOneWithoutItsReplyWritesOnceAndSaysSo(Dialog dialog) throws Exception {
        List<Object> before = state();
        int last = dialog.steps().size();

        for (int step = 1; step <= last; step++) {
            advance(dialog, step);
            browser.see("dialog .primary", "");
            browser.photograph("dialog-" + dialog.name().replace(' ', '-') + "-" + step);
            cancel();
            assertThat(state()).as("cancelled at step %d", step).isEqualTo(before);

            advance(dialog, step);
            submitWithoutServer(relay::cut, relay::mend);
            assertThat(state()).as("cut off at step %d", step).isEqualTo(before);

            advance(dialog, step);
            browser.reload();
            browser.logIn(OperatedServer.OPERATOR);
            assertThat(state()).as("reloaded at step %d", step).isEqualTo(before);
        }
        advance(dialog, last);
        submitWithoutServer(server::stop, server::startAgain);
        assertThat(state()).as("after a restart").isEqualTo(before);
        assertThat(dialog.isDoneOnce().holds()).isFalse();

        advance(dialog, last);
        relay.loseReplyOfNextWrite();
        browser.push("dialog .primary", "");

        assertThat(browser.awaitResult("""
                const dialog = document.querySelector('dialog');
                return dialog ? dialog.querySelector('p.error:not(:empty)')?.textContent : 'The dialog has closed.'""")).asString().contains("may or may not have been made");
        browser.see("dialog p.error", "may or may not");
        cancel();
        assertThat(dialog.isDoneOnce().holds()).isTrue();
    }

    private static void advance(Dialog dialog, int stepCount) throws Exception {
        browser.go(dialog.view());
        for (Action step : dialog.steps().subList(0, stepCount)) {
            step.run();
        }
    }

    private static void cancel() throws InterruptedException {
        browser.push("dialog button", "Cancel");
        browser.awaitGone("dialog", "");
    }

    private static void submitWithoutServer(Action loss, Action recovery) throws Exception {
        loss.run();
        try {
            browser.push("dialog .primary", "");
            browser.awaitResult("""
                    const isTold = [...document.querySelectorAll('dialog .error, #connection')]
                        .some(each => each.checkVisibility() && each.textContent.includes('does not answer'));
                    return isTold || null""");
            cancel();
        } finally {
            recovery.run();
        }
        // A request that was still being repeated would have to end before this line disappears.
        browser.awaitGone("#connection", "Trying again");
        browser.awaitGone("#health", "Unknown");
    }
}
