package dev.refundfence.app.operator.api;

import dev.refundfence.app.limits.Bulkhead;
import dev.refundfence.app.operator.OperatorProblem;
import dev.refundfence.engine.db.Scope;
import dev.refundfence.http.ApiDocumentCustomizer;
import dev.refundfence.http.ProblemCode;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.lang.reflect.Executable;
import java.util.List;
import java.util.stream.Stream;
import org.springdoc.core.filters.OpenApiMethodFilter;
import org.springdoc.core.utils.SpringDocUtils;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Completes the OpenAPI document of this package's controllers. */
@Configuration(proxyBeanMethods = false)
class OperatorDocumentConfiguration {

    static {
        // It comes from the login, and is no parameter of the request.
        SpringDocUtils.getConfig().addRequestWrapperToIgnore(Scope.class);
    }

    @Bean
    OpenApiMethodFilter operatorApiMethodFilter() {
        return OperatorDocumentConfiguration::isOperatorApi;
    }

    @Bean
    ApiDocumentCustomizer operatorDocument(@Value("${server.servlet.context-path:}") String contextPath) {
        return new ApiDocumentCustomizer(
                "Refunds: the operator API",
                Stream.<ProblemCode[]>of(OperatorProblem.values(), Bulkhead.Rejection.values())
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
        return method.getDeclaringClass().getPackageName().equals(OperatorDocumentConfiguration.class.getPackageName());
    }
}
