package dev.refundfence.app.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.BrowserType;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.ColorScheme;
import dev.refundfence.services.Folders;
import dev.refundfence.services.Processes;
import dev.refundfence.services.StackOperators.Operator;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One person at the desk, with their own cookies, in the one Chromium that all tests share. Acts by keyboard only.
 * Closing it fails the test if a page broke the content security policy or a script failed.
 */
public final class DeskBrowser implements AutoCloseable {

    private static final int MOST_TABS = 400;
    private static final int LARGEST_PAGE_BYTES = 150_000;

    /** Notes the wanted elements, moves the focus over what is known to be passable, and tells where it is then. */
    private static final String SET_OUT = """
            (all, [wayIsKnown, navigationIsKnown]) => {
              if (all.length === 0) return 'missing';
              window.wanted = all;
              const from = document.activeElement;
              if (all.includes(from)) return 'arrived';
              if (location.hash) return 'elsewhere';
              const content = document.querySelector('.inside #content');
              if (wayIsKnown) {
                const follows = one => from.compareDocumentPosition(one) & Node.DOCUMENT_POSITION_FOLLOWING;
                (all.find(follows) ?? all[0]).focus();
              } else if (from === document.body && all.every(one => content?.contains(one))) {
                if (!navigationIsKnown) return 'above the navigation';
                content.focus();
              }
              return all.includes(document.activeElement) ? 'arrived' : 'elsewhere';
            }""";

    private static final Set<String> WALKED = ConcurrentHashMap.newKeySet();
    private static final String PICTURES = System.getProperty("desk.pictures");
    private static final AtomicInteger PICTURED = new AtomicInteger();
    private static Browser chromium;

    public final Page page;
    private boolean showsAnswerToForm;
    private final String url;
    private final boolean javaScript;
    private final List<String> scriptErrors = new CopyOnWriteArrayList<>();

    private DeskBrowser(String url, boolean javaScript, String language) {
        this.url = url;
        this.javaScript = javaScript;
        BrowserContext context = chromium()
                .newContext(new Browser.NewContextOptions()
                        .setJavaScriptEnabled(javaScript)
                        .setLocale(language)
                        .setTimezoneId("Asia/Taipei")
                        .setViewportSize(1280, 800));
        context.setDefaultTimeout(60_000);
        context.onWebError(error -> scriptErrors.add(error.error()));
        context.onConsoleMessage(message -> {
            if (message.text().contains("Content Security Policy")) {
                scriptErrors.add(message.text());
            }
        });
        page = context.newPage();
        page.onRequest(request -> {
            if (request.isNavigationRequest()) {
                showsAnswerToForm = request.method().equals("POST");
            }
        });
    }

    /** Not logged in. {@code url}: the application's. */
    public static DeskBrowser at(String url) {
        return inLanguage(url, "en-US");
    }

    private static DeskBrowser inLanguage(String url, String language) {
        return new DeskBrowser(url, true, language);
    }

    public static DeskBrowser withoutJavaScript(String url) {
        return new DeskBrowser(url, false, "en-US");
    }

    /** Skips the test if there is no browser, unless {@code BROWSER_REQUIRED} is set. */
    public static Path assumeInstalled() {
        Optional<Path> found = Optional.ofNullable(System.getenv("CHROMIUM"))
                .filter(program -> !program.isEmpty())
                .map(Path::of)
                // The headless shell has no windows of its own to draw, and needs half the processor time.
                .or(() -> Stream.of("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
                        .flatMap(name -> Processes.findOnPath(name).stream())
                        .findFirst());
        String missing = "no chromium on the PATH, and CHROMIUM names none";
        assertThat(found.isPresent() || System.getenv("BROWSER_REQUIRED") == null)
                .as(missing)
                .isTrue();
        assumeTrue(found.isPresent(), missing);
        assumeTrue(
                DeskBrowser.class.getResource("/driver/linux") != null,
                "needs Playwright's driver, which the Maven profiles slow and long bring");
        return found.orElseThrow();
    }

    private static synchronized Browser chromium() {
        if (chromium == null) {
            Path program = assumeInstalled();
            // The driver ends with this JVM, and the browser with the driver.
            chromium = Playwright.create(
                            new Playwright.CreateOptions().setEnv(Map.of("PLAYWRIGHT_SKIP_BROWSER_DOWNLOAD", "1")))
                    .chromium()
                    .launch(new BrowserType.LaunchOptions().setExecutablePath(program));
            PlaywrightAssertions.setDefaultAssertionTimeout(60_000);
        }
        return chromium;
    }

    public DeskBrowser logIn(Operator operator) {
        return open("/desk/login").enter(operator);
    }

    /** Fills in and sends the login form that is shown. */
    public DeskBrowser enter(Operator operator) {
        return type("Username", operator.name())
                .type("Password", operator.secret())
                .press("Log in");
    }

    /** {@code path} begins with {@code /desk}. */
    public DeskBrowser open(String path) {
        page.navigate(url + path);
        return this;
    }

    /** Replaces the text of the field with this label. */
    public DeskBrowser type(String label, String text) {
        tabTo(page.getByLabel(label, new Page.GetByLabelOptions().setExact(true)));
        page.keyboard().press("ControlOrMeta+a");
        page.keyboard().insertText(text);
        return this;
    }

    /** Toggles the checkbox whose label contains this text. */
    public DeskBrowser toggle(String label) {
        tabTo(page.getByRole(AriaRole.CHECKBOX, new Page.GetByRoleOptions().setName(label)));
        page.keyboard().press("Space");
        return this;
    }

    /** Chooses the radio button whose label contains this text. */
    public DeskBrowser choose(String label) {
        Locator radio = page.getByRole(AriaRole.RADIO, new Page.GetByRoleOptions().setName(label));
        tabTo(page.locator("input[type=radio][name='" + radio.getAttribute("name") + "']"));
        page.keyboard().press("Space");
        for (int i = 0; i < 10 && !radio.isChecked(); i++) {
            page.keyboard().press("ArrowDown");
        }
        assertThat(radio.isChecked()).as(label).isTrue();
        return this;
    }

    /** Chooses the option with this text in the list with this label, by typing it. */
    public DeskBrowser select(String label, String option) {
        Locator list = page.getByRole(
                AriaRole.COMBOBOX, new Page.GetByRoleOptions().setName(label).setExact(true));
        tabTo(list);
        page.keyboard().type(option);
        assertThat(list.locator("option:checked").textContent()).isEqualTo(option);
        return this;
    }

    /** Follows the link whose name contains this text, and returns the lines of the file that it downloads. */
    public List<String> download(String link) throws IOException {
        tabTo(page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link)));
        return Files.readAllLines(
                page.waitForDownload(() -> page.keyboard().press("Enter")).path());
    }

    /** Presses the button whose name contains this text, and waits for the next page. */
    public DeskBrowser press(String button) {
        return activate(page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button)));
    }

    /** Opens the folded part whose summary contains this text. */
    public DeskBrowser unfold(String summary) {
        tabTo(page.locator("summary", new Page.LocatorOptions().setHasText(summary)));
        page.keyboard().press("Enter");
        return this;
    }

    /** Follows a link whose name contains this text. */
    public DeskBrowser follow(String link) {
        return activate(page.getByRole(AriaRole.LINK, new Page.GetByRoleOptions().setName(link)));
    }

    /** Searches with the field beside the menu. */
    public DeskBrowser search(String text) {
        Locator field = page.locator(".search input");
        tabTo(field);
        page.keyboard().insertText(text);
        return activate(field);
    }

    /** Chooses a file for the field with this label. */
    public DeskBrowser attach(String label, Path file) {
        page.getByLabel(label).setInputFiles(file);
        return this;
    }

    /**
     * Double-clicks the button, and waits for the next page. As on a slow network, the server gets both submissions, and the browser abandons
     * the first before its answer arrives.
     */
    public DeskBrowser doubleClick(String button) {
        AtomicInteger submissions = new AtomicInteger();
        AtomicBoolean loaded = new AtomicBoolean();
        page.route("**/desk/**", route -> {
            if (route.request().method().equals("POST") && submissions.incrementAndGet() == 1) {
                route.fetch(new Route.FetchOptions().setMaxRedirects(0));
            } else {
                route.resume();
            }
        });
        page.onLoad(any -> loaded.set(true));
        page.getByRole(AriaRole.BUTTON, new Page.GetByRoleOptions().setName(button))
                .dblclick(new Locator.DblclickOptions().setDelay(80));
        page.waitForCondition(loaded::get);
        page.unrouteAll();
        assertThat(submissions).hasValue(2);
        return this;
    }

    public DeskBrowser activate(Locator target) {
        tabTo(target);
        AtomicBoolean loaded = new AtomicBoolean();
        Consumer<Page> listener = any -> loaded.set(true);
        page.onLoad(listener);
        page.keyboard().press("Enter");
        page.waitForCondition(loaded::get);
        page.offLoad(listener);
        return this;
    }

    /** Presses Tab until one of the elements has the focus. A way that an earlier call has gone is skipped. */
    public void tabTo(Locator target) {
        String way = javaScript + " " + page.url().replaceFirst("[?#].*", "") + " " + target;
        String navigation = javaScript + " navigation";
        Object start = target.evaluateAll(SET_OUT, List.of(WALKED.contains(way), WALKED.contains(navigation)));
        assertThat(start)
                .withFailMessage(() -> "no " + target + " on this page: " + text())
                .isNotEqualTo("missing");
        boolean arrived = start.equals("arrived");
        for (int tabs = 0; !arrived; tabs++) {
            assertThat(tabs).as("%s cannot be reached by keyboard", target).isLessThan(MOST_TABS);
            page.keyboard().press("Tab");
            arrived = (Boolean) page.evaluate("() => window.wanted.includes(document.activeElement)");
        }
        WALKED.add(way);
        if (start.equals("above the navigation")) {
            WALKED.add(navigation);
        }
    }

    /** The visible text beside the navigation, with single spaces. */
    public String text() {
        return page.locator("body")
                .locator("#content")
                .or(page.locator("body > pre"))
                .innerText()
                .replaceAll("[\\s\\u00a0]+", " ");
    }

    /** Asserts that axe finds nothing in the light scheme at this width and in the dark one at 360 pixels. Needs JavaScript. */
    public DeskBrowser assertAccessible() {
        assertThat(page.content().length()).isLessThan(LARGEST_PAGE_BYTES);
        page.evaluate(axe());
        assertFits(1280, ColorScheme.LIGHT);
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            assertFits(2560, ColorScheme.DARK);
        }
        assertFits(360, ColorScheme.DARK);
        if (PICTURES != null) {
            savePicturesInBothLanguages();
        }
        show(1280, ColorScheme.LIGHT);
        return this;
    }

    /** The other language needs the page to be opened again, which the answer to a form cannot be. */
    private void savePicturesInBothLanguages() {
        String name =
                PICTURED.incrementAndGet() + URI.create(page.url()).getPath().replace('/', '-');
        savePictures(name);
        if (!showsAnswerToForm) {
            try (DeskBrowser other = inLanguage(url, language().equals("en") ? "zh-TW" : "en-US")) {
                other.page.context().addCookies(page.context().cookies());
                other.page.navigate(page.url());
                other.page.evaluate(axe());
                other.assertFits(1280, ColorScheme.LIGHT);
                other.assertFits(360, ColorScheme.DARK);
                other.savePictures(name);
            }
        }
    }

    private void savePictures(String name) {
        for (int width : List.of(1280, 360)) {
            show(width, ColorScheme.LIGHT);
            page.screenshot(new Page.ScreenshotOptions()
                    .setFullPage(true)
                    .setPath(Folders.home().resolve(PICTURES).resolve(name + "-" + language() + "-" + width + ".png")));
        }
    }

    private String language() {
        return page.locator("html").getAttribute("lang");
    }

    private void assertFits(int width, ColorScheme scheme) {
        show(width, scheme);
        Object violations =
                page.evaluate("async () => (await axe.run({preload: false, resultTypes: ['violations']})).violations"
                        + ".map(found => found.id + ': ' + found.nodes.map(node => node.html).slice(0, 3))");
        assertThat((List<?>) violations)
                .as("%s at %d pixels", page.url(), width)
                .isEmpty();
        assertThat((Integer) page.evaluate("document.documentElement.scrollWidth"))
                .as("the width of %s", page.url())
                .isLessThanOrEqualTo(width);
        assertThat((List<?>) page.locator(".side a, td.num, .held .num strong, .today dd")
                        .evaluateAll("all => all.filter(one => one.getBoundingClientRect().right > innerWidth)"
                                + ".map(one => one.textContent)"))
                .as("the menu's entries and the amounts that are off a screen of %d pixels", width)
                .isEmpty();
    }

    public void show(int width, ColorScheme scheme) {
        page.setViewportSize(width, 800);
        page.emulateMedia(new Page.EmulateMediaOptions().setColorScheme(scheme));
    }

    /** With {@code -Drefunds.rewrite-docs=true}, saves the page as {@code docs/images/desk-NAME.png}. */
    public DeskBrowser picture(String name) {
        return pictureAs("desk-" + name);
    }

    /** The same, as {@code docs/images/NAME.png}. */
    public DeskBrowser pictureAs(String name) {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            page.evaluate("document.activeElement.blur()");
            page.screenshot(new Page.ScreenshotOptions()
                    .setFullPage(true)
                    .setPath(Folders.home().resolve("docs/images/" + name + ".png")));
        }
        return this;
    }

    private static String axe() {
        try (InputStream script = DeskBrowser.class.getResourceAsStream("/axe.min.js")) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8) + ";0";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        page.context().close();
        assertThat(scriptErrors).isEmpty();
    }
}
