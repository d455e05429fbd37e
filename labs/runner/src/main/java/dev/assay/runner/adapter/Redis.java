package dev.assay.runner.adapter;

import dev.assay.kit.port.OutcomeUnknown;
import java.util.function.Function;
import redis.clients.jedis.ClientSetInfoConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.SslOptions;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.resps.ScanResult;

/** One key prefix on a Redis server: its connections, and what the server's errors mean to a port. */
public final class Redis implements AutoCloseable {
    static final int TIMEOUT_MILLIS = 5_000;

    private final ServerUrl url;
    private final String prefix;
    private final ConnectionPool<Jedis> pool = new ConnectionPool<>(this::connect);

    /**
     * Does not connect yet.
     *
     * @param prefix the start of every key; it must contain none of the wildcards of {@code SCAN}
     */
    public Redis(ServerUrl url, String prefix) {
        this.url = url;
        this.prefix = prefix;
    }

    private Jedis connect() {
        return new Jedis(
                new HostAndPort(url.host(), url.port()),
                DefaultJedisClientConfig.builder()
                        .user(url.options().get("user"))
                        .password(url.options().get("password"))
                        .database(url.database().isEmpty() ? 0 : Integer.parseInt(url.database()))
                        .sslOptions(
                                url.scheme().equals("rediss")
                                        ? SslOptions.builder().build()
                                        : null)
                        .timeoutMillis(TIMEOUT_MILLIS)
                        .clientSetInfoConfig(ClientSetInfoConfig.DISABLED)
                        .build());
    }

    /** Throws a {@link RuntimeException} unless the server accepts a script that reads a key with the prefix. */
    public void probe() {
        call(jedis -> jedis.eval("return redis.call('EXISTS', KEYS[1])", 1, key("probe")));
    }

    /** Deletes the keys with the prefix, and no others. */
    public void deleteKeys() {
        ScanParams ours = new ScanParams().match(prefix + "*").count(1_000);
        byte[] cursor = ScanParams.SCAN_POINTER_START_BINARY;
        ScanResult<byte[]> page;
        do {
            byte[] from = cursor;
            page = call(jedis -> jedis.scan(from, ours));
            byte[][] keys = page.getResult().toArray(byte[][]::new);
            if (keys.length > 0) {
                call(jedis -> jedis.del(keys));
            }
            cursor = page.getCursorAsBytes();
        } while (!page.isCompleteIteration());
    }

    /** The name of a key on the server. */
    String key(String key) {
        return prefix + required(key);
    }

    static String required(String text) {
        if (text == null) {
            throw new IllegalArgumentException("a key or a member is null");
        }
        return text;
    }

    /** Runs commands on a pooled connection, and translates their errors to those of the ports. */
    <R> R call(Function<Jedis, R> commands) {
        Jedis jedis = pool.borrow();
        try {
            return commands.apply(jedis);
        } catch (JedisConnectionException e) {
            throw new OutcomeUnknown(url.redact(String.valueOf(e.getMessage())));
        } catch (JedisDataException e) {
            String message = url.redact(String.valueOf(e.getMessage()));
            if (message.contains("overflow")) {
                throw new ArithmeticException(message);
            }
            if (message.startsWith("WRONGTYPE") || message.contains("float") || message.contains("not a number")) {
                throw new IllegalArgumentException(message);
            }
            throw new OutcomeUnknown(message);
        } finally {
            pool.release(jedis, jedis.isBroken());
        }
    }

    @Override
    public void close() {
        pool.close();
    }
}
