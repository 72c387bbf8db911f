package org.alphadelta.chaos.history;

/**
 * One line of a history.
 *
 * @param index counts the entries from 0, without gaps
 * @param millis the time since the run began: virtual time in the simulator, otherwise real time
 */
public record Entry(long index, long millis, Event event) {}
