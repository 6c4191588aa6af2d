package dev.refundfence.app.desk.batch;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.batch.BatchFileService;
import dev.refundfence.app.batch.BatchFileService.Received;
import dev.refundfence.app.batch.ExportMapping;
import dev.refundfence.app.batch.ExportSummary;
import dev.refundfence.app.batch.InvalidFileException;
import dev.refundfence.app.batch.MappingError;
import dev.refundfence.app.desk.page.CsvExports;
import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskProblem;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.FileMessages;
import dev.refundfence.app.desk.page.ListFilters;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.operator.CallerScoped;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.core.Caller;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchUploads.Uploaded;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.engine.worker.Providers;
import dev.refundfence.http.ProblemException;
import dev.refundfence.provider.ProviderGateway;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * Uploads a file of refunds as a batch, and downloads the batch's results as CSV. An export waits in between, while its uploader says which
 * column is which. No file is held in memory.
 */
@Controller
public class BatchFileController {

    public static final String UPLOAD_PATH = "/desk/batches/upload";
    public static final String COLUMNS_PATH = "/desk/batches/columns";

    private static final int SUGGESTED_OCCASIONS = 20;

    private final BatchFileService files;
    private final Batches batches;
    private final CsvExports exports;
    private final Providers providers;
    private final Set<String> callers;

    BatchFileController(
            BatchFileService files,
            Batches batches,
            CsvExports exports,
            Providers providers,
            RefundsProperties properties) {
        this.files = files;
        this.batches = batches;
        this.exports = exports;
        this.providers = providers;
        this.callers = new TreeSet<>(properties.callers().keySet());
    }

    @GetMapping("/desk/batches/new")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String form(Scope scope, @RequestParam @Nullable Long corrects, Model model) {
        model.addAttribute("callers", callers.stream().filter(scope::includes).toList())
                .addAttribute("corrected", findCorrected(scope, corrects, null));
        return "batch-upload";
    }

    @PostMapping(UPLOAD_PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String upload(
            @RequestParam String caller,
            @RequestParam @Nullable Long corrects,
            HttpServletRequest request,
            CurrentUser user,
            Model model,
            RedirectAttributes redirect)
            throws IOException, ServletException {
        findCorrected(user.scope(), corrects, caller);
        Part file = DeskRequests.uploadedFile(request);
        if (file == null || file.getSubmittedFileName() == null) {
            throw DeskProblem.DESK_FORM.exception("batch_upload.no_file");
        }
        try (InputStream bytes = file.getInputStream()) {
            return switch (files.uploadOrKeep(caller, user.name(), file.getSubmittedFileName(), bytes, corrects)) {
                case Received.Stored(Uploaded uploaded) -> redirectToBatch(uploaded, redirect);
                case Received.Waiting(String fileId) ->
                    "redirect:" + COLUMNS_PATH + "?file=" + fileId + "&caller=" + CurrentUser.encode(caller)
                            + (corrects == null ? "" : "&corrects=" + corrects);
            };
        } catch (InvalidFileException rejected) {
            model.addAttribute("caller", caller).addAttribute(Notice.ATTRIBUTE, notice(rejected));
            return form(user.scope(), corrects, model);
        }
    }

    /** Preselects what was chosen for this file before, or else for the batch that it corrects. */
    @GetMapping(COLUMNS_PATH)
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    String askForColumns(
            @RequestParam String file,
            @RequestParam String caller,
            @RequestParam @Nullable Long corrects,
            CurrentUser user,
            Model model)
            throws IOException {
        Batch corrected = findCorrected(user.scope(), corrects, caller);
        ExportMapping earlier = findPreview(user, file)
                .or(() -> Optional.ofNullable(corrected))
                .flatMap(files::findMapping)
                .orElse(null);
        ExportSummary export = files.summarizeWaitingFile(
                        caller, user.name(), file, earlier == null ? null : earlier.statusColumn())
                .orElseThrow(BatchFileController::fileIsGone);
        ProviderGateway guessed = providers.find(export.guess().provider());
        boolean needsCaptured =
                guessed != null && !guessed.contract().capabilities().readsPayment();
        ColumnsForm form =
                earlier == null ? ColumnsForm.preselect(export, needsCaptured) : ColumnsForm.of(earlier, export);
        return columnsPage(user.scope(), file, caller, export, form, model.addAttribute("corrected", corrected));
    }

    /** Makes the waiting file a batch, or deletes it if {@code discard} is set. Otherwise the form is shown again, with what was entered. */
    @PostMapping(COLUMNS_PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    @CallerScoped
    String takeColumns(
            @RequestParam String file,
            @RequestParam String caller,
            @RequestParam @Nullable Long corrects,
            @RequestParam(defaultValue = "false") boolean discard,
            ColumnsForm form,
            CurrentUser user,
            Model model,
            RedirectAttributes redirect)
            throws IOException {
        if (discard) {
            if (!files.deleteWaitingFile(user.name(), file)) {
                throw fileIsGone();
            }
            Notice.flashSuccess(redirect, message("export.discarded"));
            return "redirect:/desk/batches/new";
        }
        Batch corrected = findCorrected(user.scope(), corrects, caller);
        findPreview(user, file);
        // Another occasion would give every line a new key.
        ExportMapping mapping = form.toMapping(corrected == null ? null : corrected.occasion());
        Notice notice;
        if (!form.hasSeenStatuses() || form.lacksStatuses()) {
            notice = Notice.rejection(message("export.tick_statuses"));
        } else {
            try {
                return redirectToBatch(
                        files.uploadWaitingFile(caller, user.name(), file, mapping, corrects)
                                .orElseThrow(BatchFileController::fileIsGone),
                        redirect);
            } catch (InvalidFileException rejected) {
                notice = notice(rejected);
            }
        }
        ExportSummary export = files.summarizeWaitingFile(caller, user.name(), file, mapping.statusColumn())
                .orElseThrow(BatchFileController::fileIsGone);
        return columnsPage(
                user.scope(),
                file,
                caller,
                export,
                form,
                model.addAttribute(Notice.ATTRIBUTE, notice).addAttribute("corrected", corrected));
    }

    /** The batch that was already made of this file. Throws if it is too late to change that batch's columns. */
    private Optional<Batch> findPreview(CurrentUser user, String file) {
        Optional<Batch> preview = batches.findByWaitingFile(user.scope(), file);
        if (preview.isPresent() && !files.canChangeColumns(user.name(), preview.get())) {
            throw fileIsGone();
        }
        return preview;
    }

    /** Null if {@code id} is null. Throws if the user has no such batch, or if it does not belong to a given {@code caller}. */
    private @Nullable Batch findCorrected(Scope scope, @Nullable Long id, @Nullable String caller) {
        return id == null
                ? null
                : batches.find(scope, id)
                        .filter(batch ->
                                caller == null || batch.caller().value().equals(caller))
                        .orElseThrow(() -> DeskProblem.DESK_NOT_FOUND.exception("obstacle.not_found"));
    }

    private String columnsPage(
            Scope scope, String file, String caller, ExportSummary export, ColumnsForm form, Model model) {
        model.addAttribute("file", file)
                .addAttribute("caller", caller)
                .addAttribute("export", export)
                .addAttribute("form", form)
                .addAttribute("occasions", batches.listOccasions(scope, new Caller(caller), SUGGESTED_OCCASIONS))
                .addAttribute("providers", new TreeSet<>(providers.names()))
                .addAttribute("hasSellers", providers.anySupportsSellers())
                .addAttribute("registered", ColumnsForm.REGISTERED);
        return "batch-columns";
    }

    private static String redirectToBatch(Uploaded uploaded, RedirectAttributes redirect) {
        if (!uploaded.isNew()) {
            Notice.flashSuccess(redirect, message("batch_upload.same_file"));
        }
        return BatchPagesController.redirectToBatch(uploaded.batch().id());
    }

    private static Notice notice(InvalidFileException rejected) {
        MappingError error = rejected.mappingError();
        if (error != null) {
            return Notice.rejection(message("mapping." + error.word()));
        }
        return Notice.rejection(
                Messages.joinSentences(message("batch_upload.rejected"), FileMessages.of(rejected.errors())));
    }

    private static ProblemException fileIsGone() {
        return DeskProblem.DESK_NOT_FOUND.exception("export.gone");
    }

    @GetMapping("/desk/batch.csv")
    @PreAuthorize("hasRole('VIEWER')")
    @CallerScoped
    void downloadResult(@RequestParam long id, CurrentUser user, HttpServletResponse response) throws IOException {
        Batch batch = batches.find(user.scope(), id)
                .filter(BatchFileService::areAllLinesChecked)
                .orElseThrow(() -> DeskProblem.DESK_NOT_FOUND.exception("batch.no_result"));
        exports.export(
                user, "batch-" + id, new ListFilters(Map.of()), response, bytes -> files.writeResultFile(batch, bytes));
    }
}
