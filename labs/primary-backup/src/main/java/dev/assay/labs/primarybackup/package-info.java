/**
 * The contract of the primary-backup lab: a view service, servers and clients. The messages to and from the view service
 * and the clients are fixed. You design the messages that servers send each other.
 */
package dev.assay.labs.primarybackup;
