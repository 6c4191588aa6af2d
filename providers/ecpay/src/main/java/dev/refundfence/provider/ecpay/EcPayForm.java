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

/** Writes, signs and reads the form text in which ECPay takes requests and answers a refund. */
final class EcPayForm {

    private static final Pattern FIELD = Pattern.compile("(\\w+)=(.*)");

    private EcPayForm() {}

    /** The fields in the order of their names, whatever the case. No value that we send needs encoding. */
    static String text(Map<String, String> fields) {
        return fields.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(String.CASE_INSENSITIVE_ORDER))
                .map(field -> field.getKey() + "=" + field.getValue())
                .collect(Collectors.joining("&"));
    }

    /** The {@code CheckMacValue} of these fields. */
    static String checkMacValue(Map<String, String> fields, String hashKey, String hashIv) {
        String plain = "HashKey=" + hashKey + "&" + text(fields) + "&HashIV=" + hashIv;
        // ECPay encodes as .NET does, which leaves three more characters alone than Java.
        String encoded = URLEncoder.encode(plain, StandardCharsets.UTF_8)
                .replace("%21", "!")
                .replace("%28", "(")
                .replace("%29", ")");
        return Sha256.hex(encoded.toLowerCase(Locale.ROOT)).toUpperCase(Locale.ROOT);
    }

    /** Empty if the text is no form or repeats a field. Values are not decoded, because ECPay does not always encode them. */
    static Map<String, String> fields(String text) {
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
