package dev.assay.simulator.service;

/**
 * A port call that is about to be sent.
 *
 * @param number which call of the world it is, from 0
 * @param instance the name of the calling instance
 * @param index which call of that instance it is, from 0; restarts go on counting
 * @param port the port's name, {@code counters}
 * @param operation the method and a summary of its arguments, such as {@code increment k 1}
 */
public record PortCall(int number, String instance, int index, String port, String operation) {
    @Override
    public String toString() {
        return "#" + index + " " + instance + " " + port + "." + operation;
    }
}
