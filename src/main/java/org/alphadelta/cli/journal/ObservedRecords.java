package org.alphadelta.cli.journal;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.alphadelta.inspect.read.RecordSource;
import org.alphadelta.inspect.read.StoredEntry;

/** The records of another source; a subclass sees each one that is read. */
abstract class ObservedRecords implements RecordSource {
  private final RecordSource source;

  ObservedRecords(RecordSource source) {
    this.source = source;
  }

  /** Takes the entries of one reading, in their order. */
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
