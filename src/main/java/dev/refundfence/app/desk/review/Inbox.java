package dev.refundfence.app.desk.review;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.Labels;
import dev.refundfence.app.metrics.InboxGauge;
import dev.refundfence.app.metrics.StallMonitor;
import dev.refundfence.app.recovery.RecoveryMonitor;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Sha256;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.dispatch.LowBalances.LowBalance;
import dev.refundfence.engine.dispatch.StallCause;
import dev.refundfence.engine.intake.RejectedRequests;
import dev.refundfence.engine.recovery.Recovery;
import dev.refundfence.engine.refund.WaitingRefunds;
import dev.refundfence.engine.report.BacklogCounts;
import dev.refundfence.engine.report.WorkList;
import dev.refundfence.engine.report.WorkList.Total;
import dev.refundfence.engine.review.Reviews.OpenReview;
import dev.refundfence.engine.settlement.OpenDifferences;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads everything that waits for a person, for the inbox's page, the count in the menu, the chat and the alert. Thread-safe. */
@Component
class Inbox implements InboxGauge.Source {

    private static final int MAX_BATCHES = 100;
    private static final int MAX_FILES = 50;
    private static final String PROVIDERS_PATH = "/desk/providers";

    private final WorkList workList;
    private final Batches batches;
    private final RejectedRequests rejected;
    private final BacklogCounts backlog;
    private final RecoveryMonitor recovery;
    private final OpenDifferences differences;
    private final StallMonitor stalls;
    private final Set<String> providers;

    Inbox(
            WorkList workList,
            Batches batches,
            RejectedRequests rejected,
            BacklogCounts backlog,
            OpenDifferences differences,
            RecoveryMonitor recovery,
            StallMonitor stalls,
            RefundsProperties properties) {
        this.stalls = stalls;
        this.providers = properties.enabledProviders().keySet();
        this.workList = workList;
        this.batches = batches;
        this.rejected = rejected;
        this.backlog = backlog;
        this.recovery = recovery;
        this.differences = differences;
    }

    /**
     * An entry that is not about one refund or payment, such as a paused batch.
     *
     * @param kind the label of the gauge {@code refund.inbox.items}
     * @param id the same for as long as the entry waits for the same thing
     * @param size how many things it stands for, such as a file's open differences
     * @param author the operator who may not approve it; null if there is none
     * @param since null if unknown
     */
    record Task(
            String kind,
            String id,
            long size,
            InboxStep step,
            String title,
            String detail,
            String link,
            @Nullable String author,
            @Nullable Instant since) {}

    /** {@code totals} count the entries about refunds and payments, which include those that wait for {@code lowBalances}. */
    record Summary(List<Total> totals, List<Task> tasks, List<LowBalance> lowBalances) {

        int count() {
            return tasks.size() + totals.stream().mapToInt(Total::count).sum();
        }

        /** Changes with the entries, and is the same on all instances and in all languages. */
        int version() {
            return Objects.hash(
                    totals,
                    tasks.stream().map(task -> task.id() + " " + task.size()).toList());
        }
    }

    /** What an operator with this scope may see, in the language of the current request. */
    Summary read(Scope scope) {
        List<Task> tasks = new ArrayList<>();
        batches.listPausedOrAwaitingApproval(scope, MAX_BATCHES)
                .forEach(batch -> tasks.add(batch.pause() == null ? awaitingApproval(batch) : paused(batch)));
        batches.listWithUnhandledLines(scope, MAX_BATCHES).forEach(batch -> tasks.add(unpaid(batch)));
        rejected.groups(scope).forEach(group -> tasks.add(rejectedRequests(group)));
        // The rest concerns all callers, so an operator who is limited to some gets none of it.
        if (scope.isLimited()) {
            return new Summary(workList.totals(scope), tasks, List.of());
        }
        Recovery.Status recoveryStatus = recovery.lastStatus();
        if (recoveryStatus.isOn()) {
            tasks.add(recoveryMode(recoveryStatus.changedAt()));
        }
        BacklogCounts.Alerts alerts = backlog.alerts();
        new TreeMap<>(alerts.paused()).forEach((provider, isPaused) -> {
            if (isPaused) {
                tasks.add(paused(provider));
            }
        });
        // Only a person can end this stall. Pauses and recovery mode are entries even while no refund is due.
        if (stalls.byCause().containsKey(StallCause.NOT_CONFIGURED)) {
            tasks.add(stall(StallCause.NOT_CONFIGURED));
        }
        stalls.stuckBatches().forEach(batch -> tasks.add(stuckBatch(batch)));
        newestFilesWithDifferences().forEach(file -> tasks.add(openDifferences(file)));
        if (alerts.orphans() > 0) {
            tasks.add(several(
                    BulkForms.UNMATCHED_REPORTS, alerts.orphans(), message("inbox.to_explain", alerts.orphans())));
        }
        if (alerts.deadEvents() > 0) {
            String count = alerts.deadEvents() + (alerts.deadEvents() < WaitingRefunds.MAX_PER_GROUP ? "" : "+");
            tasks.add(several(BulkForms.UNDELIVERED_EVENTS, alerts.deadEvents(), message("inbox.to_deliver", count)));
        }
        return new Summary(workList.totals(scope), tasks, alerts.lowBalances());
    }

    @Override
    public Map<String, Long> sizesByKind() {
        Summary summary = read(Scope.ALL);
        Map<String, Long> sizes = new HashMap<>();
        summary.totals().forEach(total -> sizes.merge(total.cause(), (long) total.count(), Long::sum));
        summary.tasks().forEach(task -> sizes.merge(task.kind(), task.size(), Long::sum));
        return sizes;
    }

    /** One file for each provider, because a refund that Monday's file lacks is a difference of the following days' files too. */
    private Collection<OpenDifferences.FileWithDifferences> newestFilesWithDifferences() {
        Map<String, OpenDifferences.FileWithDifferences> byProvider = new TreeMap<>();
        differences.list(MAX_FILES).stream()
                .filter(file -> providers.contains(file.provider()))
                .forEach(file -> byProvider.putIfAbsent(file.provider(), file));
        return byProvider.values();
    }

    /**
     * The size of every entry, by a hash of its identity. A review whose decision begins to wait for approval is a new entry, because it
     * waits for another person.
     */
    Map<String, Long> sizesByIdentity() {
        Map<String, Long> sizes = new HashMap<>();
        read(Scope.ALL).tasks().forEach(task -> sizes.put(hash(task.id()), task.size()));
        for (OpenReview entry : workList.page(Scope.ALL, null, WorkList.SortOrder.AGE, 0, Integer.MAX_VALUE)) {
            String id = "%s %s %s %s %s %s"
                    .formatted(
                            entry.caller(),
                            entry.paymentId(),
                            entry.id(),
                            entry.reason(),
                            entry.since(),
                            entry.awaitingApproval());
            sizes.merge(hash(id), 1L, Long::sum);
        }
        return sizes;
    }

    private static String hash(String id) {
        return Sha256.hex(id).substring(0, 16);
    }

    private static Task awaitingApproval(Batch batch) {
        String uploader =
                Objects.requireNonNullElse(batch.uploadedBy(), batch.caller().value());
        boolean canBeApproved = batch.outdatedBy() == null && !batch.hasNothingToApprove();
        return new Task(
                "batch_approval",
                "approve batch " + batch.id(),
                1,
                canBeApproved ? InboxStep.APPROVE : InboxStep.CHECK,
                message(previewTitleKey(batch), title(batch)),
                message("inbox.batch_lines", batch.lines(), uploader),
                link(batch),
                canBeApproved ? batch.uploadedBy() : null,
                batch.createdAt());
    }

    private static String previewTitleKey(Batch batch) {
        if (batch.outdatedBy() != null) {
            return "batch.inbox_outdated";
        }
        return batch.hasNothingToApprove() ? "batch.inbox_only_rejected" : "inbox.batch_waits";
    }

    private static String title(Batch batch) {
        String occasion = batch.occasion();
        return occasion == null ? batch.name() : message("batch.with_occasion", batch.name(), occasion);
    }

    private static Task paused(Batch batch) {
        return new Task(
                "batch_paused",
                "paused batch " + batch.id() + " " + batch.changedAt(),
                1,
                InboxStep.CHECK,
                message("inbox.batch_paused", title(batch)),
                Labels.pauseTitle(batch),
                link(batch),
                null,
                batch.changedAt());
    }

    private static Task unpaid(Batch batch) {
        return new Task(
                "batch_lines_unpaid",
                "unpaid batch " + batch.id(),
                batch.unhandledLines(),
                InboxStep.CHECK,
                message("inbox.batch_unpaid", title(batch)),
                message("batch.unhandled", batch.unhandledLines()),
                link(batch),
                null,
                batch.changedAt());
    }

    private static Task rejectedRequests(RejectedRequests.Group group) {
        String detail = group.count() == 1 ? group.anyKey() + " · " + group.caller() : group.caller();
        String title = switch (group.kind()) {
            case REJECTED -> message("inbox.rejected", group.count(), message("rejected_because." + group.code()));
            case WAITING -> message("inbox.request_waits", group.count());
            case CONFLICT -> message("inbox.conflict", group.count());
        };
        return new Task(
                "request_" + group.kind().word(),
                "rejected " + group.caller() + " " + group.code(),
                group.count(),
                group.kind() == RejectedRequests.Kind.CONFLICT ? InboxStep.CHECK_FIRST : InboxStep.CHECK,
                title,
                group.isFull() ? detail + " · " + message("inbox.rejected_more") : detail,
                RejectedRequestsController.link(group.caller(), group.code()),
                null,
                group.since());
    }

    private static String link(Batch batch) {
        return "/desk/batch?id=" + batch.id();
    }

    private static Task paused(String provider) {
        return new Task(
                "provider_paused",
                "paused provider " + provider,
                1,
                InboxStep.CHECK,
                message("inbox.paused", Labels.provider(provider)),
                message("inbox.paused_hint"),
                PROVIDERS_PATH,
                null,
                null);
    }

    private static Task recoveryMode(@Nullable Instant since) {
        return new Task(
                "recovery_mode",
                "recovery mode " + since,
                1,
                InboxStep.DECIDE,
                message("recovery.on"),
                message("stall_step.recovery_mode"),
                "/desk/recovery",
                null,
                since);
    }

    private static Task stall(StallCause cause) {
        return new Task(
                "stalled",
                "stall " + cause.word(),
                1,
                InboxStep.CHECK,
                message("stall." + cause.word()),
                message("inbox.stall_hint"),
                PROVIDERS_PATH,
                null,
                null);
    }

    private static Task stuckBatch(long id) {
        return new Task(
                "batch_stuck",
                "stuck batch " + id,
                1,
                InboxStep.CHECK,
                message("stall.batch_stuck", Long.toString(id)),
                message("inbox.stall_hint"),
                "/desk/batch?id=" + id,
                null,
                null);
    }

    private static Task openDifferences(OpenDifferences.FileWithDifferences file) {
        String name = file.name().isBlank() ? message("reconciliation.file_number", file.id()) : file.name();
        return new Task(
                "settlement_differences",
                "differences " + file.provider(),
                file.open(),
                InboxStep.CHECK,
                message("inbox.differences", name, file.open()),
                Labels.provider(file.provider()),
                "/desk/reconciliation/statement?id=" + file.id(),
                null,
                file.uploadedAt());
    }

    private static Task several(String cause, long count, String detail) {
        return new Task(
                cause,
                cause,
                count,
                InboxStep.CHECK,
                message("cause." + cause),
                detail,
                "/desk/many?cause=" + cause,
                null,
                null);
    }
}
