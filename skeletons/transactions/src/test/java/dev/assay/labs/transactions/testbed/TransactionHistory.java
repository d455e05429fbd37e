package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Transaction;
import dev.assay.simulator.ClientOperation;
import dev.assay.simulator.Violation;
import dev.assay.simulator.history.History;
import dev.assay.simulator.history.Linearizability;
import dev.assay.simulator.history.Operation;
import dev.assay.simulator.history.SequentialModel;
import dev.assay.simulator.service.World;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What clients have asked and been told. The history is strictly serializable if it is linearizable with each
 * transaction as one operation on the whole database.
 */
final class TransactionHistory {
    private static final int MAX_TRANSACTIONS_SHOWN = 6;

    private final History<Transaction, Map<String, String>> history;
    private final List<Operation<Transaction, Map<String, String>>> operations;

    TransactionHistory(World world) {
        history = new History<>(new Database(), world::nowNanos);
        operations = history.operations();
    }

    /** Adds a transaction without an answer, and returns its index. */
    int begin(Transaction transaction) {
        return history.begin(transaction.client(), transaction);
    }

    void answer(int index, Map<String, String> read) {
        history.answer(index, read);
    }

    Transaction transaction(int index) {
        return operations.get(index).input();
    }

    boolean isAnswered(int index) {
        return operations.get(index).output().isPresent();
    }

    /** All keys that a transaction has used. */
    Set<String> keys() {
        Set<String> keys = new TreeSet<>();
        operations.forEach(operation -> keys.addAll(operation.input().keys()));
        return keys;
    }

    /**
     * Checks the transactions of some work separately and then forgets them, which keeps the search for an order short.
     * They must all be answered, and no other transaction may have the same keys or clients.
     */
    void checkSeparately(Runnable work) {
        int start = operations.size();
        work.run();
        requireSerializable(operations.subList(start, operations.size()));
        history.forgetFrom(start);
    }

    void requireSerializable() {
        requireSerializable(operations);
    }

    private void requireSerializable(List<Operation<Transaction, Map<String, String>>> part) {
        Linearizability.firstUnexplained(new Database(), part).ifPresent(wrong -> {
            throw violation(wrong);
        });
    }

    private Violation violation(Operation<Transaction, Map<String, String>> wrong) {
        var related = operations.stream()
                .filter(one -> !one.equals(wrong) && one.calledAt() < wrong.answeredAt())
                .filter(one ->
                        !Collections.disjoint(one.input().keys(), wrong.input().keys()))
                .toList();
        var shown = related.subList(Math.max(0, related.size() - MAX_TRANSACTIONS_SHOWN), related.size());
        String others = shown.stream().map(TransactionHistory::summary).collect(Collectors.joining("\n  "));
        return Violation.of(
                        "serializable",
                        "The transactions are not strictly serializable: no serial order explains what they read. A"
                                + " transaction read stale or uncommitted values, or one was lost, applied in part or"
                                + " applied twice.",
                        "execute returned values that no serial order of the transactions explains:\n  "
                                + summary(wrong) + "\n" + expected(wrong)
                                + "The latest other transactions on its keys:\n  " + others)
                .at(TimeUnit.NANOSECONDS.toMillis(wrong.answeredAt()))
                .withHistory(Stream.concat(shown.stream(), Stream.of(wrong))
                        .filter(one -> one.output().isPresent())
                        .sorted(Comparator.comparingLong(Operation::calledAt))
                        .map(one -> new ClientOperation(
                                one.client(),
                                one.calledAt(),
                                one.answeredAt(),
                                Programs.describe(one.input().program()),
                                result(one),
                                one.equals(wrong)))
                        .toList());
    }

    /** What the transaction reads in one valid order of those that were answered before it, if that order is obvious. */
    private String expected(Operation<Transaction, Map<String, String>> wrong) {
        Optional<Map<String, String>> state = Optional.of(Map.of());
        for (var earlier : operations.stream()
                .filter(one -> one.output().isPresent() && one.answeredAt() < wrong.answeredAt())
                .sorted(Comparator.comparingLong(Operation::answeredAt))
                .toList()) {
            state = state.flatMap(before -> new Database().after(before, earlier.input(), earlier.output()));
        }
        return state.map(values -> wrong.input().program().reads().stream()
                        .map(key -> key + "=\"" + values.getOrDefault(key, "").replace("\n", "\\n") + "\"")
                        .collect(Collectors.joining(" ", "In the order of the answers, it would read ", ".\n")))
                .orElse("");
    }

    private static String summary(Operation<Transaction, Map<String, String>> operation) {
        return (operation.client() + ": " + Programs.describe(operation.input().program()) + " -> " + result(operation))
                .replace("\n", "\\n");
    }

    private static String result(Operation<Transaction, Map<String, String>> operation) {
        return operation
                .output()
                .map(read -> read.isEmpty()
                        ? "done"
                        : read.entrySet().stream()
                                .map(entry -> entry.getKey() + "=\"" + entry.getValue() + "\"")
                                .collect(Collectors.joining(" ")))
                .orElse("no answer");
    }

    /** A database that runs one transaction at a time. */
    private static final class Database
            implements SequentialModel<Map<String, String>, Transaction, Map<String, String>> {
        @Override
        public Map<String, String> initialState() {
            return Map.of();
        }

        @Override
        public Optional<Map<String, String>> after(
                Map<String, String> state, Transaction transaction, Optional<Map<String, String>> answer) {
            Map<String, String> read = new HashMap<>();
            transaction.program().reads().forEach(key -> read.put(key, state.getOrDefault(key, "")));
            if (answer.isPresent() && !answer.get().equals(read)) {
                return Optional.empty();
            }
            Map<String, String> next = new HashMap<>(state);
            next.putAll(transaction.program().run(read));
            return Optional.of(next);
        }

        @Override
        public boolean canWrite(Transaction transaction, Optional<Map<String, String>> answer) {
            return !transaction.program().writes().isEmpty();
        }
    }
}
