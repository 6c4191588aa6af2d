package dev.refundfence.ledger.book;

/**
 * A wallet and its current balance.
 *
 * @param accountId the wallet's id, unique among the wallets of the application that owns it
 * @param currency ISO 4217
 * @param balanceMinor minor units, never below zero
 */
public record Wallet(String accountId, String currency, long balanceMinor) {}
