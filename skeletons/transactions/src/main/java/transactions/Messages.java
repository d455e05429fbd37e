package transactions;

/** The requests and answers between coordinators and groups. */
final class Messages {
    private Messages() {}

    // TODO Define a record for each request and each answer, such as: record Read(int shard, String key) {}
}
