package dev.assay.labs.raftkv.testbed;

/** Names a request: {@code c2.7} is number 7 of client 2. */
public record RequestId(int client, long number) {
    @Override
    public String toString() {
        return "c" + client + "." + number;
    }
}
