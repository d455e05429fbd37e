package dev.assay.labs.filestorage;

/**
 * The service's settings.
 *
 * @param maxSessionMs how long an upload stays open at least, in milliseconds. Collectors enforce this, so a service
 *     may ignore it
 * @param quotaBytes how many bytes a user's files may take. The quota may have been higher when they were committed
 */
public record ServiceConfig(long maxSessionMs, long quotaBytes) {}
