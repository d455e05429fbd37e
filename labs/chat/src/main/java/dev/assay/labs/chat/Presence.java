package dev.assay.labs.chat;

/**
 * Whether a user is online.
 *
 * @param online whether one of the user's devices has an open connection that was active within the last
 *     {@link ChatConfig#offlineMillis}
 * @param lastSeen when one of the user's devices last connected or sent a heartbeat, in milliseconds on a server's
 *     clock; 0 if never
 */
public record Presence(boolean online, long lastSeen) {}
