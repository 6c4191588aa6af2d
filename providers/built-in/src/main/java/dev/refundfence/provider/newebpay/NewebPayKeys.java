package dev.refundfence.provider.newebpay;

import dev.refundfence.core.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts and signs with a merchant's HashKey and HashIV. Not a record, because its {@code toString} would print these secrets.
 * Immutable.
 */
final class NewebPayKeys {

    private final String key;
    private final String iv;

    NewebPayKeys(String key, String iv) {
        this.key = key;
        this.iv = iv;
    }

    /** Encrypts a refund request's form text for its field {@code PostData_}. NewebPay prescribes AES-CBC and the fixed IV. */
    String encrypt(String form) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(bytes(key), "AES"), new IvParameterSpec(bytes(iv)));
            return HexFormat.of().formatHex(cipher.doFinal(bytes(form)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has AES, and the secrets' lengths are checked", impossible);
        }
    }

    /** The signature of a query for a payment, sent as its field {@code CheckValue}. */
    String querySignature(NewebPayTrade trade, long dollars) {
        return upperCaseSha256("IV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&Key=%s"
                .formatted(iv, dollars, trade.merchantId(), trade.orderNo(), key));
    }

    /** Verifies a reply's signature, {@code CheckCode}. It signs the payment's ids and amount, but not its status or refundable balance. */
    boolean isValidCheckCode(String given, NewebPayTrade trade, long dollars) {
        String expected = upperCaseSha256("HashIV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&TradeNo=%s&HashKey=%s"
                .formatted(iv, dollars, trade.merchantId(), trade.orderNo(), trade.tradeNo(), key));
        return MessageDigest.isEqual(bytes(expected), bytes(given));
    }

    private static String upperCaseSha256(String text) {
        return Sha256.hex(text).toUpperCase(Locale.ROOT);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
