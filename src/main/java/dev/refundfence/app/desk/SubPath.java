package dev.refundfence.app.desk;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.thymeleaf.context.IWebContext;
import org.thymeleaf.dialect.AbstractDialect;
import org.thymeleaf.dialect.IPostProcessorDialect;
import org.thymeleaf.engine.AbstractTemplateHandler;
import org.thymeleaf.model.IOpenElementTag;
import org.thymeleaf.model.IProcessableElementTag;
import org.thymeleaf.model.IStandaloneElementTag;
import org.thymeleaf.postprocessor.IPostProcessor;
import org.thymeleaf.postprocessor.PostProcessor;
import org.thymeleaf.templatemode.TemplateMode;
import org.thymeleaf.web.servlet.IServletWebExchange;

/** Puts {@code server.servlet.context-path} before each link of a page. Code and templates know only addresses that begin with {@code /desk}. */
@Component
final class SubPath extends AbstractDialect implements IPostProcessorDialect {

    private static final List<String> LINKS = List.of("href", "src", "action", "formaction", "hx-get");

    SubPath() {
        super("sub-path");
    }

    /** The configured path, such as {@code /refunds}; empty if there is none. The request's own spelling of it is the sender's choice. */
    static String of(HttpServletRequest request) {
        return request.getServletContext().getContextPath();
    }

    @Override
    public int getDialectPostProcessorPrecedence() {
        return 0;
    }

    @Override
    public Set<IPostProcessor> getPostProcessors() {
        return Set.of(new PostProcessor(TemplateMode.HTML, Prefixer.class, 1));
    }

    /** Thymeleaf makes one for each page. */
    public static final class Prefixer extends AbstractTemplateHandler {

        @Override
        public void handleOpenElement(IOpenElementTag tag) {
            super.handleOpenElement(prefixed(tag));
        }

        @Override
        public void handleStandaloneElement(IStandaloneElementTag tag) {
            super.handleStandaloneElement(prefixed(tag));
        }

        private <T extends IProcessableElementTag> T prefixed(T tag) {
            T changed = tag;
            for (String link : LINKS) {
                String address = tag.getAttributeValue(link);
                if (address != null && address.startsWith("/desk")) {
                    var exchange = (IServletWebExchange) ((IWebContext) getContext()).getExchange();
                    String path = of((HttpServletRequest) exchange.getNativeRequestObject());
                    changed = getContext().getModelFactory().setAttribute(changed, link, path + address);
                }
            }
            return changed;
        }
    }
}
