package dev.refundfence.provider.ecpay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.refundfence.provider.Json;
import dev.refundfence.provider.ProviderSettings;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Base64;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The call of ECPay's JSON API that finds a card payment by its {@code MerchantTradeNo}, and answers with its
 * {@code gwsr}, the number of the card's authorisation (https://developers.ecpay.com.tw/?p=45925). In both directions
 * the field {@code Data} is JSON, URL-encoded and then encrypted.
 */
record EcPayCardDetail(ProviderSettings settings) {

    /**
     * The JSON API's host begins with {@code ecpayment} instead of {@code payment}. A proxy or a fake serves both APIs
     * at {@code base-url}.
     */
    URI address() {
        String base = settings.baseUrl().toString();
        return URI.create(base.replaceFirst("^https://(payment(-stage)?\\.ecpay\\.com\\.tw)$", "https://ec$1")
                + "/1.0.0/CreditDetail/QueryTrade");
    }

    String requestBody(EcPayTrade trade) {
        Json merchant = Json.EMPTY.with("MerchantID", settings.get("merchant-id"));
        String data = merchant.with("MerchantTradeNo", trade.merchantTradeNo()).toJson();
        try {
            byte[] encrypted =
                    aes(Cipher.ENCRYPT_MODE, URLEncoder.encode(data, UTF_8).getBytes(UTF_8));
            return merchant.with(
                            "RqHeader",
                            Json.EMPTY.with("Timestamp", Instant.now().getEpochSecond()))
                    .with("Data", Base64.getEncoder().encodeToString(encrypted))
                    .toJson();
        } catch (GeneralSecurityException wrongLength) {
            throw new IllegalArgumentException("hash-key and hash-iv must have 16 characters each", wrongLength);
        }
    }

    /** The {@code gwsr} in the reply, without leading zeros; empty if it has none, or cannot be decrypted. */
    String authorisationNumberIn(String reply) {
        try {
            byte[] data = aes(
                    Cipher.DECRYPT_MODE,
                    Base64.getDecoder().decode(Json.parse(reply).string("Data")));
            return Json.parse(URLDecoder.decode(new String(data, UTF_8), UTF_8))
                    .scalar("RtnValue", "TradeID")
                    .replaceFirst("^0+", "");
        } catch (GeneralSecurityException | IllegalArgumentException unreadable) {
            return "";
        }
    }

    private byte[] aes(int mode, byte[] input) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(
                mode,
                new SecretKeySpec(settings.get("hash-key").getBytes(UTF_8), "AES"),
                new IvParameterSpec(settings.get("hash-iv").getBytes(UTF_8)));
        return cipher.doFinal(input);
    }
}
