package dev.assay.grader.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.ServerSettings;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the server believes of a provider's answers. */
class OpenIdClientTest {
    private static final URI RETURN = URI.create("http://127.0.0.1/oidc/return");
    private static final String ADA = "ada@example.org";

    private TestProvider provider;

    @BeforeEach
    void start() throws IOException {
        provider = new TestProvider();
        provider.userInfo = Map.of("sub", "1");
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private Optional<String> claim(String name, Map<String, ?> claims) throws IOException {
        var client = new OpenIdClient(new ServerSettings.OpenId(provider.issuer(), "assay", name), Optional.of("pw"));
        PendingSignIn pending = PendingSignIn.create("/");
        String code = provider.authorize(client.signInPage(pending, RETURN), claims);
        return client.user(code, pending, RETURN).claim();
    }

    private void assertRefused(String reason, Map<String, ?> claims) {
        String message =
                assertThrows(IOException.class, () -> claim("uid", claims)).getMessage();
        assertTrue(message.contains(reason), message);
    }

    @Test
    void anAddressCountsOnlyIfItIsVerified() throws IOException {
        assertEquals(Optional.of(ADA), claim("email", Map.of("email", ADA, "email_verified", true)));
        assertEquals(Optional.of(ADA), claim("email", Map.of("email", ADA, "email_verified", "true")));
        assertEquals(Optional.empty(), claim("email", Map.of("email", ADA, "email_verified", false)));
        assertEquals(Optional.empty(), claim("email", Map.of("email", ADA)));
        assertEquals(Optional.empty(), claim("email", Map.of("email", "prof", "email_verified", true)));
        assertEquals(Optional.empty(), claim("upn", Map.of("upn", ADA, "email", ADA, "email_verified", false)));
        assertEquals(Optional.of(ADA), claim("upn", Map.of("upn", ADA, "email", ADA)));
    }

    @Test
    void aClaimIsOneTextOrNumberFromTheTokenOrFromItsSubjectsUserInfo() throws IOException {
        assertEquals(Optional.of("4711"), claim("uid", Map.of("uid", 4711)));
        assertEquals(Optional.empty(), claim("uid", Map.of("uid", List.of("ada", "bo"))));
        assertEquals(Optional.empty(), claim("uid", Map.of("name", "ada")));

        provider.userInfo = Map.of("sub", "1", "uid", "ada");
        assertEquals(Optional.of("ada"), claim("uid", Map.of()));
        assertRefused("subject", Map.of("sub", "2"));
    }

    @Test
    void anIdTokenMustBeFreshSignedAndMadeForThisSignIn() {
        assertRefused("nonce", Map.of("nonce", "another"));
        assertRefused("aud", Map.of("aud", "another-client"));
        assertRefused("iss", Map.of("iss", provider.issuer() + "/other"));
        assertRefused("Expired", Map.of("exp", 1000));
        provider.signingKey = Optional.of(TestProvider.newKey());
        assertRefused("signature", Map.of());
        provider.signingKey = Optional.empty();
        assertRefused("Signed ID token expected", Map.of());
    }

    @Test
    void theSecretIsSentAsTheProviderAsks() throws IOException {
        claim("sub", Map.of());
        assertEquals(Optional.of("Basic YXNzYXk6cHc="), provider.authorization);

        provider.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
        claim("sub", Map.of());
        assertEquals(List.of("pw"), provider.tokenForm.get("client_secret"));
    }

    @Test
    void aProviderMustNameItselfAndUseTls() {
        // The browser, not the server, would open this page.
        provider.metadata.put("authorization_endpoint", "http://id.invalid/authorization");
        assertRefused("must be an https address", Map.of());
        provider.metadata.put("issuer", provider.issuer() + "/other");
        assertRefused("cannot read the configuration", Map.of());
    }
}
