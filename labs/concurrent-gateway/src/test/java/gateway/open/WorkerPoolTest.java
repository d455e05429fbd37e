package gateway.open;

import static gateway.open.Time.assertTakes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.WorkerPool;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Examples for part C. */
final class WorkerPoolTest {
    private final Workers workers = new Workers();
    private final List<String> done = new CopyOnWriteArrayList<>();

    @Test
    void runs() throws Exception {
        WorkerPool pool = new WorkerPool(2, 1, workers);
        Call<Boolean> other = Call.run(() -> pool.execute(() -> done.add("x")));
        pool.execute(() -> done.add("y"));
        pool.execute(() -> done.add("z"));
        other.result();
        pool.close();
        assertEquals(3, done.size(), "finished tasks");
        workers.assertAllEnded();
    }

    @Test
    void cancels() throws Exception {
        WorkerPool pool = workers.busyPool(1);
        Runnable task = () -> done.add("canceled");
        assertTrue(pool.tryExecute(task));
        assertFalse(pool.tryExecute(() -> done.add("rejected")));
        Call<Boolean> waiting = Call.run(() -> pool.execute(() -> done.add("waited")));
        assertTrue(pool.cancel(task));
        assertTakes(0, waiting::result);
        pool.close();
        assertEquals(List.of("waited"), done);
    }
}
