package dev.assay.labs.chat;

/**
 * Limits and intervals.
 *
 * @param maxMembers the maximum number of members of a conversation at one time
 * @param pageSize the maximum number of messages in a page
 * @param beatMillis how often a connected device sends a heartbeat
 * @param offlineMillis how long a user stays online after the last activity of a device
 * @param maxBody the maximum number of characters in a message
 */
public record ChatConfig(int maxMembers, int pageSize, long beatMillis, long offlineMillis, int maxBody) {
    /** The default settings. Tests also use other values, so read them from the configuration. */
    public static ChatConfig standard() {
        return new ChatConfig(100, 50, 30_000, 60_000, 4_096);
    }
}
