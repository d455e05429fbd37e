package dev.assay.exam.child.loopback;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The decision whether a connection waits, for a thread whose states are scripted instead of left to the machine. */
class BusyThreadsTest {
    private final Semaphore end = new Semaphore(0);

    /** How many more times the thread claims to be waiting, before it claims to run. */
    private final AtomicInteger idleAnswers = new AtomicInteger();

    private final Thread server = new Thread(end::acquireUninterruptibly) {
        @Override
        public State getState() {
            return idleAnswers.getAndDecrement() > 0 ? State.WAITING : State.RUNNABLE;
        }
    };

    private final BusyThreads threads = new BusyThreads(server::equals, () -> true);

    @BeforeEach
    void start() {
        server.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        end.release();
        server.join();
    }

    private boolean findsWokenThread(BusyThreads observer) {
        idleAnswers.set(BusyThreads.IDLE_LOOKS - 1);
        return observer.mayBeStartingServer();
    }

    @Test
    void aThreadThatIsWokenButNotYetScheduledIsFoundEachTime() {
        for (int i = 0; i <= BusyThreads.MAX_IDLE_WAITS; i++) {
            assertTrue(findsWokenThread(threads));
        }
    }

    @Test
    void eachTestWaitsForIdleThreadsOnlyAFewTimes() {
        for (int i = 0; i < BusyThreads.MAX_IDLE_WAITS; i++) {
            assertTrue(findsWokenThread(threads));
            idleAnswers.set(Integer.MAX_VALUE);
            assertFalse(threads.mayBeStartingServer());
        }
        assertFalse(findsWokenThread(threads));

        idleAnswers.set(0);
        assertTrue(threads.mayBeStartingServer(), "a running thread still counts");

        threads.beginTest();
        assertTrue(findsWokenThread(threads));
    }

    @Test
    void aTestThatIsShortOfTimeDoesNotWaitForIdleThreads() {
        assertFalse(findsWokenThread(new BusyThreads(server::equals, () -> false)));
    }

    @Test
    void aPortWhoseListenerWasClosedRefusesWithoutALookAtTheThreads() throws IOException {
        Network network = new Network(new RealThreading(threads), Witness.NONE);
        InetSocketAddress port = new InetSocketAddress(Addresses.IPV4, 4040);
        Listener listener = new Listener(network);
        listener.bind(port);
        listener.close();
        idleAnswers.set(1);

        Connection client = new Connection(network);
        client.beginConnect(port);

        assertThrows(ConnectException.class, () -> client.finishConnect(Wait.NONE));
        assertEquals(1, idleAnswers.get());
    }
}
