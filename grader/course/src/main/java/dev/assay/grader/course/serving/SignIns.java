package dev.assay.grader.course.serving;

import dev.assay.grader.course.Refusal;
import dev.assay.grader.course.model.Credential;
import dev.assay.grader.course.model.Credential.Kind;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.Credentials;
import dev.assay.grader.input.io.Sha256;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * Issues and checks the secrets of links, sessions and tokens. Each has 256 random bits, and only its SHA-256 is
 * stored, so a copy of the database lets nobody in. A secret yields a key, and {@link Members} decides whether that key
 * still has access. Nothing is cached, so a revocation by another process applies at once.
 */
public final class SignIns {
    /** How long the link that {@code assay serve} prints works. */
    public static final Duration SHORT_LINK_LIFETIME = Duration.ofMinutes(15);

    /** How long a session lasts whose owner can simply sign in again. */
    public static final Duration SESSION_LIFETIME = Duration.ofDays(30);

    /** How long a session from a staff link lasts. That link is spent, so the session has to last for a term. */
    public static final Duration MAX_SESSION_LIFETIME = Duration.ofDays(150);

    /** A further session ends the oldest one. */
    static final int MAX_SESSIONS = 20;

    private static final int SECRET_BYTES = 32;

    private final SecureRandom random = new SecureRandom();
    private final Credentials credentials;
    private final InstantSource clock;

    /** A new secret, and what may be stored of it. */
    record Issued(String secret, Credential credential) {}

    /** The sign-ins of the course in a store. */
    public SignIns(ClassStore store, InstantSource clock) {
        this.credentials = store.credentials();
        this.clock = clock;
    }

    /** The address of a link. Browsers send no fragment, so the secret reaches no log, and a preview spends nothing. */
    public static String linkUrl(URI server, String secret) {
        return server.resolve("/sign-in") + "#" + secret;
    }

    /** The secret in a link's address, or the text itself if it is only the secret. */
    public static String secretOf(String link) {
        return link.substring(link.lastIndexOf('#') + 1).strip();
    }

    /** The key of the owner of a session; empty if it is unknown, has expired or was closed. */
    public Optional<String> keyOfSession(String secret) {
        return find(secret, Kind.SESSION).map(Credential::account);
    }

    /** The key of the owner of a token; empty if it is unknown or was revoked. */
    public Optional<String> keyOfToken(String secret) {
        return find(secret, Kind.TOKEN).map(Credential::account);
    }

    /** Starts a session for a person who has proved who they are, and returns its secret. */
    public String openSession(String key) {
        Issued session = issue(Kind.SESSION, key, "", Optional.of(SESSION_LIFETIME));
        credentials.add(session.credential());
        prune(session);
        return session.secret();
    }

    private void prune(Issued session) {
        credentials.prune(session.credential(), MAX_SESSIONS - 1);
    }

    /** Ends a session, if it exists. */
    public void closeSession(String secret) {
        find(secret, Kind.SESSION).ifPresent(session -> credentials.remove(session.digest()));
    }

    /**
     * Signs in with the secret of a link, which spends a staff link.
     *
     * @return the new session's secret; empty if the link is unknown, replaced, spent or expired, or its owner has left
     * @throws Refusal if its owner has opened {@link #MAX_SESSIONS} sessions within the last minute
     */
    public Optional<String> redeem(String linkSecret, Members members) {
        Optional<Credential> link = find(linkSecret, Kind.LINK, Kind.STAFF_LINK, Kind.SHORT_LINK)
                .filter(one -> members.withKey(one.account()).isPresent());
        if (link.isEmpty()) {
            return Optional.empty();
        }
        String key = link.get().account();
        Instant minuteAgo = clock.instant().minusSeconds(60);
        long recent = credentials.of(key, Kind.SESSION).stream()
                .filter(session -> session.createdAt().isAfter(minuteAgo))
                .count();
        if (recent >= MAX_SESSIONS) {
            throw new Refusal(Refusal.Topic.STUDENT, "This account has signed in too often. Try again in a minute.");
        }
        Duration lifetime = link.get().kind() == Kind.STAFF_LINK ? MAX_SESSION_LIFETIME : SESSION_LIFETIME;
        Issued session = issue(Kind.SESSION, key, "", Optional.of(lifetime));
        if (!credentials.redeem(link.get(), session.credential())) {
            return Optional.empty();
        }
        prune(session);
        return Optional.of(session.secret());
    }

    /**
     * Finds the member behind a user whom an identity provider has authenticated. The first sign-in matches the claim,
     * and binds the subject to that member. From then on only the subject counts, so a user keeps their work when their
     * address changes, and a person who is later given that address does not get it.
     *
     * @param claim the value of the configured claim; empty if the provider sent none that can be trusted
     * @return empty if the user is no member, or the member is bound to another subject
     */
    public Optional<Member> identify(String issuer, String subject, Optional<String> claim, Members members) {
        Optional<Member> bound = credentials.boundAccount(issuer, subject).flatMap(members::withKey);
        if (bound.isPresent()) {
            return bound;
        }
        claim.flatMap(members::withClaim)
                .filter(member -> members.keysOf(member).stream().noneMatch(key -> credentials.isBound(issuer, key)))
                .ifPresent(member -> credentials.bind(issuer, subject, member.key()));
        return credentials.boundAccount(issuer, subject).flatMap(members::withKey);
    }

    /** Stores a link that works once within {@link #SHORT_LINK_LIFETIME}, and returns its secret. */
    public String shortLink(String key) {
        return store(issue(Kind.SHORT_LINK, key, "", Optional.of(SHORT_LINK_LIFETIME)));
    }

    /** Stores a token for the API, which works until it is revoked, and returns its secret. */
    public String createToken(String key, String label) {
        return store(issue(Kind.TOKEN, key, label, Optional.empty()));
    }

    /** A member's tokens, newest first. */
    public List<Credential> tokens(Member owner, Members members) {
        return members.keysOf(owner).stream()
                .flatMap(key -> credentials.of(key, Kind.TOKEN).stream())
                .sorted(Comparator.comparing(Credential::createdAt).reversed().thenComparing(Credential::digest))
                .toList();
    }

    /** Revokes the token with this digest, and returns false if the member has no such token. */
    public boolean revokeToken(Member owner, String digest, Members members) {
        boolean isOwn =
                tokens(owner, members).stream().anyMatch(token -> token.digest().equals(digest));
        if (isOwn) {
            credentials.revoke(digest);
        }
        return isOwn;
    }

    /** Makes a member's link for an invitation, without storing it. */
    Issued issueLink(Member member) {
        return issue(member instanceof Member.Staff ? Kind.STAFF_LINK : Kind.LINK, member.key(), "", Optional.empty());
    }

    /** The invitation link with this secret, even if it was spent; empty if it was replaced or never stored. */
    Optional<Credential> invitation(String secret) {
        return find(secret, Kind.LINK, Kind.STAFF_LINK);
    }

    private Issued issue(Kind kind, String key, String label, Optional<Duration> lifetime) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        // Unlike Base64, this never starts with a dash, and a double click selects all of it.
        String secret = HexFormat.of().formatHex(bytes);
        Instant now = clock.instant();
        return new Issued(secret, new Credential(digest(secret), kind, key, label, now, lifetime.map(now::plus)));
    }

    private String store(Issued issued) {
        credentials.add(issued.credential());
        return issued.secret();
    }

    private Optional<Credential> find(String secret, Kind... kinds) {
        return credentials
                .find(digest(secret))
                .filter(one -> List.of(kinds).contains(one.kind()) && one.isValidAt(clock.instant()));
    }

    private static String digest(String secret) {
        return Sha256.hex(secret.getBytes(StandardCharsets.UTF_8));
    }
}
