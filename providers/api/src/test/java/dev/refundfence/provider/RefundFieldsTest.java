package dev.refundfence.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.refundfence.refund.ProviderFields;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A wrong field is named by its path, however deep it lies. */
class RefundFieldsTest {
    private static final RefundFields DECLARED = RefundFields.of(Map.of(
            "store",
            new RefundFields.Text(3),
            "items",
            new RefundFields.ListOf(Map.of("quantity", new RefundFields.WholeNumber()), 2)));

    @Test
    void rejects_refund_options_with_an_unknown_name_or_a_wrong_type() {
        Map<String, Object> item = Map.of("quantity", 1);

        assertThat(error(Map.of("store", "abc", "items", List.of(item, item)))).isNull();
        assertThat(error(Map.of("store", "abcd")))
                .isEqualTo("provider_fields.store must be a string of 1 to 3 characters");
        assertThat(error(Map.of("items", item))).isEqualTo("provider_fields.items must be a list of 1 to 2 objects");
        assertThat(error(Map.of("items", List.of(item, item, item)))).contains("1 to 2 objects");
        assertThat(error(Map.of("items", List.of("shoe")))).isEqualTo("provider_fields.items[0] must be an object");
        assertThat(error(Map.of("items", List.of(item, Map.of("quantity", "1")))))
                .startsWith("provider_fields.items[1].quantity must be a whole number");
        assertThat(error(Map.of("items", List.of(Map.of("qty", 1)))))
                .startsWith("provider_fields.items[0].qty is not supported")
                .endsWith("the supported fields are quantity");
        assertThat(RefundFields.NONE.firstError(Map.of(), item)).contains("accepts no provider fields");
    }

    @Test
    void caller_cannot_pass_a_fraction_or_null_as_a_refund_option() {
        assertThatThrownBy(() -> error(Map.of("items", List.of(Map.of("quantity", 1.5)))))
                .hasMessageStartingWith("provider_fields.items[0].quantity must be");
        assertThatThrownBy(() -> error(Collections.singletonMap("store", null)))
                .hasMessageStartingWith("provider_fields.store must be");
    }

    private static String error(Map<String, Object> fields) {
        return DECLARED.firstError(Map.of(), ProviderFields.copyOf(fields));
    }
}
