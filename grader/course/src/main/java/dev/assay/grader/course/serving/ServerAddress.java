package dev.assay.grader.course.serving;

import dev.assay.grader.course.model.ServerSettings;
import dev.assay.grader.course.store.ClassStore;
import java.net.URI;

/** Remembers where the server has last listened, so that invitations lead there if the course declares no address. */
public record ServerAddress(ClassStore store) {
    /** The port on which {@code assay serve} listens unless it is given another. */
    public static final int DEFAULT_PORT = 8080;

    private static final String SETTING = "server address";

    /** Records the address of a server that has started. */
    public void record(URI address) {
        store.history().record("", SETTING, address.toString());
    }

    /** The declared address, or else the last recorded one, or else the default port on this machine. */
    public URI of(ServerSettings settings) {
        return settings.url()
                .orElseGet(() ->
                        URI.create(store.history().setting("", SETTING).orElse("http://127.0.0.1:" + DEFAULT_PORT)));
    }
}
