package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Messages.message;

import dev.refundfence.app.batch.BatchFileService;
import dev.refundfence.app.batch.RefusedFileException;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.engine.batch.Batch;
import dev.refundfence.engine.batch.BatchUploads.Uploaded;
import dev.refundfence.engine.batch.Batches;
import dev.refundfence.engine.db.VisibleCallers;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/** Uploads a file of refunds as a batch, and downloads the batch's results as CSV. Both files are streamed, not held in memory. */
@Controller
class BatchFileController {

    static final String UPLOAD_PATH = "/desk/batches/upload";

    private final BatchFileService files;
    private final Batches batches;
    private final CsvExports exports;
    private final Set<String> callers;

    BatchFileController(BatchFileService files, Batches batches, CsvExports exports, RefundsProperties properties) {
        this.files = files;
        this.batches = batches;
        this.exports = exports;
        this.callers = new TreeSet<>(properties.callers().keySet());
    }

    @GetMapping("/desk/batches/new")
    String form(Model model) {
        model.addAttribute(
                "callers", callers.stream().filter(VisibleCallers::isVisible).toList());
        return "batch-upload";
    }

    @PostMapping(UPLOAD_PATH)
    String upload(
            @RequestParam String caller,
            HttpServletRequest request,
            CurrentUser user,
            Model model,
            RedirectAttributes redirect)
            throws IOException, ServletException {
        Part file = UploadConfiguration.uploadedFile(request);
        if (file == null || file.getSubmittedFileName() == null) {
            throw DeskProblem.DESK_FORM.exception("batch_upload.no_file");
        }
        try (InputStream bytes = file.getInputStream()) {
            Uploaded uploaded = files.upload(caller, user.name(), file.getSubmittedFileName(), bytes);
            if (!uploaded.isNew()) {
                Notice.flashSuccess(redirect, message("batch_upload.same_file"));
            }
            return BatchPagesController.redirectToBatch(uploaded.batch().id());
        } catch (RefusedFileException refused) {
            Message why = new Message(
                    Message.translatedSummary(refused.code().word()),
                    Message.toSentence(String.valueOf(refused.getMessage())));
            model.addAttribute("caller", caller)
                    .addAttribute(Notice.ATTRIBUTE, Notice.refusal(why.prefixedWith(message("batch_upload.refused"))));
            return form(model);
        }
    }

    @GetMapping("/desk/batch.csv")
    void downloadResult(@RequestParam long id, CurrentUser user, HttpServletResponse response) throws IOException {
        Batch batch = batches.find(id)
                .filter(BatchFileService::areAllLinesChecked)
                .orElseThrow(() -> DeskProblem.DESK_NOT_FOUND.exception("batch.no_result"));
        exports.export(
                user, "batch-" + id, new ListFilters(Map.of()), response, bytes -> files.writeResultFile(batch, bytes));
    }
}
