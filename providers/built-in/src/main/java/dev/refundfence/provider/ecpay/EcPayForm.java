package dev.refundfence.provider.ecpay;

import dev.refundfence.core.Sha256;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes, signs and parses the {@code name=value&...} text of ECPay's requests and replies. {@code CheckMacValue} is its signature. */
final class EcPayForm {

    private static final Pattern FIELD = Pattern.compile("(\\w+)=(.*)");
    private static final String SIGNATURE_PREFIX = "&CheckMacValue=";

    private EcPayForm() {}

    /** The fields as form text, sorted by name regardless of case. No value that we send needs encoding. */
    static String format(Map<String, String> fields) {
        return fields.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(String.CASE_INSENSITIVE_ORDER))
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&"));
    }

    static String checkMacValue(Map<String, String> fields, String hashKey, String hashIv) {
        return checkMacValue(format(fields), hashKey, hashIv);
    }

    /** The {@code CheckMacValue} of fields that are already sorted and joined. */
    static String checkMacValue(String text, String hashKey, String hashIv) {
        String plain = "HashKey=" + hashKey + "&" + text + "&HashIV=" + hashIv;
        // ECPay URL-encodes as .NET does, which does not escape "!", "(" and ")". Java escapes them, so undo that.
        String encoded = URLEncoder.encode(plain, StandardCharsets.UTF_8)
                .replace("%21", "!")
                .replace("%28", "(")
                .replace("%29", ")");
        return Sha256.hex(encoded.toLowerCase(Locale.ROOT)).toUpperCase(Locale.ROOT);
    }

    /** The sorted text that a reply's {@code CheckMacValue} signs; null if it is missing or wrong. */
    static @Nullable String textIfSignatureValid(String reply, String hashKey, String hashIv) {
        // A value may contain "&" and "=", which parsing would garble. So first check the signature of the reply as it
        // came, whose fields were sorted in every sample that we have seen. If that fails, parse and sort.
        int end = reply.lastIndexOf(SIGNATURE_PREFIX);
        if (end >= 0) {
            String asItCame = reply.substring(0, end);
            String given = reply.substring(end + SIGNATURE_PREFIX.length()).strip();
            if (checkMacValue(asItCame, hashKey, hashIv).equals(given)) {
                return asItCame;
            }
        }
        Map<String, String> fields = new HashMap<>(parse(reply));
        String given = fields.remove("CheckMacValue");
        return checkMacValue(fields, hashKey, hashIv).equals(given) ? format(fields) : null;
    }

    /**
     * Parses form text; empty if it is malformed or repeats a field. Values are not decoded, because ECPay does not
     * always encode them.
     */
    static Map<String, String> parse(String text) {
        Map<String, String> fields = new HashMap<>();
        for (String part : text.strip().split("&", -1)) {
            Matcher field = FIELD.matcher(part);
            if (!field.matches() || fields.put(field.group(1), field.group(2)) != null) {
                return Map.of();
            }
        }
        return Map.copyOf(fields);
    }
}
