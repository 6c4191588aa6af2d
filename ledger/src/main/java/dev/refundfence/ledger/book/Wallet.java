package dev.refundfence.ledger.book;

/**
 * A wallet and its current balance.
 *
 * @param accountId its name among the caller's wallets
 * @param currency ISO 4217
 * @param balanceMinor minor units, never below zero
 */
public record Wallet(String accountId, String currency, long balanceMinor) {}
