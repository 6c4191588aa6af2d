package dev.refundfence.app.startup;

import dev.refundfence.app.settings.ProviderProperties;
import dev.refundfence.app.settings.RefundsProperties;
import dev.refundfence.app.settings.StartupException;
import dev.refundfence.engine.db.DatabaseChecks;
import dev.refundfence.engine.db.Transactions;
import dev.refundfence.engine.db.UsedSettings;
import dev.refundfence.engine.db.UsedSettings.Account;
import dev.refundfence.provider.ProviderSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.stereotype.Component;

/**
 * Refuses to start with settings that are valid, but that can pay a customer twice. Each risk has a code, which the setting
 * {@code refunds.accepted-risks} can list. A code names its caller, provider or host, so that it does not cover the next mistake.
 */
@Component
final class RiskCheck implements InitializingBean {

    private final RefundsProperties settings;
    private final Transactions transactions;
    private final UsedSettings used;
    private final Map<String, ProviderProperties> providers;
    private final List<String> errors = new ArrayList<>();

    RiskCheck(RefundsProperties settings, Transactions transactions) {
        this.settings = settings;
        this.transactions = transactions;
        this.used = new UsedSettings(transactions);
        this.providers = new TreeMap<>(settings.enabledProviders());
    }

    @Override
    public void afterPropertiesSet() {
        checkCallerNames();
        checkProviderNames();
        checkSharedAccounts();
        checkLiveAccounts();
        checkDurability();
        Map<Account, String> newHosts = checkHosts();
        if (!errors.isEmpty()) {
            throw StartupException.wrongConfiguration(errors);
        }
        newHosts.forEach(used::saveHost);
    }

    private void reject(String code, String problem) {
        if (!settings.acceptedRisks().contains(code)) {
            errors.add(problem + " If this is intended, add " + code
                    + " to refunds.accepted-risks (REFUNDS_ACCEPTED_RISKS).");
        }
    }

    /** A caller that has only been removed can do no harm, because nobody repeats its requests under another name. */
    private void checkCallerNames() {
        Set<String> stored = used.callers();
        Set<String> unused = new TreeSet<>(settings.callers().keySet());
        unused.removeAll(stored);
        for (String caller : stored) {
            if (!settings.callers().containsKey(caller) && !unused.isEmpty()) {
                reject(
                        "retired-caller:" + caller,
                        ("refunds.callers no longer has %s, which has payments, but has %s, which has none. If you renamed the caller,"
                                        + " restore its name: a request that is repeated under a new name can be paid again.")
                                .formatted(caller, String.join(" and ", unused)));
            }
        }
    }

    private void checkProviderNames() {
        List<Account> stored = used.accounts();
        for (Account old : stored) {
            providers.forEach((name, provider) -> {
                if (!settings.providers().containsKey(old.provider())
                        && provider.account().equals(old.account())
                        && !stored.contains(new Account(name, old.account()))) {
                    reject(
                            "retired-provider:" + old.provider(),
                            ("refunds.providers.%s has the account %s, whose payments are stored under the name %s. If you renamed the provider,"
                                            + " restore its name: under a new one, each payment can be registered and refunded again.")
                                    .formatted(name, old.account(), old.provider()));
                }
            });
        }
    }

    private void checkSharedAccounts() {
        providers.forEach((name, provider) -> providers.forEach((earlierName, earlier) -> {
            if (earlierName.compareTo(name) < 0
                    && provider.type().equals(earlier.type())
                    && isSameAccount(provider.settings(), earlier.settings())) {
                reject(
                        "shared-account:" + earlierName + ":" + name,
                        ("refunds.providers.%s and refunds.providers.%s are the same merchant account. Remove one of them:"
                                        + " a payment can be registered under both names, and refunded twice.")
                                .formatted(earlierName, name));
            }
        }));
    }

    private static boolean isSameAccount(ProviderSettings one, ProviderSettings other) {
        boolean isSameServer = one.baseUrl().equals(other.baseUrl());
        if (one.account().equals(other.account())) {
            // Two ledgers, or two fake providers, have nothing in common but that text.
            return isSameServer
                    || !(one.account().equals(ProviderSettings.NO_ACCOUNT) || (one.isLocal() && other.isLocal()));
        }
        // Where credentials alone let us read a payment, the account is only a label. One Adyen key can serve several
        // accounts.
        return isSameServer
                && one.contract().canReadRefundsOfPayment()
                && Stream.of("api-key", "client-id")
                        .anyMatch(key -> !one.get(key).isEmpty() && one.get(key).equals(other.get(key)));
    }

    private void checkLiveAccounts() {
        providers.forEach((name, provider) -> {
            if (settings.testAccountsOnly() && provider.account().endsWith("/live")) {
                reject(
                        "live-account:" + name,
                        ("refunds.providers.%s is a live account, and this setup is for tests: it has no TLS, no backups and no Temporal login."
                                        + " Use a test account, or follow docs/how-to/deploy.md.")
                                .formatted(name));
            }
        });
    }

    private void checkDurability() {
        List<String> missing = DatabaseChecks.missingDurabilitySettings(transactions);
        if (!missing.isEmpty()) {
            reject(
                    "lost-commits",
                    "the database can lose committed transactions in a crash, and a refund whose send is forgotten can be paid again."
                            + " Set " + String.join(" and ", missing) + " on the database server.");
        }
    }

    /**
     * Returns the hosts to save. A provider without lookups is protected only by its idempotency keys, and Adyen's regions do not share
     * those.
     */
    private Map<Account, String> checkHosts() {
        Map<Account, String> newHosts = new HashMap<>();
        providers.forEach((name, provider) -> {
            if (!provider.settings().contract().lookup().ways().isEmpty()) {
                return;
            }
            var account = new Account(name, provider.account());
            String host = provider.settings().baseUrl().getHost().toLowerCase(Locale.ROOT);
            String saved = used.host(account);
            if (!host.equals(saved)) {
                newHosts.put(account, host);
                if (saved != null && used.accounts().contains(account)) {
                    rejectNewHost(account, saved, host);
                }
            }
        });
        return newHosts;
    }

    private void rejectNewHost(Account account, String saved, String host) {
        String problem =
                ("refunds.providers.%s.base-url has changed from %s to %s. Restore it: another region does not know our idempotency keys,"
                                + " so a refund that is sent again can be paid twice.")
                        .formatted(account.provider(), saved, host);
        int open = used.countSentAndOpen(account);
        if (open == 0) {
            reject("new-host:" + host, problem);
        } else {
            errors.add(problem
                    + " To change it on purpose, first pause the provider, and finish the refunds that were sent ("
                    + open + " now).");
        }
    }
}
