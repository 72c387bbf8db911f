package org.alphadelta.journal.inspect.read;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.alphadelta.journal.SkimmedRecord;

/** The files of a running node, up to the records that they had when they were opened. */
public record GrowingFiles(RecordSource files) implements RecordSource {
  /** A read ends early if a compaction deletes its file. The next read finds the new file. */
  private static final int ATTEMPTS = 3;

  @Override
  public List<String> streams() {
    return files.streams();
  }

  @Override
  public OptionalLong storedSequenceCounter(String stream) {
    return files.storedSequenceCounter(stream);
  }

  @Override
  public void read(String stream, long from, Visitor visitor) {
    long end = storedSequenceCounter(stream).orElse(Long.MAX_VALUE);
    long[] last = {from - 1};
    for (int attempt = 0; attempt < ATTEMPTS && last[0] < end; attempt++) {
      files.read(
          stream,
          last[0] + 1,
          entry -> {
            last[0] = entry.sequence() <= end && visitor.visit(entry) ? entry.sequence() : end;
            return last[0] < end;
          });
    }
  }

  @Override
  public void skim(String stream, Predicate<SkimmedRecord> goesOn) {
    files.skim(stream, goesOn);
  }
}
