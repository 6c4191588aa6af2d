package dev.refundfence.app.desk.refund;

import static dev.refundfence.app.desk.refund.SampleRefund.failed;
import static dev.refundfence.app.desk.refund.SampleRefund.held;
import static dev.refundfence.app.desk.refund.SampleRefund.inReview;
import static dev.refundfence.app.desk.refund.SampleRefund.paidAnotherWay;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.core.Money;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.SituationFacts.Mark;
import dev.refundfence.engine.situation.rules.SituationFacts.Replacement;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.TransitionCause;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.BankDetailsWait;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.TextNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.context.support.StaticApplicationContext;
import org.thymeleaf.context.Context;
import org.thymeleaf.context.IExpressionContext;
import org.thymeleaf.linkbuilder.StandardLinkBuilder;
import org.thymeleaf.spring6.SpringTemplateEngine;
import org.thymeleaf.spring6.expression.ThymeleafEvaluationContext;
import org.thymeleaf.templateresolver.ClassLoaderTemplateResolver;

/**
 * Renders a refund's page for every state, hold, stop reason, review reason and case, in each language. With {@code -Drefunds.page-texts=FOLDER}
 * it also saves the pages' texts there, for proofreading.
 */
@Tag("slow")
class RefundPageTest {

    private static final Map<String, SampleRefund> REFUNDS = refunds();
    private static final SpringTemplateEngine ENGINE = engine();

    @AfterEach
    void forgetLanguage() {
        LocaleContextHolder.resetLocaleContext();
    }

    @Test
    void sample_refunds_cover_every_status() {
        assertThat(REFUNDS.values().stream().map(SampleRefund::status)).contains(MoneyStatus.values());
    }

    @ParameterizedTest
    @EnumSource
    void refund_page_explains_every_status_without_showing_internal_codes(Language language) throws IOException {
        LocaleContextHolder.setLocale(language.locale());
        StringBuilder texts = new StringBuilder();
        REFUNDS.forEach((name, refund) -> {
            RefundSummary summary = refund.summary();
            String text = text(refund, language);
            texts.append("== ").append(name).append('\n').append(text).append("\n\n");

            assertThat(text)
                    .as(name)
                    .contains(summary.where(), summary.when(), summary.nextStep())
                    .doesNotContain("??", "{", "null")
                    .doesNotContainPattern("[a-z]_[a-z]");
            assertThat(summary.where()).as(name).contains("€15.0");
        });
        String folder = System.getProperty("refunds.page-texts");
        if (folder != null) {
            Files.writeString(Path.of(folder, "refund-pages-" + language.tag() + ".txt"), texts);
        }
    }

    @ParameterizedTest
    @EnumSource
    void page_of_refund_in_review_shows_review_details(ReviewReason reason) {
        assertThat(text(typical(reason), Language.ENGLISH)).contains("The details of the review");
    }

    private static Map<String, SampleRefund> refunds() {
        Map<String, SampleRefund> all = new LinkedHashMap<>();
        for (RefundState state : RefundState.values()) {
            if (state != RefundState.MANUAL_REVIEW) {
                all.put(state.word(), new SampleRefund(state));
            }
        }
        for (HoldReason hold : HoldReason.values()) {
            all.put("held " + hold, held(hold));
        }
        for (StopReason reason : StopReason.values()) {
            all.put("stopped " + reason, ready().with(it -> it.waitsFor = new WaitsFor.Stopped(reason)));
        }
        for (ReviewReason reason : ReviewReason.values()) {
            all.put("review " + reason, typical(reason));
        }
        for (CaseReason reason : CaseReason.values()) {
            all.put("case " + reason, typical(reason).withCase(reason));
        }
        all.put("paid", paid());
        all.put("pending", ready().answered("pending", 1500));
        all.put("lost response", ready().sent("unknown"));
        all.put("lost response, then disputed", held(HoldReason.DISPUTED).sent("unknown"));
        all.put(
                "lost response, then stopped for a review",
                inReview(ReviewReason.CHECK_PAYMENT).sent("unknown"));
        all.put("bank details", ready().observed("send", "pending", new BankDetailsWait(null).reason(), 1500));
        all.put("queued for funds", ready().answered("pending", 1500).with(it -> it.waitsFor = WaitsFor.Simple.TOP_UP));
        all.put("provider paused", ready().with(it -> it.marks.add(Mark.SENDS_PAUSED)));
        all.put("batch cancelled", ready().with(it -> it.marks.add(Mark.BATCH_CANCELLED)));
        all.put("declared", new SampleRefund(RefundState.SUCCEEDED).after(TransitionCause.DECLARED, null));
        all.put("transferred", paidAnotherWay(TransitionCause.MANUAL_PAYOUT).withUnconfirmed(OutflowKind.TRANSFER));
        all.put("already paid", paidAnotherWay(TransitionCause.ALREADY_PAID).withOtherMoney(OutflowKind.REFUND, 1500));
        all.put("partly paid", paidAnotherWay(TransitionCause.ALREADY_PAID).withOtherMoney(OutflowKind.REFUND, 1000));
        all.put("unknown failure code", failed("a_raw_code"));
        all.put("charged back", paidAnotherWay(TransitionCause.DISPUTE_LOST).withOtherMoney(OutflowKind.DISPUTE, 1500));
        all.put("returned and disputed", new SampleRefund(RefundState.RETURNED).with(it -> it.isDisputed = true));
        all.put("recovery mode", ready().with(it -> it.marks.add(Mark.RECOVERY_MODE)));
        all.put("handled", failed("a_raw_code").with(it -> it.waitsFor = null));
        all.put("replaced", failed("a_raw_code").replacedBy(new Replacement("new", null, 1500, 1500)));
        all.put(
                "partly replaced",
                failed("a_raw_code")
                        .replacedBy(new Replacement("new", null, 500, 0))
                        .with(it -> it.waitsFor = WaitsFor.Simple.REOPENED));
        all.put(
                "bounced payout",
                paidAnotherWay(TransitionCause.MANUAL_PAYOUT).withCase(CaseReason.NOT_PAID_AFTER_ALL));
        all.put(
                "refunded anew",
                failed("a_raw_code").replacedBy(new Replacement("new", new Money(1500, "EUR"), 1500, 1500)));
        return all;
    }

    private static SampleRefund typical(ReviewReason reason) {
        SampleRefund refund = inReview(reason);
        return switch (reason) {
            case PENDING_TOO_LONG -> refund.answered("pending", 1500);
            case AMOUNT_MISMATCH -> refund.answered("mismatch", 1501);
            case OUTCOME_UNKNOWN -> refund.sent("unknown");
            case INSUFFICIENT_BALANCE, FIX_AND_RESEND, REVERSAL_DECLINED, DECLINE_UNCLEAR ->
                refund.sent("declined").observed("send", "declined", "E42", 1500);
            case POSSIBLE_DUPLICATE, EXCEEDS_REFUNDABLE -> refund.withOtherMoney(OutflowKind.REFUND, 1500);
            case PAYMENT_DISPUTED -> refund.with(it -> it.isDisputed = true);

            default -> refund;
        };
    }

    private static SampleRefund typical(CaseReason reason) {
        return switch (reason) {
            case SUCCEEDED_AFTER_FAILED -> failed("a_raw_code").answered("succeeded", 1500);
            case TRANSFER_UNAPPROVED -> failed("a_raw_code").withUnconfirmed(OutflowKind.TRANSFER);
            case REPORT_UNCONFIRMED -> failed("a_raw_code").withUnconfirmed(OutflowKind.REFUND);
            case NOT_PAID_AFTER_ALL -> new SampleRefund(RefundState.SUCCEEDED);
            case PAID_TWICE, RECORDED_REFUND_MISMATCH, EXCEEDS_CAPTURED, PAYMENT_UNREAD -> paid();
        };
    }

    private static SampleRefund ready() {
        return new SampleRefund(RefundState.READY);
    }

    private static SampleRefund paid() {
        return new SampleRefund(RefundState.SUCCEEDED)
                .answered("succeeded", 1500)
                .after(TransitionCause.COMPLETED, "re1");
    }

    /** The page's visible text, one block on each line. Technical details are folded away. */
    private static String text(SampleRefund refund, Language language) {
        var beans = new StaticApplicationContext();
        beans.getBeanFactory().registerSingleton("labels", new Labels());
        beans.refresh();
        var context = new Context(language.locale());
        context.setVariable(
                ThymeleafEvaluationContext.THYMELEAF_EVALUATION_CONTEXT_CONTEXT_VARIABLE_NAME,
                new ThymeleafEvaluationContext(beans, null));
        context.setVariables(Map.of(
                "view",
                refund.view(),
                "summary",
                refund.summary(),
                "choices",
                RefundChoices.of(refund.view().situation(), SampleRefund.USER),
                "buttons",
                RefundButton.of(refund.view(), SampleRefund.USER),
                "form",
                DecisionForm.prefilledFor(refund.view()),
                "waitingLines",
                List.of(),
                "changes",
                List.of(),
                CurrentUser.ATTRIBUTE,
                SampleRefund.USER));
        Document html =
                Jsoup.parse(ENGINE.process("refund", Set.of("main"), context).replaceAll("\\s+", " "));
        html.select("details").remove();
        html.select("h1, h2, p, dd, tr, li").forEach(line -> line.appendText("\n"));
        return html.nodeStream(TextNode.class)
                .map(TextNode::getWholeText)
                .collect(Collectors.joining(" ", " ", " "))
                .replaceAll(" +", " ")
                .replaceAll(" ?\n[ \n]*", "\n");
    }

    private static SpringTemplateEngine engine() {
        var templates = new ClassLoaderTemplateResolver();
        templates.setPrefix("desk/templates/");
        templates.setSuffix(".html");
        templates.setCharacterEncoding("UTF-8");
        var engine = new SpringTemplateEngine();
        engine.setTemplateResolver(templates);
        engine.setMessageSource(Messages.SOURCE);
        engine.setLinkBuilder(new StandardLinkBuilder() {
            @Override
            protected String computeContextPath(
                    IExpressionContext context, String base, Map<String, Object> parameters) {
                return "";
            }
        });
        return engine;
    }
}
