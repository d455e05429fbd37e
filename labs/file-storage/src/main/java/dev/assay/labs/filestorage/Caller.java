package dev.assay.labs.filestorage;

/**
 * The authenticated user and device that make a request.
 *
 * @param userId the user
 * @param deviceId the user's device
 */
public record Caller(String userId, String deviceId) {}
