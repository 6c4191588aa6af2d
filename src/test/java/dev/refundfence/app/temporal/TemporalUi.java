package dev.refundfence.app.temporal;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.AriaRole;
import dev.refundfence.app.support.DeskBrowser;
import dev.refundfence.services.Folders;
import dev.refundfence.workflow.contract.TaskQueues;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Temporal's UI in a real browser, on a small laptop's screen. */
final class TemporalUi implements AutoCloseable {

    private static final String WORKFLOWS = "/namespaces/default/workflows";

    private final DeskBrowser browser;
    private final Page page;

    TemporalUi(String url) {
        browser = DeskBrowser.at(url);
        page = browser.page;
        page.setViewportSize(1366, 800);
    }

    /** Opens the workflow's newest run. */
    TemporalUi open(String workflowId) {
        browser.open(WORKFLOWS + "/" + URLEncoder.encode(workflowId, StandardCharsets.UTF_8));
        return this;
    }

    /** Asserts that each text is visible without scrolling. */
    TemporalUi assertShows(String... texts) {
        for (String text : texts) {
            PlaywrightAssertions.assertThat(page.getByText(text)
                            .filter(new Locator.FilterOptions().setVisible(true))
                            .first())
                    .isInViewport();
        }
        return this;
    }

    /** With {@code -Drefunds.rewrite-docs=true}, saves the screen as {@code docs/images/temporal-NAME.png}. */
    void saveScreenshot(String name) {
        if (Boolean.getBoolean("refunds.rewrite-docs")) {
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(Folders.home().resolve("docs/images/temporal-" + name + ".png")));
        }
    }

    void startWorkflow(String workflowId, String json) {
        browser.open(WORKFLOWS);
        button("Start Workflow").click();
        page.locator("#workflowId").fill(workflowId);
        page.locator("#taskQueue").fill(TaskQueues.REFUNDS);
        page.locator("#workflowType").fill("RefundWorkflow");
        Locator input = page.locator(".cm-content").first();
        input.fill(json);
        // The editor formats the JSON when it loses the focus, which would move the button away during the click.
        input.blur();
        PlaywrightAssertions.assertThat(input.locator(".cm-line").first()).hasText("{");
        page.waitForResponse(
                response -> response.request().method().equals("POST"),
                () -> button("Start Workflow").click());
    }

    void requestCancellation() {
        button("Request Cancellation").click();
        confirm();
    }

    void terminate() {
        button("More Actions").click();
        page.getByRole(AriaRole.MENUITEM, new Page.GetByRoleOptions().setName("Terminate"))
                .click();
        confirm();
    }

    void resetToFirstWorkflowTask() {
        button("Reset").click();
        dialog().locator("[aria-haspopup]").first().click();
        dialog().getByText("- WorkflowTask").first().click();
        confirm();
    }

    private Locator button(String name) {
        return page.getByRole(
                AriaRole.BUTTON, new Page.GetByRoleOptions().setName(name).setExact(true));
    }

    private Locator dialog() {
        return page.locator("dialog[open]");
    }

    private void confirm() {
        dialog().getByTestId("confirm-modal-button").click();
    }

    @Override
    public void close() {
        // Not browser.close(), which fails on script errors. The UI has those when we leave a page that is loading.
        page.context().close();
    }
}
