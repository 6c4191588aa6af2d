package dev.refundfence.ledger.fault;

import dev.refundfence.ledger.TestLedger;
import dev.refundfence.services.DatabaseServer;

/** A ledger in the profile {@code dev} that tests share. A plan holds for every caller, so each test sets its own first. */
final class DevLedger {

    static final TestLedger RUNNING =
            TestLedger.start(DatabaseServer.shared().freshSchema(), "--spring.profiles.active=dev");

    private DevLedger() {}
}
