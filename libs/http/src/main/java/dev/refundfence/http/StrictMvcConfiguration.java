package dev.refundfence.http;

import dev.refundfence.core.LowerCaseEnum;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.converter.ConverterFactory;
import org.springframework.format.Formatter;
import org.springframework.format.FormatterRegistry;
import org.springframework.http.converter.HttpMessageConverters;
import org.springframework.http.converter.HttpMessageNotReadableException;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.ServletRequestBindingException;
import org.springframework.web.bind.WebDataBinder;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.InitBinder;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.handler.HandlerExceptionResolverComposite;
import org.springframework.web.servlet.support.ExtendedServletRequestDataBinder;

/** Makes Spring MVC's ordinary annotations strict for every controller, because an amount or a filter must never be guessed. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication
@Import({HandlerLookup.class, StrictMvcConfiguration.RecordBinding.class})
public class StrictMvcConfiguration implements WebMvcConfigurer {

    @Override
    public void configureMessageConverters(HttpMessageConverters.ServerBuilder converters) {
        converters.addCustomConverter(new StrictJsonConverter());
    }

    @Override
    public void addFormatters(FormatterRegistry registry) {
        registry.addConverterFactory(new EnumWords());
    }

    @Override
    public void addInterceptors(InterceptorRegistry registry) {
        // After StrictQuery.
        registry.addInterceptor(new IdempotencyKeyCheck()).order(1);
    }

    /** Uses up the nonce of an invalid request whose controller would have recorded it. A replay is then rejected as a replay. */
    @Override
    public void extendHandlerExceptionResolvers(List<HandlerExceptionResolver> resolvers) {
        var others = new HandlerExceptionResolverComposite();
        others.setExceptionResolvers(List.copyOf(resolvers));
        resolvers.addFirst((request, response, handler, failure) -> {
            boolean isRejection =
                    failure instanceof ErrorResponse || failure instanceof HttpMessageNotReadableException;
            if (isRejection
                    && request.getAttribute(RequestNonce.ATTRIBUTE) instanceof RequestNonce nonce
                    && !nonce.wasChecked()) {
                try {
                    nonce.recordOrReject();
                } catch (RuntimeException replayOrOutage) {
                    return others.resolveException(request, response, handler, replayOrOutage);
                }
            }
            return null;
        });
    }

    /** Fills a record only from the parameters and path variables that have its components' names, and reads numbers strictly. */
    @ControllerAdvice
    static class RecordBinding {

        @InitBinder
        void restrict(WebDataBinder binder, HttpServletRequest request) throws ServletRequestBindingException {
            // Spring would treat a name such as amount[x] as a property path, and fail.
            if (binder.getTargetType() != null
                    && request.getParameterMap().keySet().stream().anyMatch(name -> name.contains("["))) {
                throw new ServletRequestBindingException("parameter names must not contain brackets");
            }
            // Spring would read "1 2" as 12, and "0x10" as 16.
            binder.addCustomFormatter(new Decimal<>(Long::valueOf), Long.class, long.class);
            binder.addCustomFormatter(new Decimal<>(Integer::valueOf), Integer.class, int.class);
            binder.setDeclarativeBinding(true);
            // Otherwise "!caller" stands in for "caller", unseen by the checks of that parameter.
            binder.setFieldDefaultPrefix(null);
            if (binder instanceof ExtendedServletRequestDataBinder withHeaders) {
                // Otherwise a header "Amount", which no signature covers, stands in for the parameter "amount".
                withHeaders.setHeaderPredicate(header -> false);
            }
        }
    }

    private record Decimal<T extends Number>(Function<String, T> parser) implements Formatter<T> {

        @Override
        public T parse(String text, Locale locale) {
            return parser.apply(text);
        }

        @Override
        public String print(T number, Locale locale) {
            return number.toString();
        }
    }

    /** Reads {@code manual_review} as {@code MANUAL_REVIEW}. An empty text is null, as for every enum in Spring. */
    private static final class EnumWords implements ConverterFactory<String, LowerCaseEnum> {

        @Override
        @SuppressWarnings("NullAway") // It does not see that the converter's result is declared nullable.
        public <T extends LowerCaseEnum> Converter<String, @Nullable T> getConverter(Class<T> type) {
            return word -> word.isEmpty()
                    ? null
                    : Stream.of(type.getEnumConstants())
                            .filter(constant -> constant.name().equalsIgnoreCase(word))
                            .findAny()
                            .orElseThrow(() -> new IllegalArgumentException("no such " + type.getSimpleName()));
        }
    }
}
