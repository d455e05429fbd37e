package dev.assay.grader.server;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.GeneralException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.ClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.ServerSettings;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * The authorization code flow of OpenID Connect Core 1.0, section 3.1, with PKCE. It asks for the provider's endpoints
 * on first use, so that the server starts, and personal links work, while the provider is down.
 */
final class OpenIdClient {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int MAX_KEY_SET_BYTES = 1 << 20;
    private static final String EMAIL = UserInfo.EMAIL_CLAIM_NAME;

    private final ServerSettings.OpenId settings;
    private final ClientID clientId;
    private final Optional<Secret> secret;
    private volatile Provider discovered;

    /**
     * A user whom the provider has authenticated.
     *
     * @param claim the value of the configured claim; empty if it is missing, or is an unverified address
     */
    record User(String subject, Optional<String> claim) {}

    private record Provider(OIDCProviderMetadata metadata, IDTokenValidator validator) {}

    /** The secret is empty for a public client, which PKCE alone protects. */
    OpenIdClient(ServerSettings.OpenId settings, Optional<String> secret) {
        this.settings = settings;
        this.clientId = new ClientID(settings.clientId());
        this.secret = secret.map(Secret::new);
    }

    ServerSettings.OpenId settings() {
        return settings;
    }

    /**
     * The provider's page to which the browser goes.
     *
     * @throws IOException if the provider cannot be reached or used; the message is for staff
     */
    URI signInPage(PendingSignIn pending, URI returnAddress) throws IOException {
        OIDCProviderMetadata metadata = provider().metadata();
        Scope scope = new Scope("openid");
        for (String wanted : List.of("email", "profile")) {
            if (metadata.getScopes() == null || metadata.getScopes().contains(wanted)) {
                scope.add(wanted);
            }
        }
        return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, returnAddress)
                .endpointURI(secure(metadata.getAuthorizationEndpointURI(), "authorization_endpoint"))
                .state(pending.state())
                .nonce(pending.nonce())
                .codeChallenge(pending.verifier(), CodeChallengeMethod.S256)
                .build()
                .toURI();
    }

    /**
     * Redeems a code, and checks the ID token's signature, issuer, audience, expiry and nonce.
     *
     * @throws IOException if the provider cannot be reached, refuses, or answers wrongly; the message is for staff
     */
    User user(String code, PendingSignIn pending, URI returnAddress) throws IOException {
        Provider provider = provider();
        try {
            OIDCTokens tokens = tokens(
                    provider.metadata(),
                    new AuthorizationCodeGrant(new AuthorizationCode(code), returnAddress, pending.verifier()));
            IDTokenClaimsSet idToken = provider.validator().validate(tokens.getIDToken(), pending.nonce());
            boolean isComplete = idToken.getClaim(settings.claim()) != null
                    && (!settings.claim().equals(EMAIL) || verification(idToken).isPresent());
            ClaimsSet claims = isComplete || provider.metadata().getUserInfoEndpointURI() == null
                    ? idToken
                    : userInfo(provider.metadata(), tokens, idToken);
            return new User(idToken.getSubject().getValue(), trustedClaim(claims));
        } catch (GeneralException | BadJOSEException | JOSEException e) {
            throw new IOException("the provider's answer is invalid: " + e.getMessage(), e);
        }
    }

    private OIDCTokens tokens(OIDCProviderMetadata metadata, AuthorizationCodeGrant grant)
            throws IOException, GeneralException {
        URI endpoint = secure(metadata.getTokenEndpointURI(), "token_endpoint");
        List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
        TokenRequest.Builder request;
        if (secret.isEmpty()) {
            request = new TokenRequest.Builder(endpoint, clientId, grant);
        } else if (methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)) {
            request = new TokenRequest.Builder(endpoint, new ClientSecretBasic(clientId, secret.get()), grant);
        } else {
            request = new TokenRequest.Builder(endpoint, new ClientSecretPost(clientId, secret.get()), grant);
        }
        TokenResponse response = OIDCTokenResponseParser.parse(
                limited(request.build().toHTTPRequest()).send());
        if (!response.indicatesSuccess()) {
            throw new IOException("the provider refused the code (%s); if this repeats, check clientId and %s%s"
                    .formatted(
                            describe(response.toErrorResponse().getErrorObject()),
                            OpenIdRoutes.SECRET_VARIABLE,
                            secret.isEmpty() ? ", which is not set" : ""));
        }
        if (response.toSuccessResponse().getTokens() instanceof OIDCTokens tokens && tokens.getIDToken() != null) {
            return tokens;
        }
        throw new IOException("the provider sent no ID token");
    }

    /** Many providers leave the claims of the scopes out of the ID token, as section 5.4 allows. */
    private static UserInfo userInfo(OIDCProviderMetadata metadata, OIDCTokens tokens, IDTokenClaimsSet idToken)
            throws IOException, GeneralException {
        URI endpoint = secure(metadata.getUserInfoEndpointURI(), "userinfo_endpoint");
        UserInfoResponse response =
                UserInfoResponse.parse(limited(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest())
                        .send());
        if (!response.indicatesSuccess()) {
            throw new IOException("the provider refused to describe the user (%s)"
                    .formatted(describe(response.toErrorResponse().getErrorObject())));
        }
        UserInfo info = response.toSuccessResponse().getUserInfo();
        if (info == null || !info.getSubject().equals(idToken.getSubject())) {
            throw new IOException("the provider's user info is not plain JSON about the ID token's subject");
        }
        return info;
    }

    /** Anybody can type a classmate's address into a profile, and some providers also use it as the user name. */
    private Optional<String> trustedClaim(ClaimsSet claims) {
        Object raw = claims.getClaim(settings.claim());
        if (!(raw instanceof String || raw instanceof Long || raw instanceof Integer)) {
            return Optional.empty();
        }
        String value = raw.toString();
        boolean isTrusted = settings.claim().equals(EMAIL)
                ? Identifier.isAddress(value) && verification(claims).orElse(false)
                : !value.equalsIgnoreCase(claims.getStringClaim(EMAIL))
                        || verification(claims).orElse(true);
        return isTrusted ? Optional.of(value) : Optional.empty();
    }

    /** Whether the address is verified; empty if the provider does not say. Some providers write it as a string. */
    private static Optional<Boolean> verification(ClaimsSet claims) {
        return Optional.ofNullable(claims.getClaim(UserInfo.EMAIL_VERIFIED_CLAIM_NAME))
                .map(value -> value.toString().equals("true"));
    }

    /** Takes no lock, so that visitors never queue behind a provider that does not answer. */
    private Provider provider() throws IOException {
        Provider known = discovered;
        if (known == null) {
            known = discover();
            discovered = known;
        }
        return known;
    }

    private Provider discover() throws IOException {
        Issuer issuer = new Issuer(secure(settings.issuer(), "issuer"));
        OIDCProviderMetadata metadata;
        try {
            metadata = OIDCProviderMetadata.resolve(issuer, OpenIdClient::limited);
        } catch (GeneralException | IOException e) {
            throw new IOException("cannot read the configuration of %s: %s".formatted(issuer, e.getMessage()), e);
        }
        var keys = JWKSourceBuilder.<SecurityContext>create(
                        secure(metadata.getJWKSetURI(), "jwks_uri").toURL(),
                        new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, MAX_KEY_SET_BYTES))
                .refreshAheadCache(false)
                .build();
        // Only signatures with the provider's public keys count, so neither "none" nor a shared secret does.
        var selector = new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, keys);
        return new Provider(metadata, new IDTokenValidator(issuer, clientId, selector, null));
    }

    private static HTTPRequest limited(HTTPRequest request) {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setFollowRedirects(false);
        return request;
    }

    private static URI secure(URI address, String name) throws IOException {
        boolean isSecure = address != null
                && ("https".equals(address.getScheme())
                        || ("http".equals(address.getScheme()) && ServerSettings.isLoopback(address)));
        if (!isSecure) {
            throw new IOException("the provider's %s must be an https address, but is %s".formatted(name, address));
        }
        return address;
    }

    private static String describe(ErrorObject error) {
        return error.getCode() == null ? "status " + error.getHTTPStatusCode() : error.getCode();
    }
}
