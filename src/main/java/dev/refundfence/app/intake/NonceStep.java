package dev.refundfence.app.intake;

import dev.refundfence.engine.db.Tx;
import dev.refundfence.engine.intake.RequestSource;
import dev.refundfence.http.RequestNonce;
import dev.refundfence.sql.SeenNonces;

/** Records the nonce of a signed refund request, in the refund's transaction if possible. Rejects a replay. */
record NonceStep(RequestNonce nonce) implements RequestSource.SharedStep {

    @Override
    public void runIn(Tx tx) {
        SeenNonces.insert(tx, nonce.caller(), nonce.path(), nonce.value());
    }

    @Override
    public void markCommitted() {
        nonce.markRecorded();
    }

    @Override
    public void runAlone() {
        nonce.recordOrReject();
    }
}
