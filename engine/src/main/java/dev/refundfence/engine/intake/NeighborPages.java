package dev.refundfence.engine.intake;

import dev.refundfence.provider.ProviderGateway.FoundPayment;
import dev.refundfence.provider.ProviderGateway.Neighbors;
import dev.refundfence.refund.ValidPaymentRequest.ProviderRef;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Fetches the payments of a batch's lines a page at a time, if they are neighbors in the provider's list.
 *
 * <p>For example, an export has 500 consecutive Stripe charges. The page next to the first charge shows the following 100 lines, so the
 * pages next to lines 101, 201, 301 and 401 are then requested together. If the charges are scattered, the first page shows none of
 * them. That has cost two requests, one for each side, and they are fetched one by one.
 *
 * <p>If the previous chunk had neighbors, all pages are requested at once, on the guess that this chunk continues the same export.
 *
 * <p>Each instance serves one chunk of lines, on one thread.
 */
final class NeighborPages {

    // For fewer payments, a search that finds no neighbors would add over a tenth to the requests.
    private static final int MIN_PAYMENTS = 20;

    // A page is slower than a single payment, so it must replace at least this many requests.
    private static final int MIN_HITS_PER_PAGE = 3;

    // Only a payment within this many lines is a hit. The check may not reach later ones before its chunk ends.
    private static final int LINES_AHEAD = 100;

    private static final int MAX_PAGES_IN_FLIGHT = 8;

    /** The wanted payments that one request has listed, and how many of them are within {@link #LINES_AHEAD}. */
    private record Page(Neighbors side, Map<ProviderRef, FoundPayment> payments, int hits) {}

    /** Where the following lines are in the provider's list, and how many of them one page shows. */
    record Layout(Neighbors side, int linesPerPage) {}

    private final ThrottledReads reads;
    private final double share;
    private final Executor requests;
    private final List<ProviderRef> wanted;
    // One for each side, because somebody may have sorted the export.
    private final List<CompletableFuture<Page>> firstPages;
    private final List<CompletableFuture<Page>> guessedPages;

    /**
     * Starts to look for neighbors in the background. Only the payments in the same account as the first one are considered.
     *
     * @param share the share of the provider's rate limit
     * @param payments in the order of their lines
     * @param guess the previous chunk's {@link #layout}. A wrong guess only wastes a few requests
     */
    NeighborPages(
            ThrottledReads reads,
            double share,
            Executor requests,
            Collection<ProviderRef> payments,
            @Nullable Layout guess) {
        this.reads = reads;
        this.share = share;
        this.requests = requests;
        this.wanted = payments.stream()
                .filter(ref -> isInSameAccount(ref, payments.iterator().next()))
                .toList();
        this.firstPages = wanted.size() >= MIN_PAYMENTS
                        && reads.canListPayments(wanted.getFirst().provider())
                ? Stream.of(Neighbors.values())
                        .map(side -> startPage(0, side, Set.of()))
                        .toList()
                : List.of();
        this.guessedPages = guess == null || firstPages.isEmpty()
                ? List.of()
                : cursors(Set.of(), guess.linesPerPage()).stream()
                        .skip(1)
                        .map(cursor -> startPage(cursor, guess.side(), Set.of()))
                        .toList();
    }

    private static boolean isInSameAccount(ProviderRef one, ProviderRef other) {
        return one.provider().equals(other.provider())
                && Objects.equals(one.account(), other.account())
                && Objects.equals(one.seller(), other.seller());
    }

    private Optional<Page> firstPageWithNeighbors() {
        return firstPages.stream()
                .filter(CompletableFuture::isDone)
                .map(CompletableFuture::join)
                .filter(page -> page.hits() >= MIN_HITS_PER_PAGE)
                .max(Comparator.comparingInt(Page::hits));
    }

    /** False until the first page has arrived, so that a slow list never delays the check. */
    boolean hasFoundNeighbors() {
        return firstPageWithNeighbors().isPresent();
    }

    /** Null unless it {@linkplain #hasFoundNeighbors has found neighbors}. */
    @Nullable
    Layout layout() {
        return firstPageWithNeighbors()
                .map(page -> new Layout(page.side(), page.hits()))
                .orElse(null);
    }

    /**
     * Lists the payments that are not {@code fetched} yet, as long as that saves requests. Call this only if it
     * {@linkplain #hasFoundNeighbors has found neighbors}. Starts no request after {@code startWithin}.
     */
    Map<ProviderRef, FoundPayment> fetchRest(Set<ProviderRef> fetched, Duration startWithin) {
        long startNanos = System.nanoTime();
        Page first = firstPageWithNeighbors().orElseThrow();
        Map<ProviderRef, FoundPayment> listed = new HashMap<>(first.payments());
        guessedPages.forEach(page -> listed.putAll(page.join().payments()));
        List<Page> pages;
        do {
            Set<ProviderRef> known = new HashSet<>(fetched);
            known.addAll(listed.keySet());
            List<CompletableFuture<Page>> started = cursors(known, first.hits()).stream()
                    .map(cursor -> startPage(cursor, first.side(), known))
                    .toList();
            pages = started.stream().map(CompletableFuture::join).toList();
            pages.forEach(page -> listed.putAll(page.payments()));
        } while (!pages.isEmpty()
                && pages.stream().mapToInt(Page::hits).sum() >= MIN_HITS_PER_PAGE * pages.size()
                && System.nanoTime() - startNanos < startWithin.toNanos());
        reads.storeAliases(listed);
        return listed;
    }

    /** The positions in {@link #wanted} next to which to list, if each page covers this many lines. */
    private List<Integer> cursors(Set<ProviderRef> known, int linesPerPage) {
        List<Integer> cursors = new ArrayList<>();
        int at = 0;
        while (at + 1 < wanted.size() && cursors.size() < MAX_PAGES_IN_FLIGHT) {
            if (!known.contains(wanted.get(at + 1))
                    && unknownAfter(at, linesPerPage, known).size() >= MIN_HITS_PER_PAGE) {
                cursors.add(at);
                at += linesPerPage;
            } else {
                at++;
            }
        }
        return cursors;
    }

    private CompletableFuture<Page> startPage(int cursor, Neighbors side, Set<ProviderRef> known) {
        return CompletableFuture.supplyAsync(() -> fetchPage(cursor, side, known), requests);
    }

    private Page fetchPage(int cursor, Neighbors side, Set<ProviderRef> known) {
        Map<String, FoundPayment> byId = reads.listNextTo(wanted.get(cursor), side, share);
        Map<ProviderRef, FoundPayment> payments = new HashMap<>();
        for (ProviderRef ref : wanted) {
            FoundPayment found = byId.get(ref.providerPaymentId());
            if (found != null) {
                payments.put(ref, found);
            }
        }
        long hits = unknownAfter(cursor, LINES_AHEAD, known).stream()
                .filter(payments::containsKey)
                .count();
        return new Page(side, payments, (int) hits);
    }

    private List<ProviderRef> unknownAfter(int cursor, int lines, Set<ProviderRef> known) {
        return wanted.subList(cursor + 1, Math.min(wanted.size(), cursor + 1 + lines)).stream()
                .filter(ref -> !known.contains(ref))
                .toList();
    }
}
