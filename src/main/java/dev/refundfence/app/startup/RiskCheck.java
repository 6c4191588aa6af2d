package dev.refundfence.app.startup;

import dev.refundfence.app.settings.InstalledProviders;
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
        settings.errorUnlessAccepted(code, problem).ifPresent(errors::add);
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
                if (!isConfigured(old)
                        && mayHaveHadType(old.provider(), provider.type())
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

    private boolean isConfigured(Account account) {
        ProviderProperties provider = providers.get(account.provider());
        return provider != null && provider.account().equals(account.account());
    }

    /** Accounts at two providers can have the same label, such as {@code shop/live}. A payment stores no type, but its name may be one. */
    private boolean mayHaveHadType(String name, String type) {
        ProviderProperties configured = settings.providers().get(name);
        String known = configured == null ? name : configured.type();
        return known.equals(type) || !InstalledProviders.types().containsKey(known);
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
        if (!isSameServer && one.isLocal() && other.isLocal()) {
            // Two fake providers.
            return false;
        }
        if (one.account().equalsIgnoreCase(other.account())) {
            // Two ledgers, or two callers of one ledger, have nothing in common but the default label.
            return !one.account().equals(ProviderSettings.NO_ACCOUNT)
                    || (isSameServer && ledgerCaller(one).equals(ledgerCaller(other)));
        }
        // Where credentials alone let us read a payment, the account is only a label. One Adyen key can serve several
        // accounts.
        return one.contract().canReadRefundsOfPayment()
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
     * Checks that each account's idempotency keys still go where they are known, and returns the destinations to save. A provider without
     * lookups is protected only by those keys, and Adyen's regions do not share them. The ledger keeps them for each of its callers.
     */
    private Map<Account, String> checkHosts() {
        Map<Account, String> newHosts = new HashMap<>();
        providers.forEach((name, provider) -> {
            var account = new Account(name, provider.account());
            ProviderSettings its = provider.settings();
            if (provider.type().equals("ledger")) {
                checkHost(account, "caller", "new-ledger-caller:", ledgerCaller(its), newHosts);
            } else if (its.contract().lookup().ways().isEmpty()) {
                checkHost(
                        account,
                        "base-url",
                        "new-host:",
                        its.baseUrl().getAuthority().toLowerCase(Locale.ROOT),
                        newHosts);
            }
        });
        return newHosts;
    }

    private static String ledgerCaller(ProviderSettings ledger) {
        return ledger.get("caller").isEmpty() ? "refunds" : ledger.get("caller");
    }

    private void checkHost(Account account, String key, String code, String host, Map<Account, String> newHosts) {
        String saved = used.host(account);
        if (host.equals(saved)) {
            return;
        }
        newHosts.put(account, host);
        if (saved == null || !used.accounts().contains(account)) {
            return;
        }
        String problem =
                ("refunds.providers.%s.%s has changed from %s to %s. Restore it: our idempotency keys are not known there,"
                                + " so a refund that is sent again can be paid twice. To change it on purpose, keep the provider"
                                + " paused until every instance has the new value")
                        .formatted(account.provider(), key, saved, host);
        int open = used.countSentAndOpen(account);
        if (open == 0) {
            reject(code + host, problem + ".");
        } else {
            errors.add(problem + ", and first finish the refunds that were sent (" + open + " now).");
        }
    }
}
