package dev.assay.grader.course.read;

import dev.assay.grader.course.model.ServerSettings;
import dev.assay.grader.course.model.ServerSettings.OpenId;
import dev.assay.grader.course.model.ServerSettings.Role;
import dev.assay.grader.course.model.ServerSettings.Staff;
import dev.assay.grader.input.io.JsonValue;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Reads and checks the field {@code server} of a course file. */
final class ServerJson {
    private static final Pattern WORD = Pattern.compile("[^\\s\\p{Cc}]{1,200}");
    private static final Pattern LINE = Pattern.compile("(?=.*\\S)\\P{Cc}+");
    private static final Set<String> NAME_CLAIMS =
            Set.of("name", "given_name", "family_name", "middle_name", "nickname");
    private static final URI PLACEHOLDER = URI.create("http://localhost");

    private ServerJson() {}

    /** @param assignments the names in the course file's {@code labs} */
    static ServerSettings read(JsonValue server, Set<String> assignments) {
        server.only("url", "staff", "oidc");
        Set<String> ids = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        return new ServerSettings(
                server.get("url").optional().map(ServerJson::origin),
                server.get("staff")
                        .optional()
                        .map(all -> all.list(one -> staff(one, ids, assignments)))
                        .orElse(List.of()),
                server.get("oidc").optional().map(ServerJson::openId));
    }

    private static Staff staff(JsonValue json, Set<String> ids, Set<String> assignments) {
        json.only("id", "name", "email", "role", "labs", "sections");
        String id = json.get("id").string(WORD, "an id without spaces");
        if (!ids.add(id)) {
            json.get("id").reject("is listed twice; the case of an id does not matter");
        }
        Role role = json.get("role").oneOf(Role.values(), Role::word);
        List<String> labs = scope(json.get("labs"), role);
        if (!assignments.containsAll(labs)) {
            json.get("labs").expected("names from the course's labs, which are " + assignments);
        }
        return new Staff(
                id,
                json.get("name").optional().map(name -> name.string(LINE, "one line of text")),
                json.get("email").optional().map(email -> email.string(WORD, "an email address")),
                role,
                labs,
                scope(json.get("sections"), role));
    }

    /** An empty list would read as "nothing" and mean "everything", so it is refused. */
    private static List<String> scope(JsonValue json, Role role) {
        if (json.optional().isEmpty()) {
            return List.of();
        }
        List<String> names =
                json.isList() ? json.list(one -> one.string(LINE, "a name")) : List.of(json.string(LINE, "a name"));
        if (role == Role.INSTRUCTOR) {
            json.reject("has no effect, because an instructor sees everything; remove it, or use the role marker");
        } else if (names.isEmpty()) {
            json.reject("is empty; name at least one, or remove the field to allow all");
        }
        return names;
    }

    private static OpenId openId(JsonValue json) {
        json.only("issuer", "clientId", "claim");
        String claim = json.get("claim").string(WORD, "the name of a claim, such as email");
        if (NAME_CLAIMS.contains(claim)) {
            json.get("claim").reject("is a name, which people can share or change; use a claim with an id or address");
        }
        return new OpenId(
                address(json.get("issuer")),
                json.get("clientId").string(LINE, "the client's id at the provider"),
                claim);
    }

    /** The address as a browser sends it in the header {@code Origin}. */
    private static URI origin(JsonValue json) {
        URI url = address(json);
        if (!url.getPath().isEmpty() && !url.getPath().equals("/")) {
            json.expected("an address without a path, such as https://cs101.example.edu");
        }
        int defaultPort = url.getScheme().equals("https") ? 443 : 80;
        String port = url.getPort() == -1 || url.getPort() == defaultPort ? "" : ":" + url.getPort();
        return URI.create(url.getScheme() + "://" + url.getHost().toLowerCase(Locale.ROOT) + port);
    }

    private static URI address(JsonValue json) {
        Optional<URI> address = parse(json.string()).filter(ServerJson::isSafe);
        if (address.isEmpty()) {
            json.expected("an https address, such as https://cs101.example.edu; http is only for localhost");
        }
        return address.orElse(PLACEHOLDER);
    }

    private static boolean isSafe(URI url) {
        boolean isPlain = url.getUserInfo() == null && url.getQuery() == null && url.getFragment() == null;
        boolean isPrivate =
                "https".equals(url.getScheme()) || ("http".equals(url.getScheme()) && ServerSettings.isLoopback(url));
        return url.getHost() != null && isPlain && isPrivate;
    }

    private static Optional<URI> parse(String text) {
        try {
            return Optional.of(new URI(text));
        } catch (URISyntaxException notAnAddress) {
            return Optional.empty();
        }
    }
}
