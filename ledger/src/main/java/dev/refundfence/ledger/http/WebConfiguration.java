package dev.refundfence.ledger.http;

import dev.refundfence.http.SignedApiDocument;
import dev.refundfence.ledger.book.Refusal.Reason;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** Overrides of Spring MVC's defaults. */
@Configuration
class WebConfiguration implements WebMvcConfigurer {

    @Bean
    SignedApiDocument ledgerDocument() {
        return new SignedApiDocument("Ledger", List.of(Reason.values()));
    }

    /**
     * Responds with JSON regardless of the Accept header. A 406 would come after the booking, and report a failure although money moved.
     */
    @Override
    public void configureContentNegotiation(ContentNegotiationConfigurer negotiation) {
        negotiation.ignoreAcceptHeader(true).defaultContentType(MediaType.APPLICATION_JSON);
    }
}
