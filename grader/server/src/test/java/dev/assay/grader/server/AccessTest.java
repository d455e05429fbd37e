package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.serving.MarkedCourse;
import dev.assay.grader.course.serving.ServedFixture;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Calls every route of the server as every kind of visitor. A new route fails these tests until it has a row below. */
class AccessTest {
    /**
     * The status for each visitor, when the ids in the path are Ada's. The columns are a stranger, Ada, her classmate Bo,
     * her marker, a marker of another section, and the instructor. Forms are valid uploads, so none has a link
     * to sign in with. The course has no OpenID provider, and {@code {id}} is an upload's, except for Ada's request about
     * a rubric item. Decisions name another student than that upload's, or nothing that exists.
     */
    private static final String EXPECTED = """
            GET /health                        200 200 200 200 200 200
            GET /assets/{name}                 200 200 200 200 200 200
            GET /api/v1/openapi.json           200 200 200 200 200 200
            GET /                              303 200 200 200 200 200
            GET /sign-in                       200 200 200 200 200 200
            POST /sign-in                      403 403 403 403 403 403
            POST /sign-out                     401 303 303 303 303 303
            GET /oidc/start                    404 404 404 404 404 404
            GET /oidc/return                   404 404 404 404 404 404
            GET /tokens                        303 200 200 403 403 200
            POST /tokens                       401 200 200 403 403 200
            POST /tokens/{id}/revoke           401 404 404 403 403 404
            GET /site                          303 303 303 303 303 303
            GET /site/<path>                   303 200 200 200 200 200
            GET /labs/{lab}                    303 200 200 200 200 200
            GET /labs/{lab}/report             303 404 404 403 403 403
            POST /labs/{lab}/uploads           401 303 303 403 403 303
            POST /staff/labs/{lab}/uploads     401 403 403 403 403 303
            GET /uploads/{id}                  303 200 404 200 404 200
            GET /uploads/{id}/report           303 200 404 200 404 200
            GET /uploads/{id}/files/{n}        303 200 404 200 404 200
            GET /labs/{lab}/review             303 404 404 403 403 403
            POST /labs/{lab}/requests          401 409 409 403 403 403
            GET /marking/{lab}                              303 403 403 200 200 200
            POST /marking/{lab}                             401 403 403 303 303 303
            GET /marking/{lab}/{student}                    303 403 403 200 404 200
            GET /marking/{lab}/{student}/files/{n}          303 403 403 200 404 200
            GET /marking/{lab}/{student}/design/{n}         303 403 403 200 404 200
            GET /marking/{lab}/{student}/report             303 403 403 200 404 200
            GET /marking/{lab}/{student}/history            303 403 403 200 404 200
            POST /marking/{lab}/{student}/points            401 403 403 200 404 200
            POST /marking/{lab}/{student}/comments          401 403 403 200 404 200
            POST /marking/{lab}/{student}/confirm           401 403 403 409 404 409
            POST /marking/{lab}/{student}/undo              401 403 403 303 404 303
            POST /staff/requests/{id}/answer                401 403 403 303 404 303
            GET /staff                                      303 403 403 403 403 200
            GET /staff/labs/{lab}/students/{student}        303 403 403 403 403 200
            GET /staff/labs/{lab}/report                    303 403 403 403 403 200
            POST /staff/labs/{lab}/publish                  401 403 403 403 403 303
            POST /staff/problems/{id}/accept                401 403 403 403 403 409
            POST /staff/uploads/{id}/correct                401 403 403 403 403 404
            POST /staff/uploads/{id}/retime                 401 403 403 403 403 404
            POST /staff/uploads/{id}/withdraw               401 403 403 403 403 404
            POST /staff/actions/{n}/undo                    401 403 403 403 403 409
            POST /api/v1/labs/{lab}/uploads    401 202 202 403 403 202
            GET /api/v1/uploads/{id}           401 200 404 403 403 200
            """;

    private static final String STAFF = """
            'server': {'staff': [{'id': 'prof', 'role': 'instructor'}, {'id': 'ta', 'role': 'marker', 'sections': ['A']},
                {'id': 'tb', 'role': 'marker', 'sections': ['B']}]},""";

    private static final Map<String, String> FIELDS = Stream.of(
                    "student=cy",
                    "time=2020-10-01T10:00",
                    "reason=ill",
                    "text=Why?",
                    "item=design",
                    "id=first",
                    "value=1",
                    "line=0",
                    "seen=0",
                    "action=2",
                    "work=")
            .map(field -> field.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    private TestServer web;
    private String upload;

    @BeforeEach
    void adaHasUploaded(@TempDir Path folder) throws Exception {
        web = new TestServer(folder, STAFF, MarkedCourse.RUBRIC);
        byte[] work = ServedFixture.project("int points = 80;")
                .add("src/design/a.md", "Mine.")
                .zipped();
        upload = web.course.upload("ada", work).id();
        web.course.settle();
        var request =
                new Decision.Request(ServedFixture.LAB, web.course.member("ada").key(), false, "design");
        web.course.course().gradebook().history().add(request, "Why?");
    }

    @AfterEach
    void stop() {
        web.close();
    }

    @Test
    void everyRouteAnswersEveryRoleAsDeclared() {
        Map<String, String> expected = new TreeMap<>();
        EXPECTED.lines().map(line -> line.split(" {2,}")).forEach(row -> expected.put(row[0], row[1]));
        Map<String, String> actual = new TreeMap<>();
        for (Route route : web.server.routes()) {
            StringBuilder statuses =
                    new StringBuilder().append(call(route, web.stranger()).statusCode());
            for (String id : List.of("ada", "bo", "ta", "tb", "prof")) {
                HttpResponse<String> response = call(route, isApi(route) ? web.script(id) : web.browser(id));
                statuses.append(' ').append(response.statusCode());
                assertEquals(
                        "nosniff",
                        response.headers().firstValue("X-Content-Type-Options").orElseThrow());
                String policy =
                        response.headers().firstValue("Content-Security-Policy").orElseThrow();
                assertTrue(policy.matches("sandbox;.*|.*script-src 'self';.*"), policy);
            }
            actual.put(route.method() + " " + route.path(), statuses.toString());
        }
        assertAll(actual.keySet().stream()
                .map(route -> () -> assertEquals(expected.get(route), actual.get(route), route)));
        assertEquals(expected.keySet(), actual.keySet());
    }

    @Test
    void aRouteWithoutRolesCannotBeBuilt() {
        assertThrows(IllegalArgumentException.class, () -> Route.get("/new", Set.of(), _ -> {}));
    }

    @Test
    void theApiIgnoresCookiesAndPagesIgnoreTokens() {
        for (Route route : routes(route -> !route.isPublic())) {
            assertSignedOut(route, isApi(route) ? web.browser("prof") : web.script("prof"));
        }
    }

    @Test
    void aStudentWhoLeavesLosesEveryRoute() throws Exception {
        TestClient browser = web.browser("ada");
        TestClient script = web.script("ada");
        web.course.write("class.csv", "id,name,email,section\nbo,Bo,bo@example.org,A\ndee,Dee,dee@example.org,B\n");
        web.course.configure(STAFF, "");
        routes(route -> !route.isPublic()).forEach(route -> assertSignedOut(route, isApi(route) ? script : browser));
    }

    @Test
    void aMarkerLosesAnAssignmentOrEverythingWithTheCourseFile() throws Exception {
        TestClient marker = web.browser("ta");
        List<Route> ofMarkers = routes(route -> route.roles().equals(Role.STAFF));
        web.course.configure(STAFF.replace("'sections': ['A']", "'labs': ['kv-2']"), "");
        ofMarkers.forEach(route -> assertEquals(404, call(route, marker).statusCode(), route.path()));

        web.course.configure(STAFF.replace("'ta'", "'tc'"), "");
        ofMarkers.forEach(route -> assertSignedOut(route, marker));
    }

    @Test
    void aPartnerSeesAnUploadOnlyWhileTheyShareAGroup() throws Exception {
        web.course.write("groups.csv", "id,group\nada,one\nbo,one\n");
        web.course.configure(STAFF, ", 'groups': 'groups.csv'");
        String shared = web.course.upload("ada", zip(90)).id();
        web.course.settle();
        upload = shared;
        List<Route> ofUploads = routes(
                route -> route.path().contains("/uploads/{id}") && route.roles().contains(Role.STUDENT));
        ofUploads.forEach(route -> assertEquals(200, callAs("bo", route).statusCode(), route.path()));

        web.course.write("groups.csv", "id,group\nada,one\nbo,two\ncy,two\n");
        web.course.configure(STAFF, ", 'groups': 'groups.csv'");
        ofUploads.forEach(route -> assertEquals(404, callAs("bo", route).statusCode(), route.path()));
    }

    @Test
    void anUnreleasedLabLooksLikeOneThatDoesNotExist() {
        for (Route route :
                routes(route -> route.path().contains("{lab}") && route.roles().contains(Role.STUDENT))) {
            TestClient ada = isApi(route) ? web.script("ada") : web.browser("ada");
            HttpResponse<String> unreleased = call(route, ada, ServedFixture.UNRELEASED, FIELDS);
            assertEquals(404, unreleased.statusCode(), route.path());
            assertEquals(call(route, ada, "nothing", FIELDS).body(), unreleased.body());
        }
        assertEquals(
                404,
                web.browser("ta").get("/marking/" + ServedFixture.UNRELEASED).statusCode());
        assertFalse(web.browser("ada").get("/").body().contains(ServedFixture.UNRELEASED));
    }

    @Test
    void everyFormNeedsTheOriginAndTheSessionsToken() {
        for (Route route : routes(route -> route.method() == Route.Method.POST && !isApi(route))) {
            for (String origin : List.of("https://other.example.org", "null", "http://127.0.0.1:1")) {
                assertEquals(
                        403,
                        call(route, web.browser("prof").with("Origin", origin)).statusCode(),
                        route.path());
            }
            TestClient withoutOrigin = web.browser("prof");
            withoutOrigin.headers.remove("Origin");
            assertEquals(403, call(route, withoutOrigin).statusCode(), route.path());
            for (String token : route.isPublic()
                    ? List.<String>of()
                    : List.of("", web.browser("prof").formToken())) {
                var forged = call(route, web.browser("prof"), ServedFixture.LAB, Map.of(Visit.TOKEN_FIELD, token));
                assertEquals(403, forged.statusCode(), route.path());
            }
        }
        assertEquals(1, web.uploads());
    }

    @Test
    void noGetChangesTheCourse() {
        List<TestClient> clients = List.of(web.browser("ada"), web.script("ada"), web.browser("prof"));
        var store = web.course.course().gradebook().store();
        long before = store.changes();
        for (Route route : routes(route -> route.method() == Route.Method.GET)) {
            clients.forEach(client -> call(route, client));
        }
        assertEquals(before, store.changes());
    }

    private void assertSignedOut(Route route, TestClient client) {
        HttpResponse<String> response = call(route, client);
        if (route.method() == Route.Method.GET && !isApi(route)) {
            assertTrue(TestClient.location(response).startsWith("/sign-in"), route.path());
        } else {
            assertEquals(401, response.statusCode(), route.path());
        }
    }

    private List<Route> routes(Predicate<Route> wanted) {
        List<Route> routes = web.server.routes().stream().filter(wanted).toList();
        assertFalse(routes.isEmpty());
        return routes;
    }

    private HttpResponse<String> callAs(String id, Route route) {
        return call(route, isApi(route) ? web.script(id) : web.browser(id));
    }

    private HttpResponse<String> call(Route route, TestClient client) {
        return call(route, client, ServedFixture.LAB, FIELDS);
    }

    private HttpResponse<String> call(Route route, TestClient client, String lab, Map<String, String> fields) {
        String path = route.path()
                .replace("{lab}", lab)
                .replace("/requests/{id}", "/requests/1")
                .replace("{id}", upload)
                .replace("{student}", "ada")
                .replace("{n}", "0")
                .replace("{name}", "site.css")
                .replace("<path>", "index.html");
        if (route.method() == Route.Method.GET) {
            return client.get(path);
        } else if (isApi(route)) {
            return client.postZip(path, zip(80));
        }
        return route.takesUpload() ? client.post(path, fields, Map.of("work.zip", zip(80))) : client.post(path, fields);
    }

    private static boolean isApi(Route route) {
        return route.path().startsWith(Route.API);
    }
}
