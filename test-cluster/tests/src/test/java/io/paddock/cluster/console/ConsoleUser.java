package io.paddock.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.paddock.cluster.copy.AwkwardTrees;
import io.paddock.cluster.copy.CopyRows;
import io.paddock.cluster.ensemble.EnsembleSettings;
import io.paddock.cluster.ensemble.ServerKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.openqa.selenium.WebElement;

/**
 * Copies, exports and imports through the dialogs of the console, in one browser. It presses buttons with scripts,
 * which is several times as fast as the mouse that {@link WebConsoleTest} uses. Owned by one thread.
 */
public final class ConsoleUser implements AutoCloseable {
    private final Browser browser;

    /** Opens the console at this port of this machine, and logs in with {@link AwkwardTrees#LOGIN}. */
    public ConsoleUser(int port, Path profile) throws IOException, InterruptedException {
        Browser.require();
        browser = new Browser(profile);
        browser.open("http://127.0.0.1:" + port + "/#/znodes");
        String[] login = AwkwardTrees.LOGIN.split(":", 2);
        press("#login", "Log in");
        set("user", login[0]);
        set("password", login[1]);
        browser.submit();
        browser.find("#login", "Log out");
    }

    /** Returns settings with which a standalone server has the console and the HTTP API at this port. */
    public static EnsembleSettings settings(int port) {
        return EnsembleSettings.of(ServerKind.PADDOCK, 1)
                .embedded()
                .withConfig("paddock.httpApi", "true")
                .withConfig("admin.serverAddress", "127.0.0.1")
                .withConfig("admin.serverPort", String.valueOf(port));
    }

    /** Returns the rows of the console, with every format that its export offers. */
    public CopyRows rows() throws InterruptedException {
        openDialog("/", "Export");
        List<String> formats = browser.awaitResult(
                        "return [...document.querySelectorAll('dialog option')].map(each => each.value).join('\\n') || null")
                .toString()
                .lines()
                .toList();
        return new CopyRows(
                List.of(new CopyRows.Copier("console copy", this::copy)),
                formats.stream()
                        .map(format -> new CopyRows.Exporter(
                                "console export", format, (from, file) -> export(from, format, file)))
                        .toList(),
                formats.stream()
                        .map(format -> new CopyRows.Importer("console import", format, this::importNew))
                        .toList());
    }

    /** Opens the page of a znode, and returns its text. */
    public String show(String path) throws InterruptedException {
        browser.run("""
                document.querySelectorAll('dialog, #notice').forEach(each => each.remove());
                location.hash = '#/znodes' + arguments[0].split('/').map(encodeURIComponent).join('/')""", path);
        return browser.awaitResult("""
                const isShown = document.querySelector('.znode .path')?.textContent === arguments[0];
                return isShown ? document.querySelector('.znode').textContent : null""", path).toString();
    }

    /** Restores a deleted subtree from the log on its page, which must name the super user. */
    public void restore(String path, String zxid) throws InterruptedException {
        assertThat(show(path)).contains("does not exist");
        press(".past button", "1 hour");
        assertThat(browser.awaitResult("return document.querySelector('.past .plain')?.textContent"))
                .asString()
                .startsWith("Deleted" + path)
                .contains("by super from 127.0.0.1");
        press(".past .plain button", "Restore to before");
        browser.find(".review", "as of");
        assertThat(Long.decode(browser.run("return document.querySelector('dialog [name=at]').value")
                        .toString()))
                .isGreaterThanOrEqualTo(Long.decode(zxid));
        apply(path);
    }

    private void copy(String from, String to) throws InterruptedException {
        openDialog(from, "Copy");
        set("to", to);
        finish("Copy", "Copied");
        show(to);
    }

    private void export(String from, String format, Path file) throws InterruptedException, IOException {
        openDialog(from, "Export");
        set("format", format);
        press("dialog label", "Leave out the path");
        finish("Download", "Exported");
        Files.move(browser.download(from.substring(from.lastIndexOf('/') + 1) + "." + format), file);
    }

    private void importNew(Path file, String to) throws InterruptedException {
        assertThat(plan(file, to, false)).startsWith("+ " + to + " ");
        apply(to);
    }

    /** Returns the steps of the plan with the signs of the shell, or else the message of the dialog. */
    String plan(Path file, String root, boolean prunes) throws InterruptedException {
        openDialog("/", "Import");
        set("root", root);
        ((WebElement) browser.run("return document.querySelector('dialog [type=file]')")).sendKeys(file.toString());
        browser.run("document.querySelector('[name=prunes]').checked = arguments[0]", prunes);
        return shownPlan();
    }

    /** Like {@link #plan}, for the restore of a subtree. */
    String planRestore(String path, String moment) throws InterruptedException {
        show(path);
        press(".past button", "Restore an earlier state");
        set("at", moment);
        return shownPlan();
    }

    private String shownPlan() throws InterruptedException {
        press("dialog button", "Show the plan");
        return browser.awaitResult("""
                const signs = {Create: '+', Change: '~', Delete: '-'};
                const steps = [...document.querySelectorAll('dialog .kind')].map(kind =>
                  [signs[kind.textContent], kind.nextSibling.textContent, kind.parentNode.lastChild.textContent].join(' '));
                return steps.join('\\n') || document.querySelector('dialog p.error').textContent || null""").toString();
    }

    /** Returns the warnings in the open dialog. */
    String warnings() {
        return browser.run(
                        "return [...document.querySelectorAll('dialog .warning p')].map(each => each.textContent).join('\\n')")
                .toString();
    }

    /** Downloads the rollback file of the plan that is shown, whose root has this name. */
    Path rollbackFile(String name) throws InterruptedException {
        press("dialog button", "download the rollback file");
        return browser.download("paddock-backup-" + name + ".json");
    }

    /** Applies the plan that is shown. */
    void apply(String root) throws InterruptedException {
        finish("Apply", "Applied");
        show(root);
    }

    /** Tries to apply the plan that is shown, which must be outdated. */
    void failToApply() throws InterruptedException {
        finish("Apply", "Nothing was changed, because the tree has changed");
    }

    private void openDialog(String path, String button) throws InterruptedException {
        show(path);
        press(".actions button", button);
    }

    private void finish(String button, String notice) throws InterruptedException {
        // The box for consent appears with the button.
        browser.awaitResult("""
                const found = [...document.querySelectorAll('dialog button')]
                  .find(each => each.textContent.startsWith(arguments[0]) && !each.disabled);
                document.querySelectorAll('dialog [name=consent]').forEach(box => { box.checked = true; });
                found?.click();
                return found && true""", button);
        assertThat(browser.awaitResult(
                        "return document.querySelector('#notice, dialog p.error:not(:empty)')?.textContent"))
                .asString()
                .startsWith(notice);
        browser.assertNoErrors();
    }

    private void press(String selector, String text) throws InterruptedException {
        browser.awaitResult("""
                const found = [...document.querySelectorAll(arguments[0])]
                  .find(each => each.textContent.startsWith(arguments[1]) && !each.disabled);
                found?.click();
                return found && true""", selector, text);
    }

    private void set(String name, String value) throws InterruptedException {
        browser.awaitResult("""
                const field = document.querySelector(`dialog [name=${arguments[0]}]`);
                return field && (field.value = arguments[1])""", name, value);
    }

    @Override
    public void close() {
        browser.close();
    }
}
