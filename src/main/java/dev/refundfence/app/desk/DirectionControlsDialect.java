package dev.refundfence.app.desk;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.IText;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;

/** Replaces Unicode's text direction controls with U+FFFD on every page. In text from outside they could make 1000 read as 0001. */
@Component
final class DirectionControlsDialect extends AbstractDialect implements IPostProcessorDialect {

    private static final Pattern DIRECTION_CONTROLS =
            Pattern.compile("[\\x{061C}\\x{200E}\\x{200F}\\x{202A}-\\x{202E}\\x{2066}-\\x{2069}]");

    DirectionControlsDialect() {
        super("visible text");
    }

    @Override
    public int getDialectPostProcessorPrecedence() {
        return 0;
    }

    @Override
    public Set<IPostProcessor> getPostProcessors() {
        return Set.of(new PostProcessor(TemplateMode.HTML, Replacer.class, 0));
    }

    /** Thymeleaf creates an instance for each page that it renders. */
    public static final class Replacer extends AbstractTemplateHandler {

        @Override
        public void handleText(IText text) {
            Matcher controls = DIRECTION_CONTROLS.matcher(text.getText());
            super.handleText(
                    controls.find() ? getContext().getModelFactory().createText(controls.replaceAll("\uFFFD")) : text);
        }
    }
}
