package dev.refundfence.app.desk;

import static dev.refundfence.app.desk.Words.say;

import dev.refundfence.app.desk.RefundFile.Row;
import dev.refundfence.app.operator.RefundRequestService;
import dev.refundfence.app.operator.RefundRequestService.Line;
import dev.refundfence.app.operator.RefundRequestService.LineResult;
import dev.refundfence.store.query.RefundSearch;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Asks for the refunds of a file. The preview carries the file and the numbers of its accepted lines, so any instance
 * can take the next step, and only what was previewed is asked for. The file's keys make every repeat harmless.
 */
@Controller
class AskFileController {

    static final String UPLOAD = "/desk/ask/file/preview";

    private static final String PATH = "/desk/ask/file";
    private static final int MOST_SHOWN = 100;

    private final RefundRequestService service;
    private final RefundSearch search;

    AskFileController(RefundRequestService service, RefundSearch search) {
        this.service = service;
        this.search = search;
    }

    /** In the order in which the page lists them. */
    enum Status {
        REFUSED,
        ALREADY_ACCEPTED,
        ACCEPTED
    }

    /** {@code line} is null if it cannot be read, and {@code why} unless it is refused. */
    record Outcome(
            long number,
            @Nullable Line line,
            Status status,
            @Nullable Told why) {}

    @GetMapping(PATH)
    String form(Model model) {
        model.addAttribute("scopes", search.scopes());
        return "ask-file";
    }

    @PostMapping(UPLOAD)
    String preview(@RequestParam String scope, HttpServletRequest request, Reader reader, Model model)
            throws IOException, ServletException {
        Part part = Uploads.file(request);
        byte[] bytes;
        try (InputStream file = part == null ? InputStream.nullInputStream() : part.getInputStream()) {
            bytes = file.readAllBytes();
        }
        List<Row> rows;
        try {
            rows = RefundFile.read(bytes, scope);
        } catch (RefundFile.Unreadable wrong) {
            model.addAttribute("scope", scope)
                    .addAttribute(Notice.ATTRIBUTE, Notice.refusal(wrong.why().after(say("ask_file.not_read"))));
            return form(model);
        }
        List<Outcome> outcomes = ask(rows, true, reader);
        model.addAttribute("file", Base64.getUrlEncoder().encodeToString(bytes))
                .addAttribute(
                        "lines",
                        outcomes.stream()
                                .filter(outcome -> outcome.status() == Status.ACCEPTED)
                                .map(outcome -> "" + outcome.number())
                                .collect(Collectors.joining(",")));
        return show(outcomes, scope, model);
    }

    @PostMapping(PATH)
    String send(
            @RequestParam String scope,
            @RequestParam String file,
            @RequestParam Set<Long> lines,
            Reader reader,
            Model model)
            throws IOException {
        List<Row> rows;
        try {
            rows = RefundFile.read(Base64.getUrlDecoder().decode(file), scope);
        } catch (IllegalArgumentException damaged) {
            throw DeskProblem.DESK_ADDRESS.because("ask_file.damaged");
        }
        return show(
                ask(rows.stream().filter(row -> lines.contains(row.number())).toList(), false, reader), scope, model);
    }

    private List<Outcome> ask(List<Row> rows, boolean dryRun, Reader reader) {
        List<Line> lines = rows.stream()
                .filter(row -> row.fault() == null)
                .map(row -> Objects.requireNonNull(row.line()))
                .toList();
        Iterator<LineResult> results = (lines.isEmpty()
                        ? List.<LineResult>of()
                        : service.request(lines, dryRun, reader.name()).items())
                .iterator();
        List<Outcome> outcomes = new ArrayList<>();
        for (Row row : rows) {
            LineResult result = row.fault() == null ? results.next() : null;
            if (result == null || result.status().equals("refused")) {
                outcomes.add(new Outcome(
                        row.number(), row.line(), Status.REFUSED, result == null ? row.fault() : Told.of(result)));
            } else {
                Status status = result.status().equals("accepted") ? Status.ACCEPTED : Status.ALREADY_ACCEPTED;
                outcomes.add(new Outcome(row.number(), row.line(), status, null));
            }
        }
        return outcomes;
    }

    private static String show(List<Outcome> outcomes, String scope, Model model) {
        Map<String, Long> sums = new TreeMap<>();
        outcomes.stream()
                .filter(outcome -> outcome.status() == Status.ACCEPTED)
                .map(outcome -> Objects.requireNonNull(outcome.line()))
                .forEach(line -> sums.merge(line.currency(), line.amountMinor(), Long::sum));
        model.addAttribute("scope", scope)
                .addAttribute("sums", sums)
                .addAttribute("accepted", count(outcomes, Status.ACCEPTED))
                .addAttribute("known", count(outcomes, Status.ALREADY_ACCEPTED))
                .addAttribute("refused", count(outcomes, Status.REFUSED))
                .addAttribute(
                        "outcomes",
                        outcomes.stream()
                                .sorted(Comparator.comparing(Outcome::status))
                                .limit(MOST_SHOWN)
                                .toList())
                .addAttribute("notShown", Math.max(0, outcomes.size() - MOST_SHOWN));
        return "ask-lines";
    }

    private static long count(List<Outcome> outcomes, Status status) {
        return outcomes.stream().filter(outcome -> outcome.status() == status).count();
    }
}
