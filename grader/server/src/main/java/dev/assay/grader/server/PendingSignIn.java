package dev.assay.grader.server;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sign-in that has gone to the identity provider and not yet returned. The browser keeps it in a cookie, which ties
 * the answer to that browser, and leaves the server nothing to store for visitors whom it does not know.
 *
 * @param next the page to open afterwards
 */
record PendingSignIn(State state, Nonce nonce, CodeVerifier verifier, String next) {
    /** Browsers drop a cookie of more than 4 kB. */
    private static final int MAX_NEXT_CHARS = 500;

    private static final Pattern COOKIE = Pattern.compile("([\\w-]{43})\\.([\\w-]{43})\\.([\\w-]{43})\\.([\\w-]*)");

    /** Draws 256 random bits for each of the three values. */
    static PendingSignIn create(String next) {
        return new PendingSignIn(
                new State(), new Nonce(), new CodeVerifier(), next.length() > MAX_NEXT_CHARS ? "/" : next);
    }

    /** Reads the result of {@link #toCookie}; empty for any other text. */
    static Optional<PendingSignIn> fromCookie(String text) {
        Matcher parts = COOKIE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new PendingSignIn(
                new State(parts.group(1)),
                new Nonce(parts.group(2)),
                new CodeVerifier(parts.group(3)),
                new Base64URL(parts.group(4)).decodeToString()));
    }

    String toCookie() {
        return String.join(
                ".",
                state.getValue(),
                nonce.getValue(),
                verifier.getValue(),
                Base64URL.encode(next).toString());
    }
}
