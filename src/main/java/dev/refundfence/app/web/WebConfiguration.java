package dev.refundfence.app.web;

import dev.refundfence.http.ProblemWriter;
import dev.refundfence.http.RequestProblem;
import dev.refundfence.http.StrictMvcConfiguration;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.web.SecurityFilterChain;

/** Turns on {@code @PreAuthorize}, and guards the paths that belong to neither API nor the desk. */
@Configuration(proxyBeanMethods = false)
@EnableMethodSecurity
@Import({StrictMvcConfiguration.class, HandlerRules.class, SecurityProblems.class})
public class WebConfiguration {

    /** The order of the filter chains that have paths of their own. */
    public static final int BEFORE_OTHER_PATHS = 0;

    /** Nobody logs in here, so a handler is reachable only with {@code permitAll()}, as the webhooks' is. */
    @Bean
    @Order(Ordered.LOWEST_PRECEDENCE)
    SecurityFilterChain otherPaths(HttpSecurity http, HandlerRules rules) {
        return forPrograms(http)
                .headers(AbstractHttpConfigurer::disable)
                .authorizeHttpRequests(requests -> requests.dispatcherTypeMatchers(DispatcherType.ERROR)
                        .permitAll()
                        .requestMatchers("/error")
                        .permitAll()
                        .anyRequest()
                        .access(rules.forAnybody()))
                .build();
    }

    /** Configures a filter chain for API clients: no sessions or cookies, and a JSON error response when access is denied. */
    public static HttpSecurity forPrograms(HttpSecurity http) {
        return http.csrf(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .sessionManagement(session -> session.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                .exceptionHandling(rejections -> rejections
                        .authenticationEntryPoint((request, response, rejected) -> deny(response))
                        .accessDeniedHandler((request, response, rejected) -> deny(response)));
    }

    private static void deny(HttpServletResponse response) throws IOException {
        ProblemWriter.write(
                response, RequestProblem.ACCESS_DENIED.toProblem("you do not have access to this endpoint"));
    }
}
