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

/** Encrypts and signs with a merchant's HashKey and HashIV. It is no record, whose text would show them. Immutable. */
final class NewebPayKeys {

    private final String key;
    private final String iv;

    NewebPayKeys(String key, String iv) {
        this.key = key;
        this.iv = iv;
    }

    /** The value of {@code PostData_}. NewebPay prescribes the mode and the fixed IV. */
    String encrypted(String form) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
            cipher.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(bytes(key), "AES"), new IvParameterSpec(bytes(iv)));
            return HexFormat.of().formatHex(cipher.doFinal(bytes(form)));
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException("every JDK has AES, and the secrets' lengths are checked", impossible);
        }
    }

    /** The {@code CheckValue} of a query. */
    String checkValue(NewebPayTrade trade, long dollars) {
        return digest("IV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&Key=%s"
                .formatted(iv, dollars, trade.merchantId(), trade.orderNo(), key));
    }

    /** Whether a reply's {@code CheckCode} is that of this payment. It covers no state and no balance. */
    boolean isCheckCode(String given, NewebPayTrade trade, long dollars) {
        String expected = digest("HashIV=%s&Amt=%s&MerchantID=%s&MerchantOrderNo=%s&TradeNo=%s&HashKey=%s"
                .formatted(iv, dollars, trade.merchantId(), trade.orderNo(), trade.tradeNo(), key));
        return MessageDigest.isEqual(bytes(expected), bytes(given));
    }

    private static String digest(String text) {
        return Sha256.hex(text).toUpperCase(Locale.ROOT);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
