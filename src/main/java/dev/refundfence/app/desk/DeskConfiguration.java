package dev.refundfence.app.desk;

import dev.refundfence.app.desk.page.CurrentUser;
import dev.refundfence.app.desk.page.Language;
import dev.refundfence.app.desk.page.Messages;
import dev.refundfence.core.Sha256;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.io.Resource;
import org.springframework.http.CacheControl;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.LocaleResolver;
import org.springframework.web.servlet.config.annotation.ResourceHandlerRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;
import org.springframework.web.servlet.i18n.AcceptHeaderLocaleResolver;
import org.thymeleaf.spring6.view.ThymeleafViewResolver;
import org.webjars.WebJarVersionLocator;

/** Configures Spring MVC for the desk, the operators' web application. Nothing here affects a request outside {@code /desk}. */
@Configuration(proxyBeanMethods = false)
class DeskConfiguration implements WebMvcConfigurer {

    private static final String HTMX_LOCATION =
            "classpath:/" + new WebJarVersionLocator().fullPath("htmx.org", "dist/");

    @Bean
    static MessageSource messageSource() {
        return Messages.SOURCE;
    }

    @Bean
    LocaleResolver localeResolver() {
        return new AcceptHeaderLocaleResolver() {
            @Override
            public Locale resolveLocale(HttpServletRequest request) {
                return request.getAttribute(CurrentUser.ATTRIBUTE) == null
                        ? super.resolveLocale(request)
                        : Language.of(request).locale();
            }
        };
    }

    // Otherwise Thymeleaf takes the content type from the URL, and sends the error page of statement.txt as plain text.
    @Bean
    InitializingBean forceHtmlContentType(ObjectProvider<ThymeleafViewResolver> views) {
        return () -> views.ifAvailable(resolver -> resolver.setForceContentType(true));
    }

    // Browsers revalidate static files by an ETag of their content. Last-Modified would not work, because a
    // reproducible build gives the files of every release the same date.
    @Override
    public void addResourceHandlers(ResourceHandlerRegistry registry) {
        registry.addResourceHandler("/desk/static/*")
                .addResourceLocations("classpath:/desk/static/", HTMX_LOCATION)
                .setCacheControl(CacheControl.noCache())
                .setUseLastModified(false)
                .setEtagGenerator(DeskConfiguration::hash);
    }

    private static String hash(Resource file) {
        try {
            return Sha256.hex(file.getContentAsString(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(new HandlerMethodArgumentResolver() {
            @Override
            public boolean supportsParameter(MethodParameter parameter) {
                return parameter.getParameterType() == CurrentUser.class;
            }

            @Override
            public @Nullable Object resolveArgument(
                    MethodParameter parameter,
                    @Nullable ModelAndViewContainer page,
                    NativeWebRequest request,
                    @Nullable WebDataBinderFactory binders) {
                return request.getAttribute(CurrentUser.ATTRIBUTE, NativeWebRequest.SCOPE_REQUEST);
            }
        });
    }
}
