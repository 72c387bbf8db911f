package org.alphadelta.cli.journal;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;

/** Wraps a record source so that a subclass can observe every record that is read. */
abstract class ObservedRecords implements RecordSource {
  private final RecordSource source;

  ObservedRecords(RecordSource source) {
    this.source = source;
  }

  /**
   * Called at the start of each {@link #read}. Returns the consumer to which that read passes each
   * of its entries, in order.
   */
  protected abstract Consumer<StoredEntry> observer(String stream, long from);

  @Override
  public final List<String> streams() {
    return source.streams();
  }

  @Override
  public final OptionalLong highest(String stream) {
    return source.highest(stream);
  }

  @Override
  public final void read(String stream, long from, Visitor visitor) {
    Consumer<StoredEntry> observer = observer(stream, from);
    source.read(
        stream,
        from,
        entry -> {
          observer.accept(entry);
          return visitor.take(entry);
        });
  }
}
