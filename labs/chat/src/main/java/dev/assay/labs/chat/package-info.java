/**
 * The contract of the chat lab: a messenger's servers, its devices, and the double ratchet between two devices.
 */
package dev.assay.labs.chat;
