package gateway.open;

import static gateway.open.Time.assertTakes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.LoadingCache;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** Examples for part B. */
final class LoadingCacheTest {
    private final Origin origin = new Origin();
    private final LoadingCache<String, String> cache = new LoadingCache<>(2, origin);

    @Test
    void shares() throws Exception {
        assertEquals(
                List.of("slow1", "slow1", "slower1"),
                assertTakes(
                        1_000,
                        () -> Call.together(
                                () -> cache.get("slow"), () -> cache.get("slow"), () -> cache.get("slower"))));
    }

    @Test
    void mixes() throws Exception {
        Call<String> other = Call.start(() -> cache.get("a"));
        Call<Integer> size = Call.start(cache::size);
        Call<Boolean> forget = Call.run(() -> cache.invalidate("b"));
        assertEquals("a1", cache.get("a"));
        assertThrows(ExecutionException.class, () -> cache.get("bad"));
        assertEquals("a1", other.result());
        assertTrue(size.result() <= 1, "Only one value was loaded.");
        forget.result();
        cache.invalidate("a");
        assertEquals("a2", cache.get("a"));
    }
}
