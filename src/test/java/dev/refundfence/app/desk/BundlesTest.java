package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.page.Messages.message;
import static org.assertj.core.api.Assertions.assertThat;

import dev.refundfence.app.batch.MappingError;
import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.desk.review.InboxStep;
import dev.refundfence.csv.FileError;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.batch.FoundLine;
import dev.refundfence.engine.batch.LineResult;
import dev.refundfence.engine.batch.LineWarning;
import dev.refundfence.engine.db.OperatorActions;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.review.rules.ResolutionResult;
import dev.refundfence.engine.settlement.DifferenceKind;
import dev.refundfence.engine.situation.rules.InboxCause;
import dev.refundfence.engine.situation.rules.MoneyStatus;
import dev.refundfence.engine.situation.rules.NextStep;
import dev.refundfence.engine.situation.rules.Situation;
import dev.refundfence.engine.types.BatchPauseReason;
import dev.refundfence.engine.types.BatchState;
import dev.refundfence.engine.types.CaseReason;
import dev.refundfence.engine.types.HoldReason;
import dev.refundfence.engine.types.LineVerdict;
import dev.refundfence.engine.types.MoneyEffect;
import dev.refundfence.engine.types.OutflowKind;
import dev.refundfence.engine.types.OutflowState;
import dev.refundfence.engine.types.RecoveryCause;
import dev.refundfence.engine.types.ReportSource;
import dev.refundfence.engine.types.Resolution;
import dev.refundfence.engine.types.WaitsFor;
import dev.refundfence.provider.Dispute;
import dev.refundfence.provider.ProviderOutcome;
import dev.refundfence.provider.ReviewReason;
import dev.refundfence.provider.StopReason;
import dev.refundfence.refund.RefundState;
import dev.refundfence.refund.RejectionCode;
import dev.refundfence.services.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The bundles have the same keys, and exactly those that the code and the templates use. */
class BundlesTest {

    private static final Path HOME = Folders.home();
    private static final Path RESOURCES = HOME.resolve("src/main/resources/desk");
    private static final Map<String, String> ENGLISH = bundle(".properties");
    private static final Map<String, String> CHINESE = bundle("_zh_TW.properties");
    private static final String TEMPLATES = text(RESOURCES.resolve("templates"), ".html");
    private static final String CODE = text(HOME.resolve("src/main/java/dev/refundfence/app/desk"), ".java");

    private static final String KEY = "([a-z_]+\\.[a-z_]+(?:\\.html)?)";
    private static final String TAG = "<(?:[^>\"']|\"[^\"]*\"|'[^']*')*+>";
    private static final String EXPRESSION = "\\$\\{(?:[^{}]|\\{[^{}]*})*+}";

    @Test
    void chinese_messages_have_the_same_structure_as_english_ones() {
        assertThat(CHINESE.keySet()).containsExactlyInAnyOrderElementsOf(ENGLISH.keySet());
        ENGLISH.forEach((key, english) -> {
            String chinese = CHINESE.get(key);
            assertThat(all("\\{(\\d+)", chinese)).as(key).isEqualTo(all("\\{(\\d+)", english));
            assertThat(all("(</?[a-z]+[^<>{]*(?:\\{\\d}[^<>{]*)*>)", chinese))
                    .as(key)
                    .isEqualTo(all("(</?[a-z]+[^<>{]*(?:\\{\\d}[^<>{]*)*>)", english));
            assertThat(english.contains("</")).as("%s has markup", key).isEqualTo(key.endsWith(".html"));
            assertThat(english + chinese)
                    .as("MessageFormat drops a straight apostrophe in %s", key)
                    .doesNotContain("'");
            for (Language language : Language.values()) {
                assertThat(Messages.SOURCE.getMessage(key, new Object[] {1, 2, 3, 4, 5, 6, 7}, language.locale()))
                        .as(key)
                        .doesNotContain("{");
            }
        });
    }

    @Test
    void no_message_key_is_missing() {
        assertThat(namedKeys())
                .hasSizeGreaterThan(400)
                .allSatisfy(key -> assertThat(ENGLISH).containsKey(key));
        assertThat(kindsOfCodes())
                .isSubsetOf(ENGLISH.keySet().stream().map(BundlesTest::kind).toList());
    }

    /** Checking English is enough, because another test checks that both languages have the same keys. */
    @Test
    void every_displayed_enum_value_has_translations() {
        assertHasMessages(MoneyStatus.values(), "status.", "where.", "when.");
        assertHasMessages(
                allBut(NextStep.DECIDE, NextStep.RESOLVE_CASE, NextStep.ADD_FUNDS, NextStep.ASK_SELLER), "next.");
        assertHasMessages(InboxCause.FollowUp.values(), "cause.", "about.", "advice.");
        assertHasMessages(Situation.Warning.values(), "paid_otherwise.");
        assertHasMessages(InboxStep.values(), "step.");
        assertHasMessages(ReviewReason.values(), "cause.", "about.", "advice.");
        assertHasMessages(CaseReason.values(), "cause.", "about.", "advice.");
        assertHasMessages(HoldReason.values(), "cause.held_", "about.held_", "advice.held_");
        assertHasMessages(StopReason.values(), "stop.");
        assertHasMessages(Resolution.values(), "choice.", "money.", "books.");
        assertHasMessages(MoneyEffect.values(), "effect.");
        assertHasMessages(OutflowKind.values(), "kind.");
        assertHasMessages(OutflowState.values(), "state.");
        assertHasMessages(ReportSource.values(), "source.");
        assertHasMessages(Dispute.Status.values(), "dispute.");
        assertHasMessages(DifferenceKind.values(), "difference.", "explanation.");
        assertHasMessages(OperatorActions.Kind.values(), "action.");
        assertHasMessages(StallCause.values(), "stall.", "stall_step.");
        assertHasMessages(RecoveryCause.values(), "recovery_cause.");
        assertHasMessages(BatchPauseReason.values(), "batch_step.");
        assertHasMessages(allBut(Batches.RejectionReason.APPROVAL_REQUIRED), "obstacle.");
        assertHasMessages(
                allBut(
                        RejectionCode.SIGNATURE_MISSING,
                        RejectionCode.SIGNATURE_INVALID,
                        RejectionCode.BALANCE_CHANGED,
                        RejectionCode.EXCEEDS_REFUNDABLE,
                        RejectionCode.OPERATION_KEY_CANCELLED),
                "rejected_because.");
        assertHasMessages(MappingError.values(), "mapping.");
        assertHasMessages(FileError.Kind.values(), "file_error.");
        assertHasMessages(ResolutionResult.Obstacle.values(), "rejection.");
        assertHasMessages(LineVerdict.values(), "verdict.");
        assertHasMessages(LineWarning.values(), "warning.", "warning_advice.");
        assertHasMessages(LineResult.Outcome.values(), "line_outcome.");
        assertHasMessages(
                allBut(FoundLine.Status.REQUESTED), "line_status.", "line_where.", "line_when.", "line_next.");
        assertHasMessages(allBut(BatchState.UPLOADING), "batch_state.");
        assertHasMessages(allBut(BatchPauseReason.LOW_BALANCE), "batch_pause.");
        assertHasMessages(allBut(RefundState.READY, RefundState.RUNNING), "badge.");
        for (Class<?> outcome : ProviderOutcome.class.getPermittedSubclasses()) {
            String word = outcome.getSimpleName().replaceAll("\\B(\\p{Lu})", "_$1");
            assertThat(ENGLISH).containsKey("outcome." + word.toLowerCase(Locale.ROOT));
        }
    }

    @Test
    void every_type_of_event_has_a_message() {
        String store = text(HOME.resolve("engine/src/main/java"), ".java");

        assertThat(all("\"((?:refund|external|batch)\\.[a-z_]+)\"", store))
                .contains("refund.succeeded", "external.recorded", "batch.finished")
                .allSatisfy(type -> assertThat(ENGLISH).containsKey("event." + type));
    }

    private static void assertHasMessages(Enum<?>[] constants, String... prefixes) {
        for (Enum<?> constant : constants) {
            for (String prefix : prefixes) {
                assertThat(prefix + constant.name().toLowerCase(Locale.ROOT))
                        .matches(ENGLISH::containsKey, "has a message");
            }
        }
    }

    private static Enum<?>[] allBut(Enum<?>... others) {
        return Stream.of(others[0].getDeclaringClass().getEnumConstants())
                .filter(constant -> !List.of(others).contains(constant))
                .toArray(Enum<?>[]::new);
    }

    /** A key counts as used if the code contains it in full, or builds it from a prefix and a known code, as in {@code "badge." + state}. */
    @Test
    void no_message_key_is_unused() {
        String sources = Stream.of(
                        ".",
                        "activities",
                        "engine",
                        "libs/core",
                        "libs/http",
                        "providers/api",
                        "providers/built-in",
                        "providers/fakes")
                .map(module -> text(HOME.resolve(module + "/src/main/java"), ".java"))
                .collect(Collectors.joining());
        Set<String> codes = all("\"([a-z_.]+) ?\"", sources);
        all("\\b([A-Z_]{3,})\\b", sources).forEach(constant -> codes.add(constant.toLowerCase(Locale.ROOT)));
        codes.addAll(all("'([a-z_]+)'", TEMPLATES));
        Stream.of(HoldReason.values()).forEach(hold -> codes.add(WaitsFor.Held.PREFIX + hold.word()));
        Set<String> named = namedKeys();
        Set<String> kinds = kindsOfCodes();

        assertThat(ENGLISH.keySet())
                .filteredOn(key -> !named.contains(key))
                .filteredOn(key -> !kinds.contains(kind(key)) || !codes.contains(key.substring(key.indexOf('.') + 1)))
                .isEmpty();
    }

    @Test
    void templates_contain_no_hardcoded_text() {
        String markup = TEMPLATES.replaceAll("(?s)<!--.*?-->|<pre class=\"sample\">.*?</pre>|Refund Fence", "");
        String text = markup.replaceAll("(?s)\\[\\[.*?]]|&nbsp;", " ").replaceAll(TAG, " ");
        String shown = String.join("\n", all("(?s)th:(?:text|title|aria-label|placeholder)=\"([^\"]*)\"", markup))
                + String.join("\n", all("(?s)\\[\\[(.*?)]]", markup));

        assertThat(all("(\\p{L}+)", text)).as("between tags").isEmpty();
        assertThat(all("\\s(?:aria-label|title|placeholder|alt)=\"([^\"]+)", markup))
                .as("in attributes")
                .isEmpty();
        assertThat(all("(\\p{L}+)", shown.replaceAll(EXPRESSION + "|#\\{" + KEY + "|#\\{\\|\\w+\\.", " ")))
                .as("beside expressions")
                .isEmpty();
        assertThat(all("'(\\p{Lu}\\p{Ll}[^']*)'", markup)).as("in expressions").isEmpty();
    }

    @Test
    void templates_escape_html_in_untrusted_text() {
        assertThat(all("th:utext=\"([^\"]*)\"", TEMPLATES))
                .allMatch(value -> value.matches("(?s)#\\{[a-z_.]+\\.html(\\(.*\\))?}"));
        assertThat(TEMPLATES).doesNotContain("[(");
        assertThat(message("refund.of_payment.html", "\"><b>", "<i>"))
                .isEqualTo("Original payment: <a href=\"&quot;&gt;&lt;b&gt;\">&lt;i&gt;</a>");
    }

    @Test
    void every_desk_link_includes_servlet_context_path() {
        assertThat(all("[\\s:](?:href|src|action|formaction|hx-get)=\"([^\"]*)", TEMPLATES))
                .allMatch(link -> link.matches("(.* )?@\\{.*|#[a-z]+|\\$\\{(dashboard|workflow)}"));
        assertThat(ENGLISH.values()).noneMatch(message -> message.contains("href=\"/"));
    }

    private static Set<String> namedKeys() {
        Set<String> keys = all("#\\{" + KEY, TEMPLATES);
        keys.addAll(all("\"" + KEY + "\"", CODE));
        // The name of a webjar.
        keys.remove("htmx.org");
        return keys;
    }

    private static Set<String> kindsOfCodes() {
        Set<String> kinds = all("#\\{\\|(\\w+)\\.", TEMPLATES);
        kinds.addAll(all("\"([a-z_]+)\\.\"\\s*\\+", CODE));
        return kinds;
    }

    private static String kind(String key) {
        return key.substring(0, key.indexOf('.'));
    }

    private static Set<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Map<String, String> bundle(String ending) {
        // A repeated key fails here.
        return Messages.BUNDLES.stream()
                .flatMap(name ->
                        text(RESOURCES.resolve("messages/" + name + ending), "").lines())
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split("=", 2))
                .collect(Collectors.toMap(entry -> entry[0], entry -> entry[1]));
    }

    private static String text(Path place, String ending) {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(place)) {
            for (Path file :
                    files.filter(found -> found.toString().endsWith(ending)).toList()) {
                text.append(Files.readString(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }
}
