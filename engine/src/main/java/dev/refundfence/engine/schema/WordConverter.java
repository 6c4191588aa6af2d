package dev.refundfence.engine.schema;

import dev.refundfence.core.LowerCaseEnum;
import org.jooq.impl.AbstractConverter;
import org.jooq.impl.EnumConverter;

/** Stores an enum's constants in lower case. Null stays null. Thread-safe. */
public final class WordConverter<E extends Enum<E> & LowerCaseEnum> extends AbstractConverter<String, E> {
    private static final long serialVersionUID = 1L;

    public WordConverter(Class<E> type) {
        super(String.class, type);
    }

    /** Throws {@link IllegalArgumentException} for an unknown word, which jOOQ's {@link EnumConverter} would read as null. */
    @Override
    public E from(String word) {
        return word == null ? null : LowerCaseEnum.parse(toType(), word);
    }

    @Override
    public String to(E constant) {
        return constant == null ? null : constant.word();
    }
}
