package dev.assay.grader.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.text.ParseException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** A tiny OpenID Connect provider on loopback. It checks PKCE and the return address, and takes each code once. */
final class TestProvider implements AutoCloseable {
    /** What the provider publishes about itself. */
    final Map<String, Object> metadata = new ConcurrentHashMap<>();

    volatile Map<String, Object> userInfo = Map.of();

    /** Signs ID tokens; empty to leave them unsigned. It starts as the published key. */
    volatile Optional<ECKey> signingKey = Optional.of(newKey());

    /** The header and the form of the last request for tokens. */
    volatile Optional<String> authorization = Optional.empty();

    volatile Map<String, List<String>> tokenForm = Map.of();

    private final HttpServer http;
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();

    private record Grant(Map<String, List<String>> request, Map<String, ?> claims) {}

    TestProvider() throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        Map<String, Object> keys = new JWKSet(signingKey.orElseThrow().toPublicJWK()).toJSONObject();
        metadata.put("issuer", issuer().toString());
        List.of("authorization", "token", "userinfo")
                .forEach(name -> metadata.put(name + "_endpoint", issuer() + "/" + name));
        metadata.put("jwks_uri", issuer() + "/keys");
        metadata.put("subject_types_supported", List.of("public"));
        http.createContext("/.well-known/openid-configuration", exchange -> answer(exchange, 200, metadata));
        http.createContext("/keys", exchange -> answer(exchange, 200, keys));
        http.createContext("/userinfo", exchange -> answer(exchange, 200, userInfo));
        http.createContext("/token", this::token);
        http.start();
    }

    static ECKey newKey() {
        try {
            return new ECKeyGenerator(Curve.P_256).keyID("key").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    URI issuer() {
        return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }

    /** Signs a user in at the page to which a browser was sent, and returns the code. The claims replace defaults. */
    String authorize(URI page, Map<String, ?> claims) {
        String code = UUID.randomUUID().toString();
        grants.put(code, new Grant(URLUtils.parseParameters(page.getRawQuery()), claims));
        return code;
    }

    private void token(HttpExchange exchange) throws IOException {
        authorization = Optional.ofNullable(exchange.getRequestHeaders().getFirst("Authorization"));
        tokenForm =
                URLUtils.parseParameters(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        Grant grant = grants.remove(tokenForm.get("code").getFirst());
        CodeVerifier verifier = new CodeVerifier(tokenForm.get("code_verifier").getFirst());
        String challenge =
                CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue();
        if (grant == null
                || !grant.request().get("code_challenge").equals(List.of(challenge))
                || !grant.request().get("redirect_uri").equals(tokenForm.get("redirect_uri"))) {
            answer(exchange, 400, Map.of("error", "invalid_grant"));
        } else {
            answer(exchange, 200, Map.of("access_token", "access", "token_type", "Bearer", "id_token", idToken(grant)));
        }
    }

    private String idToken(Grant grant) throws IOException {
        long now = Instant.now().getEpochSecond();
        Map<String, Object> all = new HashMap<>(Map.of("iss", issuer().toString(), "sub", "1", "iat", now));
        all.put("exp", now + 3600);
        all.put("aud", grant.request().get("client_id").getFirst());
        all.put("nonce", grant.request().get("nonce").getFirst());
        all.putAll(grant.claims());
        try {
            JWTClaimsSet claims = JWTClaimsSet.parse(all);
            if (signingKey.isEmpty()) {
                return new PlainJWT(claims).serialize();
            }
            SignedJWT token = new SignedJWT(
                    new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("key").build(), claims);
            token.sign(new ECDSASigner(signingKey.orElseThrow()));
            return token.serialize();
        } catch (ParseException | JOSEException e) {
            throw new IOException(e);
        }
    }

    private static void answer(HttpExchange exchange, int status, Map<String, ?> json) throws IOException {
        try (exchange) {
            byte[] body = new Gson().toJson(json).getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
