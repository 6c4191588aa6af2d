package dev.refundfence.services;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Tries the possible sources of a Temporal server in order, and reports the choice. */
final class TemporalSearch {
    private TemporalSearch() {}

    static TemporalServer find(Progress progress, TemporalPlace place) {
        Optional<TemporalServer> given = given(progress, System.getenv());
        if (given.isPresent()) {
            return given.get();
        }
        Optional<TemporalServer> onPath =
                Processes.onPath("temporal").flatMap(program -> run(progress, place, program, "from the PATH"));
        if (onPath.isPresent()) {
            return onPath.get();
        }
        Optional<TemporalServer> downloaded =
                download(progress).flatMap(program -> run(progress, place, program, "from conda-forge"));
        if (downloaded.isPresent()) {
            return downloaded.get();
        }
        if (System.getenv("NO_EMBEDDED_SERVERS") != null) {
            throw new ServiceMissingException("no temporal CLI works here, and NO_EMBEDDED_SERVERS is set");
        }
        TemporalServer server = InJvmTemporal.start(place.port());
        progress.say(
                "temporal: at " + server.address() + ", the test server inside this JVM: in memory, no UI, no list of"
                        + " workflows, no reset, rate limits not kept. For all of these put the temporal CLI on the PATH.");
        return server;
    }

    /** The server at {@code TEMPORAL_ADDRESS}, if set. If it is unreachable this throws, and no other source is tried. */
    static Optional<TemporalServer> given(Progress progress, Map<String, String> environment) {
        String address = environment.getOrDefault("TEMPORAL_ADDRESS", "");
        if (address.isBlank()) {
            return Optional.empty();
        }
        String namespace = environment.getOrDefault("TEMPORAL_NAMESPACE", "default");
        progress.say("temporal: " + address + ", namespace " + namespace + ", given by TEMPORAL_ADDRESS");
        if (environment.keySet().stream()
                .anyMatch(name -> name.startsWith("TEMPORAL_TLS") || name.equals("TEMPORAL_API_KEY"))) {
            // The probe does not support TLS, so an administrator must register the search attributes.
            progress.say("temporal: its namespace must know the search attributes " + TemporalServer.SEARCH_ATTRIBUTES);
            return Optional.of(new TemporalServer(address, namespace, null, () -> {}));
        }
        TemporalProbe probe = new TemporalProbe(address, namespace);
        if (!probe.awaitNamespace(Duration.ofSeconds(5), () -> true)) {
            throw new ServiceMissingException(
                    "no Temporal server with the namespace " + namespace + " answers at " + address
                            + " (TEMPORAL_ADDRESS, TEMPORAL_NAMESPACE). Start it, or unset TEMPORAL_ADDRESS to have one started.");
        }
        probe.registerSearchAttributes();
        return Optional.of(new TemporalServer(address, namespace, environment.get("TEMPORAL_UI_URL"), () -> {}));
    }

    private static Optional<TemporalServer> run(Progress progress, TemporalPlace place, Path program, String source) {
        try {
            long began = System.nanoTime();
            TemporalServer server = TemporalProcess.start(program, place);
            progress.started(
                    began,
                    "temporal: at " + server.address() + ", " + source
                            + server.uiUrl().map(url -> ", UI " + url).orElse(", without UI"));
            return Optional.of(server);
        } catch (ServiceMissingException e) {
            progress.say("temporal: skipped " + program + ": " + e.getMessage());
            return Optional.empty();
        }
    }

    private static Optional<Path> download(Progress progress) {
        try {
            Optional<Path> program = CondaForge.TEMPORAL.program(progress);
            if (program.isEmpty()) {
                progress.say("temporal: skipped conda-forge: " + CondaForge.NO_INSTALLER);
            }
            return program;
        } catch (ServiceMissingException e) {
            progress.say("temporal: skipped conda-forge: " + e.getMessage());
            return Optional.empty();
        }
    }
}
