package dev.refundfence.ledger.load;

import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A seeded mix of debits, refunds (too many, too large, too early) and settlements for one caller. Each is sent twice, roughly in order.
 * {@code -Dload.seed=N} repeats the mix, but not the interleaving of threads.
 */
record Workload(long seed, List<String> wallets, List<Request> requests) {

    /** Low, so that some debits find insufficient funds. */
    static final long OPENING = 5_000;

    static Workload of(int wallets, int keys) {
        long seed = Long.getLong("load.seed", 20_261_231);
        System.out.println("load of " + keys + " keys on " + wallets + " wallets: -Dload.seed=" + seed);
        List<String> names = IntStream.range(0, wallets).mapToObj(i -> "w-" + i).toList();
        Random random = new Random(seed);
        SortedMap<Double, Request> requests = new TreeMap<>();
        for (int i = 0; i < keys; i++) {
            Request request = request(names, i, random);
            requests.put(i + 20 * random.nextDouble(), request);
            requests.put(i + 20 * random.nextDouble(), request);
        }
        return new Workload(seed, names, List.copyOf(requests.values()));
    }

    /** Three in ten are debits; the others reference a nearby debit, so several compete for each. */
    private static Request request(List<String> wallets, int number, Random random) {
        int debit = number - number % 10 + random.nextInt(3);
        String wallet = wallets.get(debit % wallets.size());
        int amount = 1 + random.nextInt(300);
        return switch (number % 10) {
            case 0, 1, 2 -> Request.debit("pay-" + number, wallets.get(number % wallets.size()), amount);
            case 3, 4 -> Request.settlement("settle-" + number, "pay-" + debit);
            default -> Request.refund("refund-" + number, "pay-" + debit, wallet, amount);
        };
    }
}
