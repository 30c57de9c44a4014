package io.paddock.cluster.console;

import io.paddock.cluster.client.Clients;
import io.paddock.cluster.time.Deadline;
import io.paddock.cluster.time.DeadlinePassedException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.openqa.selenium.By;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * Chromium without a window, as Debian installs it. Names that end in {@code .example} lead to this machine. An uncaught
 * error or the raw text of one in any page fails the test, at the latest in {@link #close}. Owned by one thread.
 */
final class Browser implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Path CHROMIUM = Path.of("/usr/bin/chromium");
    private static final Path DRIVER = Path.of("/usr/bin/chromedriver");
    private static final Path ERROR_WATCH = Path.of("src/test/resources/browser/error-watch.js");

    private final ChromeDriver driver;
    private final Path downloads;

    /** @param profile an empty folder for its files */
    Browser(Path profile) throws IOException {
        ChromeOptions options = new ChromeOptions()
                .setBinary(CHROMIUM.toFile())
                .addArguments(
                        "--headless=new",
                        "--disable-gpu",
                        "--disable-quic",
                        "--no-first-run",
                        "--disable-background-networking",
                        "--disable-component-update",
                        "--disable-sync",
                        // Otherwise each page that a test loads starts a process.
                        "--process-per-site",
                        "--disable-site-isolation-trials",
                        "--disable-features=SpareRendererForSitePerProcess",
                        "--disable-dev-shm-usage",
                        "--host-resolver-rules=MAP *.example 127.0.0.1",
                        "--user-data-dir=" + profile);
        if (System.getProperty("user.name").equals("root")) {
            options.addArguments("--no-sandbox");
        }
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "SEVERE"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder()
                        .usingDriverExecutable(DRIVER.toFile())
                        .withLogFile(new File(profile.toFile(), "driver.log"))
                        .build(),
                options);
        downloads = profile.resolve("downloads");
        driver.executeCdpCommand(
                "Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", downloads.toString()));
        driver.executeCdpCommand(
                "Page.addScriptToEvaluateOnNewDocument", Map.of("source", Files.readString(ERROR_WATCH)));
        resize(1280, 900);
    }

    /** Skips the test without Chromium, or fails if it is required. */
    static void require() throws InterruptedException {
        Clients.require("chromium with chromium-driver", List.of(DRIVER.toString(), "--version"));
        Clients.require("chromium", List.of(CHROMIUM.toString(), "--version"));
    }

    void resize(int width, int height) {
        // A window cannot be as narrow as a phone.
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    /** Uses the dark or the light colours of pages. */
    void prefer(String scheme) {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Loads a page. */
    void open(String address) {
        driver.get(address);
    }

    /** Goes to another view of the loaded page. */
    void go(String hash) {
        run("location.hash = arguments[0]", hash);
    }

    Object run(String script, Object... arguments) {
        return driver.executeScript(script, arguments);
    }

    /** Waits until an element is visible that matches a CSS selector and contains a text. */
    WebElement find(String selector, String text) throws InterruptedException {
        WebElement[] found = new WebElement[1];
        await(selector + " with \"" + text + "\" is visible", () -> {
            found[0] = driver.findElements(By.cssSelector(selector)).stream()
                    .filter(element ->
                            element.isDisplayed() && element.getText().contains(text))
                    .findFirst()
                    .orElse(null);
            return found[0] != null;
        });
        return found[0];
    }

    /** Like {@link #find}, but also requires that the user can scroll the middle of the element into view. */
    WebElement see(String selector, String text) throws InterruptedException {
        WebElement[] found = new WebElement[1];
        await(selector + " with \"" + text + "\" is neither clipped nor covered", () -> {
            found[0] = find(selector, text);
            return Boolean.TRUE.equals(run("""
                    arguments[0].scrollIntoView({block: 'center', inline: 'center'});
                    const {x, y, width, height} = arguments[0].getClientRects()[0];
                    return height > 8 && arguments[0].contains(document.elementFromPoint(x + width / 2, y + height / 2))""", found[0]));
        });
        return found[0];
    }

    /** Saves a picture of the window in {@code target/screenshots}, for people to look at. */
    void photograph(String name) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(directory.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
    }

    /** Logs in with a name and a password after a colon, and answers all later questions of the page with yes. */
    void logIn(String login) throws InterruptedException {
        String[] parts = login.split(":", 2);
        push("#login", "Log in");
        set("user", parts[0]);
        set("password", parts[1]);
        push("dialog button", "Log in");
        find("#login", "Log out");
        run("window.confirm = () => true");
    }

    /** Fills in a visible field of the dialog with a script. */
    void set(String name, String value) throws InterruptedException {
        awaitResult("""
                const field = document.querySelector(`dialog [name=${arguments[0]}]`);
                if (!field?.checkVisibility()) return null;
                field.value = arguments[1];
                return field.dispatchEvent(new Event('input', {bubbles: true}))""", name, value);
    }

    /** Loads the page again, even if it has a draft. */
    void reload() {
        driver.navigate().refresh();
    }

    /** Presses a visible button with a script, which is faster than the mouse, and also works behind a dialog. */
    void push(String selector, String text) throws InterruptedException {
        awaitResult("""
                const found = [...document.querySelectorAll(arguments[0])]
                    .find(each => each.textContent.startsWith(arguments[1]) && !each.disabled && each.checkVisibility());
                found?.click();
                return found && true""", selector, text);
    }

    /** Waits until no visible element matches. */
    void awaitGone(String selector, String text) throws InterruptedException {
        await(
                selector + " with \"" + text + "\" is gone",
                () -> driver.findElements(By.cssSelector(selector)).stream()
                        .noneMatch(element ->
                                element.isDisplayed() && element.getText().contains(text)));
    }

    /** The page may replace an element while the test looks at it. */
    private void await(String what, Deadline.Condition condition) throws InterruptedException {
        try {
            Deadline.in(TIMEOUT).await(what, () -> {
                try {
                    boolean holds = condition.holds();
                    if (!holds) {
                        assertNoErrors();
                    }
                    return holds;
                } catch (StaleElementReferenceException | NoSuchElementException replaced) {
                    return false;
                }
            });
        } catch (DeadlinePassedException late) {
            throw new AssertionError("the page shows: " + run("return document.body.innerText"), late);
        }
    }

    /** Fails if a page has had an error since the last call. */
    void assertNoErrors() {
        List<String> errors = driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> message.contains("Page error"))
                .toList();
        if (!errors.isEmpty()) {
            throw new AssertionError(String.join("\n", errors));
        }
    }

    /** Waits until a script returns anything but null, and returns that. */
    Object awaitResult(String script, Object... arguments) throws InterruptedException {
        Object[] result = new Object[1];
        await(script + " has a result for " + List.of(arguments), () -> {
            result[0] = run(script, arguments);
            return result[0] != null;
        });
        return result[0];
    }

    /** Clicks an element as soon as it is there and nothing covers it. */
    void click(String selector, String text) throws InterruptedException {
        await(selector + " with \"" + text + "\" can be clicked", () -> {
            try {
                find(selector, text).click();
                return true;
            } catch (StaleElementReferenceException | ElementClickInterceptedException replacedOrCovered) {
                return false;
            }
        });
    }

    /** Replaces the text of a field. */
    void type(String selector, CharSequence text) throws InterruptedException {
        WebElement field = find(selector, "");
        field.clear();
        field.sendKeys(text);
    }

    /** Replaces the text of the editor, as pasting does. */
    void edit(String text) throws InterruptedException {
        click("dialog .CodeMirror", "");
        press(Keys.chord(Keys.CONTROL, "a"));
        driver.executeCdpCommand("Input.insertText", Map.of("text", text));
        await(
                "the editor has the text",
                () -> text.equals(run("return document.querySelector('.CodeMirror').CodeMirror.getValue()")));
    }

    /** Waits until a file is downloaded completely. */
    Path download(String name) throws InterruptedException {
        Path file = downloads.resolve(name);
        await(name + " is downloaded", () -> file.toFile().length() > 0);
        return file;
    }

    /** Presses a key, wherever the focus is. */
    void press(CharSequence key) {
        driver.switchTo().activeElement().sendKeys(key);
    }

    /** Presses Ctrl and Enter. */
    void submit() {
        press(Keys.chord(Keys.CONTROL, Keys.ENTER));
    }

    @Override
    public void close() {
        try {
            assertNoErrors();
        } finally {
            quit();
        }
    }

    private void quit() {
        try {
            driver.quit();
        } catch (WebDriverException gone) {
            System.getLogger(Browser.class.getName()).log(System.Logger.Level.WARNING, "chromium had ended", gone);
        }
    }
}
