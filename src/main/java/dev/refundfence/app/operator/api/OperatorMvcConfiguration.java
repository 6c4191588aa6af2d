package dev.refundfence.app.operator.api;

import dev.refundfence.app.batch.BatchProblem;
import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.http.ProblemCode;
import dev.refundfence.http.RequestReader;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springdoc.core.filters.OpenApiMethodFilter;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.Order;
import org.springframework.web.bind.support.WebDataBinderFactory;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.method.support.HandlerMethodArgumentResolver;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Reads the request bodies of this package's controllers strictly (an unknown field is an error), and completes their OpenAPI document. A
 * controller marks its body with Swagger's {@link RequestBody}, because Spring's own annotation would parse it leniently.
 */
@Configuration(proxyBeanMethods = false)
@Order(0) // Before SignedPaths, which resolves the same annotation for the callers' API.
class OperatorMvcConfiguration implements WebMvcConfigurer, HandlerMethodArgumentResolver {

    @Override
    public void addArgumentResolvers(List<HandlerMethodArgumentResolver> resolvers) {
        resolvers.add(this);
    }

    @Override
    public boolean supportsParameter(MethodParameter parameter) {
        return isOperatorApi(parameter.getExecutable()) && parameter.hasParameterAnnotation(RequestBody.class);
    }

    @Override
    public Object resolveArgument(
            MethodParameter parameter,
            @Nullable ModelAndViewContainer view,
            NativeWebRequest request,
            @Nullable WebDataBinderFactory binders) {
        return RequestReader.readBody((HttpServletRequest) request.getNativeRequest(), parameter.getParameterType());
    }

    @Bean
    OpenApiMethodFilter operatorApiMethodFilter() {
        return OperatorMvcConfiguration::isOperatorApi;
    }

    @Bean
    ApiDocumentCustomizer operatorDocument(@Value("${server.servlet.context-path:}") String contextPath) {
        return new ApiDocumentCustomizer(
                "Refunds: the operator API",
                Stream.<ProblemCode[]>of(OperatorProblem.values(), BatchProblem.values(), Bulkhead.Refusal.values())
                        .flatMap(Stream::of)
                        .toList(),
                document -> addServerAndSecurity(document, contextPath));
    }

    private static void addServerAndSecurity(OpenAPI document, String contextPath) {
        document.servers(List.of(new Server().url(contextPath.isEmpty() ? "/" : contextPath)));
        for (String scheme : List.of("basic", "bearer")) {
            document.schemaRequirement(
                            scheme,
                            new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme(scheme))
                    .addSecurityItem(new SecurityRequirement().addList(scheme));
        }
    }

    private static boolean isOperatorApi(Executable method) {
        return method.getDeclaringClass().getPackageName().equals(OperatorMvcConfiguration.class.getPackageName());
    }
}
