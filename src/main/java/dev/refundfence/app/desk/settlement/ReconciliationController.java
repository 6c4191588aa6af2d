package dev.refundfence.app.desk.settlement;

import static dev.refundfence.app.desk.page.Messages.message;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.DeskRequests;
import dev.refundfence.app.desk.page.FileMessages;
import dev.refundfence.app.desk.page.Message;
import dev.refundfence.app.desk.page.Notice;
import dev.refundfence.app.desk.report.FindController;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.app.settings.InstalledProviders;
import dev.refundfence.app.settlement.RejectedFileException;
import dev.refundfence.app.settlement.Settlements;
import dev.refundfence.app.settlement.StatementText;
import dev.refundfence.core.Truncate;
import dev.refundfence.csv.FileError;
import dev.refundfence.engine.settlement.DifferenceKind;
import dev.refundfence.engine.settlement.SettlementFile;
import dev.refundfence.engine.settlement.Statement;
import dev.refundfence.engine.settlement.Statement.Count;
import dev.refundfence.engine.settlement.Statement.Difference;
import dev.refundfence.http.ProblemException;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.ui.ModelMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.mvc.support.RedirectAttributes;

/**
 * The Reconciliation pages. They upload a provider's settlement file, show the statement that compares it with our
 * records, and record explanations of its differences.
 */
@Controller
public class ReconciliationController {

    public static final String UPLOAD_PATH = "/desk/reconciliation/file";

    private static final String STATEMENT_PATH = "/desk/reconciliation/statement";
    private static final int OVERVIEW_ROWS_PER_KIND = 15;
    private static final int SINGLE_KIND_PAGE_SIZE = 100;

    private final Settlements settlements;

    ReconciliationController(Settlements settlements) {
        this.settlements = settlements;
    }

    /**
     * The parameters of a statement's page.
     *
     * @param since the first day to compare, as typed; null or empty for the file's own period
     * @param kind the only kind of difference to list; null or empty for the first rows of each kind
     * @param skip how many rows of that kind are on earlier pages; null on the first page
     */
    record StatementParams(
            long id,
            @Nullable String since,
            @Nullable String kind,
            @Nullable Integer skip) {

        StatementParams {
            since = since == null || since.isEmpty() ? null : Truncate.code(since);
            kind = kind == null || kind.isEmpty() ? null : Truncate.code(kind);
        }

        /** Null for the first rows of each kind, which is also what an unknown kind shows. */
        @Nullable
        DifferenceKind singleKind() {
            return Stream.of(DifferenceKind.values())
                    .filter(any -> any.word().equals(kind))
                    .findFirst()
                    .orElse(null);
        }

        String link() {
            return STATEMENT_PATH + "?id=" + id + (since == null ? "" : "&since=" + CurrentUser.encode(since))
                    + (kind == null ? "" : "&kind=" + CurrentUser.encode(kind)) + (skip == null ? "" : "&skip=" + skip);
        }
    }

    /** The differences of one kind on this page. {@code more} is the address of the next rows; null if there are none. */
    record DifferencesOfKind(
            Count count, List<Difference> rows, @Nullable String more) {}

    @GetMapping("/desk/reconciliation")
    @PreAuthorize("hasRole('VIEWER')")
    String listFiles(CurrentUser user, Model model) {
        model.addAttribute("yesterday", FindController.periodLinks(user).get("yesterday"));
        model.addAttribute("accounts", settlements.accounts()).addAttribute("files", settlements.newestFiles());
        return "reconciliation";
    }

    @PostMapping(UPLOAD_PATH)
    @PreAuthorize("hasRole('REVIEWER')")
    String upload(
            @RequestParam String provider,
            @RequestParam(defaultValue = "false") boolean force,
            @RequestParam(required = false) @Nullable Long refunds,
            HttpServletRequest request,
            CurrentUser user,
            Model model)
            throws IOException, ServletException {
        Part part = DeskRequests.uploadedFile(request);
        String name = part == null ? "" : Objects.requireNonNullElse(part.getSubmittedFileName(), "");
        try (InputStream bytes = part == null ? InputStream.nullInputStream() : part.getInputStream()) {
            return "redirect:" + STATEMENT_PATH + "?id="
                    + settlements
                            .upload(provider, bytes, new Settlements.UploadOptions(name, force, refunds), user.name())
                            .id();
        } catch (RejectedFileException rejected) {
            List<FileError> errors = rejected.errors();
            // The invalid lines may be many, so they are listed below their number.
            int inNotice = errors.getFirst().kind() == FileError.Kind.INVALID_LINES ? 1 : errors.size();
            model.addAttribute(Notice.ATTRIBUTE, notImported(Message.of(FileMessages.of(errors.subList(0, inNotice)))))
                    .addAttribute(
                            "validationErrors",
                            errors.stream().skip(inNotice).map(FileMessages::of).toList())
                    .addAttribute("doubtful", rejected.canBeForced());
        } catch (ProblemException rejected) {
            model.addAttribute(Notice.ATTRIBUTE, notImported(Message.of(rejected)));
        }
        return listFiles(user, model.addAttribute("provider", provider).addAttribute("refunds", refunds));
    }

    private static Notice notImported(Message why) {
        return Notice.rejection(why.prefixedWith(message("file.not_imported")));
    }

    @GetMapping(STATEMENT_PATH)
    @PreAuthorize("hasRole('VIEWER')")
    ModelAndView statement(StatementParams view) {
        ModelMap model = new ModelMap();
        SettlementFile file = settlements.fileOrThrow(view.id());
        model.addAttribute("file", file).addAttribute("view", view).addAttribute("here", view.link());
        if (file.state() == SettlementFile.State.DONE) {
            Statement statement = settlements.statement(view.id(), view.since());
            model.addAttribute("statement", statement)
                    .addAttribute(
                            "hasEndMarker",
                            InstalledProviders.hasEndMarker(file.content().format()))
                    .addAttribute("sections", sections(statement, view));
        }
        return new ModelAndView("statement", model);
    }

    @GetMapping(STATEMENT_PATH + ".txt")
    @PreAuthorize("hasRole('VIEWER')")
    ResponseEntity<String> download(StatementParams view) {
        return ResponseEntity.ok()
                .contentType(new MediaType(MediaType.TEXT_PLAIN, StandardCharsets.UTF_8))
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=statement-" + view.id() + ".txt")
                .body(StatementText.of(settlements.statement(view.id(), view.since())));
    }

    @PostMapping("/desk/reconciliation/explain")
    @PreAuthorize("hasRole('REVIEWER')")
    ModelAndView explain(
            StatementParams view,
            @RequestParam String reason,
            HttpServletRequest request,
            CurrentUser user,
            RedirectAttributes redirect) {
        // Not a @RequestParam list, because Spring would split a single value at its commas.
        String[] ticked = Objects.requireNonNullElse(request.getParameterValues("difference"), new String[0]);
        if (ticked.length == 0) {
            return statement(view)
                    .addObject("reason", reason)
                    .addObject(Notice.ATTRIBUTE, Notice.rejection(message("statement.tick_first")));
        }
        int changed = 0;
        for (String difference : ticked) {
            String digest = difference.replaceFirst(" .*", "");
            try {
                settlements.recordExplanation(
                        view.id(), difference.substring(digest.length()).strip(), digest, reason, user.name());
            } catch (ProblemException rejected) {
                if (!rejected.code().equals(OperatorProblem.DIFFERENCE_CHANGED.word())) {
                    throw rejected;
                }
                changed++;
            }
        }
        if (changed == 0) {
            Notice.flashSuccess(redirect, message("statement.explained", ticked.length));
        } else {
            Notice.flashRejection(redirect, message("statement.changed", changed, ticked.length));
        }
        return new ModelAndView("redirect:" + view.link());
    }

    private static List<DifferencesOfKind> sections(Statement statement, StatementParams view) {
        boolean isSingleKind = view.singleKind() != null;
        int skip = isSingleKind && view.skip() != null ? Math.max(0, view.skip()) : 0;
        List<DifferencesOfKind> sections = new ArrayList<>();
        for (Count count : statement.counts()) {
            if (isSingleKind && count.name() != view.singleKind()) {
                continue;
            }
            List<Difference> rows = statement.differences().stream()
                    .filter(difference -> difference.name() == count.name())
                    .skip(skip)
                    .limit(isSingleKind ? SINGLE_KIND_PAGE_SIZE : OVERVIEW_ROWS_PER_KIND)
                    .toList();
            boolean hasMore = (long) skip + rows.size() < count.count() - count.notListed();
            StatementParams next = new StatementParams(
                    view.id(), view.since(), count.name().word(), isSingleKind ? skip + rows.size() : null);
            sections.add(new DifferencesOfKind(count, rows, hasMore ? next.link() : null));
        }
        return sections;
    }
}
