package org.alphadelta.chaos.sim;

import java.io.PrintWriter;
import java.io.Writer;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Writes a readable log of one simulation. Each line has the virtual time, the node, the chain, the
 * node's height, round and step, and the event. Logging does not affect the simulation.
 */
final class EventLog implements AutoCloseable {
  /** A log that discards all events. */
  static final EventLog NONE = new EventLog(Optional.empty());

  private final Optional<PrintWriter> out;

  private EventLog(Optional<PrintWriter> out) {
    this.out = out;
  }

  static EventLog to(Writer out) {
    return new EventLog(Optional.of(new PrintWriter(out)));
  }

  /**
   * Writes an event of one node.
   *
   * @param position the node's chain, height, round and step
   */
  void add(long millis, String who, Supplier<String> position, Supplier<String> what) {
    out.ifPresent(
        writer ->
            writer.print(
                String.format(
                    Locale.ROOT,
                    "%8d ms  %-7s  %-24s  %s\n",
                    millis,
                    who,
                    position.get(),
                    what.get())));
  }

  /** Writes an event that concerns the whole run. */
  void add(long millis, Supplier<String> what) {
    add(millis, "run", () -> "", what);
  }

  /** Returns whether a write failed, for example because the disk is full. */
  boolean failed() {
    return out.filter(PrintWriter::checkError).isPresent();
  }

  @Override
  public void close() {
    out.ifPresent(PrintWriter::close);
  }
}
