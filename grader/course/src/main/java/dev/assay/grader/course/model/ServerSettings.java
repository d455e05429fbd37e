package dev.assay.grader.course.model;

import dev.assay.grader.input.io.Loopback;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The field {@code server} of the course file. It has no secrets.
 *
 * @param url where students reach the server, as a scheme, a host and an optional port without a final slash; empty
 *     for the loopback address on which it listens
 * @param staff in the order of the file; their ids differ in more than case
 * @param oidc empty if people sign in only with personal links
 */
public record ServerSettings(Optional<URI> url, List<Staff> staff, Optional<OpenId> oidc) {
    /** For a course file without the field. */
    public static final ServerSettings NONE = new ServerSettings(Optional.empty(), List.of(), Optional.empty());

    /** Copies the list. */
    public ServerSettings {
        staff = List.copyOf(staff);
    }

    /**
     * A member of staff who may sign in.
     *
     * @param labs the assignments that a marker may see; empty for all
     * @param sections the sections whose students a marker may see; empty for all
     */
    public record Staff(
            String id,
            Optional<String> name,
            Optional<String> email,
            Role role,
            List<String> labs,
            List<String> sections) {}

    /** What a member of staff may do. */
    public enum Role {
        INSTRUCTOR,
        MARKER;

        /** Its name in the course file. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * An OpenID Connect provider. The client's secret is in the environment variable {@code ASSAY_OIDC_SECRET}.
     *
     * @param claim the claim whose value must equal an id or address in the class list, or one of staff
     */
    public record OpenId(URI issuer, String clientId, String claim) {}

    /** Whether an address names this machine. No name is looked up. */
    public static boolean isLoopback(URI address) {
        return Loopback.isHostOf(address);
    }
}
