package dev.assay.simulator.service;

import dev.assay.kit.port.Counters;
import java.io.IOException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/**
 * A real redis-server keeps the contract. A script runs on private copies of the keys that it touches, taken under
 * WATCH. The copies replace the keys in one MULTI, and the script runs again if another client has changed one of them.
 */
final class RedisCountersTest extends CountersContract {
    private static final long LARGEST_SCORE = 1L << 53;

    private static RedisServer server;

    @BeforeAll
    static void start() throws IOException, InterruptedException {
        server = RedisServer.start();
    }

    @AfterAll
    static void stop() throws IOException, InterruptedException {
        server.stop();
    }

    @Override
    Bench fresh() {
        Jedis client = server.client();
        client.flushAll();
        return new Bench() {
            @Override
            public <R> R with(Function<Counters, R> request) {
                return request.apply(new RedisCounters(client));
            }

            @Override
            public void together(int clients, Consumer<Counters> request) {
                RealSessions.together(0, Collections.nCopies(clients, _ -> {
                    try (Jedis own = server.connect()) {
                        request.accept(new RedisCounters(own));
                    }
                }));
            }

            @Override
            public void pass(long millis) {
                try {
                    Thread.sleep(millis + 1);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }

    /** The port, word by word in Redis commands; arguments are checked as a client library would. */
    private record RedisCounters(Jedis client) implements Counters {
        private static <R> R said(Supplier<R> command) {
            try {
                return command.get();
            } catch (JedisDataException e) {
                if (e.getMessage().contains("overflow")) {
                    throw new ArithmeticException(e.getMessage());
                }
                if (e.getMessage().startsWith("WRONGTYPE")) {
                    throw new IllegalArgumentException(e.getMessage(), e);
                }
                throw e;
            }
        }

        private static String key(String key) {
            if (key == null) {
                throw new IllegalArgumentException("a key is null");
            }
            return key;
        }

        private static long ttl(long millis) {
            if (millis < 1) {
                throw new IllegalArgumentException("a time to live of " + millis + " ms");
            }
            return millis;
        }

        @Override
        public OptionalLong get(String key) {
            String value = said(() -> client.get(key(key)));
            return value == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(value));
        }

        @Override
        public void set(String key, long value, long ttlMs) {
            client.set(key(key), Long.toString(value), SetParams.setParams().px(ttl(ttlMs)));
        }

        @Override
        public long increment(String key, long by) {
            return said(() -> client.incrBy(key(key), by));
        }

        @Override
        public void expire(String key, long ttlMs) {
            client.pexpire(key(key), ttl(ttlMs));
        }

        @Override
        public boolean compareAndSet(String key, OptionalLong expected, long value, long ttlMs) {
            ttl(ttlMs);
            return atomically(script -> {
                boolean holds = script.get(key).equals(expected);
                if (holds) {
                    script.set(key, value);
                    script.expire(key, ttlMs);
                }
                return holds;
            });
        }

        @Override
        public <R> R atomically(Function<Script, R> script) {
            while (true) {
                List<String> time = client.time();
                long now = Long.parseLong(time.get(0)) * 1_000 + Long.parseLong(time.get(1)) / 1_000;
                RedisScript run = new RedisScript(this, now, new LinkedHashMap<>());
                R result;
                try {
                    result = script.apply(run);
                } catch (RuntimeException e) {
                    if (run.commit()) {
                        throw e;
                    }
                    continue;
                }
                if (run.commit()) {
                    return result;
                }
            }
        }
    }

    /** @param copies the name of the private copy of each key that the script has touched */
    private record RedisScript(RedisCounters store, long nowMs, Map<String, String> copies) implements Counters.Script {
        private String copyOf(String key) {
            return copies.computeIfAbsent(RedisCounters.key(key), _ -> {
                String copy = "script:" + UUID.randomUUID();
                client().watch(key);
                client().copy(key, copy, true);
                return copy;
            });
        }

        /** Replaces the keys by their copies; false if another client has changed one of them. */
        boolean commit() {
            boolean isCommitted;
            try (Transaction multi = client().multi()) {
                copies.forEach((key, copy) -> {
                    multi.del(key);
                    multi.copy(copy, key, true);
                });
                isCommitted = multi.exec() != null;
            }
            copies.values().forEach(client()::del);
            return isCommitted;
        }

        private Jedis client() {
            return store.client();
        }

        @Override
        public OptionalLong get(String key) {
            return store.get(copyOf(key));
        }

        @Override
        public void set(String key, long value) {
            client().set(copyOf(key), Long.toString(value));
        }

        @Override
        public long increment(String key, long by) {
            return store.increment(copyOf(key), by);
        }

        @Override
        public void expire(String key, long ttlMs) {
            store.expire(copyOf(key), ttlMs);
        }

        @Override
        public void zadd(String key, long score, String member) {
            if (Math.abs(score) > LARGEST_SCORE) {
                throw new IllegalArgumentException("the score " + score + " is beyond 2^53");
            }
            RedisCounters.said(() -> client().zadd(copyOf(key), score, member));
        }

        @Override
        public void zremoveUpTo(String key, long maxScore) {
            RedisCounters.said(
                    () -> client().zremrangeByScore(copyOf(key), "-inf", Long.toString(maxScore)));
        }

        @Override
        public int zcard(String key) {
            return (int) (long) RedisCounters.said(() -> client().zcard(copyOf(key)));
        }

        @Override
        public OptionalLong zscore(String key, int rank) {
            var found = RedisCounters.said(() -> client().zrangeWithScores(copyOf(key), rank, rank));
            return found.isEmpty() ? OptionalLong.empty() : OptionalLong.of((long) found.getFirst().getScore());
        }
    }
}
