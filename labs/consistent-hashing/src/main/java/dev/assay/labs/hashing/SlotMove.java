package dev.assay.labs.hashing;

/**
 * A slot that changes its node.
 *
 * @param slot its number, from 0
 * @param source its previous node
 * @param target its new node
 */
public record SlotMove(int slot, String source, String target) {}
