package dev.refundfence.app.webhook;

import dev.refundfence.provider.WebhookReader;
import dev.refundfence.store.inbox.EvidenceInbox.EvidenceSource;

/**
 * Where the events of one provider come in.
 *
 * @param teller whose events they are
 * @param reader knows them from forged ones
 */
public record WebhookEndpoint(EvidenceSource teller, WebhookReader reader) {}
