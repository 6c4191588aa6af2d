package dev.refundfence.http.settings;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The variables that Kubernetes gives every pod for each Service of its namespace. Those of a Service named {@code refunds-db}, such as
 * {@code REFUNDS_DB_PORT=tcp://10.0.0.7:3306}, look like our settings.
 */
public final class ServiceLinks {

    private static final String NAME =
            ".*_(SERVICE_HOST|SERVICE_PORT(_.+)?|PORT_\\d+_(TCP|UDP|SCTP)(_PROTO|_PORT|_ADDR)?)";

    private ServiceLinks() {}

    /** Hides those that begin with {@code prefix} from binding. A placeholder such as {@code ${REFUNDS_DB_SERVICE_HOST}} still finds them. */
    public static void hide(ConfigurableEnvironment environment, String prefix) {
        String sourceName = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
        if (!(environment.getPropertySources().get(sourceName) instanceof SystemEnvironmentPropertySource source)) {
            return;
        }
        Map<String, Object> links = new HashMap<>();
        Map<String, Object> others = new HashMap<>();
        source.getSource().forEach((name, value) -> {
            boolean isOurs = name.startsWith(prefix.toUpperCase(Locale.ROOT) + "_");
            (isOurs && isLink(name, value.toString()) ? links : others).put(name, value);
        });
        if (links.isEmpty()) {
            return;
        }
        environment.getPropertySources().replace(sourceName, new SystemEnvironmentPropertySource(sourceName, others));
        // This source cannot list its names, so no map of settings gets an entry from it.
        environment.getPropertySources().addLast(new PropertySource<>("serviceLinks", links) {
            @Override
            public @Nullable Object getProperty(String name) {
                return links.get(name);
            }
        });
    }

    static boolean isLink(String name, String value) {
        return name.matches(NAME) || (name.endsWith("_PORT") && value.matches("(tcp|udp|sctp)://.*"));
    }
}
