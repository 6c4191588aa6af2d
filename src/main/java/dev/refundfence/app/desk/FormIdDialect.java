package dev.refundfence.app.desk;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.AttributeValueQuotes;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;

/** Adds a hidden field with a random ID to every form that changes something. {@link RepeatedForms} recognizes a repeat by it. */
@Component
final class FormIdDialect extends AbstractDialect implements IPostProcessorDialect {

    static final String FIELD = "_form";

    // These forms change no business data, and must work while the database rejects writes.
    private static final Pattern EXEMPT_ACTION =
            Pattern.compile(".*/desk/(find|many/results|zone|login|login/language|logout)");

    FormIdDialect() {
        super("form IDs");
    }

    @Override
    public int getDialectPostProcessorPrecedence() {
        return 0;
    }

    @Override
    public Set<IPostProcessor> getPostProcessors() {
        return Set.of(new PostProcessor(TemplateMode.HTML, FieldAdder.class, 1));
    }

    /** Thymeleaf creates an instance for each page that it renders. */
    public static final class FieldAdder extends AbstractTemplateHandler {

        @Override
        public void handleOpenElement(IOpenElementTag tag) {
            super.handleOpenElement(tag);
            if (tag.getElementCompleteName().equals("form")
                    && "post".equals(tag.getAttributeValue("method"))
                    && !EXEMPT_ACTION.matcher(tag.getAttributeValue("action")).matches()) {
                var field = Map.of(
                        "type",
                        "hidden",
                        "name",
                        FIELD,
                        "value",
                        UUID.randomUUID().toString());
                handleStandaloneElement(getContext()
                        .getModelFactory()
                        .createStandaloneElementTag("input", field, AttributeValueQuotes.DOUBLE, false, false));
            }
        }
    }
}
