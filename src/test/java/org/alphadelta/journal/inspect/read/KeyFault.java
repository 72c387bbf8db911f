package org.alphadelta.journal.inspect.read;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.alphadelta.journal.inspect.read.Forgery.FIRST;
import static org.alphadelta.journal.inspect.read.Forgery.key;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Objects;
import java.util.SortedMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.iq80.leveldb.DB;

/** Changes to the keys of a journal that leave every record and every checksum valid. */
public enum KeyFault {
  SECOND_NUMBER,
  TWO_STREAMS_WITH_ONE_NUMBER,
  GAP_IN_THE_NUMBERS,
  NUMBER_THAT_AKKA_IGNORES,
  NAME_UNDER_ANOTHER_KEY,
  DELETED_NAME,
  TAG,
  LOWER_COUNTER,
  HIGHER_COUNTER,
  SHORT_COUNTER,
  DELETED_COUNTER,
  SECOND_COUNTER,
  COUNTER_WITHOUT_A_STREAM,
  DELETION_MARK,
  DELETED_FLAG,
  SHORT_KEY,
  PADDED_KEY;

  /** Changes a stopped node's journal, whose stream {@code governor} has at least two records. */
  public void to(Path journal) throws IOException {
    JournalFiles files = (JournalFiles) StoppedJournal.of(journal).source();
    SortedMap<String, Integer> numbers = files.numbers();
    int governor = Objects.requireNonNull(numbers.get("governor"));
    int free = Collections.max(numbers.values()) + 1;
    long highest = files.storedSequenceCounter("governor").orElseThrow();
    try (DB db = LevelEngine.NATIVE.open(journal)) {
      switch (this) {
        case SECOND_NUMBER -> db.put(key(1, 0, free), text("governor"));
        case TWO_STREAMS_WITH_ONE_NUMBER -> db.put(key(1, 0, governor), text("succession"));
        case GAP_IN_THE_NUMBERS -> db.put(key(1, 0, free + 1), text("later"));
        case NUMBER_THAT_AKKA_IGNORES -> db.put(key(1, 0, FIRST - 1), text("earlier"));
        case NAME_UNDER_ANOTHER_KEY -> db.put(key(1, 1, governor), text("governor"));
        case DELETED_NAME -> db.delete(key(1, 0, governor));
        case TAG -> db.put(key(1, 0, free), text("$$$votes"));
        case LOWER_COUNTER -> db.put(key(governor, 0, 0), number(highest - 1));
        case HIGHER_COUNTER -> db.put(key(governor, 0, 0), number(highest + 1));
        case SHORT_COUNTER -> db.put(key(governor, 0, 0), new byte[] {(byte) highest});
        case DELETED_COUNTER -> db.delete(key(governor, 0, 0));
        case SECOND_COUNTER -> db.put(key(governor, 0, 2), number(highest));
        case COUNTER_WITHOUT_A_STREAM -> db.put(key(free, 0, 0), number(0));
        case DELETION_MARK -> db.put(key(governor, highest, 1), new byte[0]);
        case DELETED_FLAG -> {
          byte[] last = key(governor, highest, 0);
          db.put(last, Bytes.ofHex(Bytes.of(db.get(last)).hex() + "2001").toArray());
        }
        case SHORT_KEY -> db.put(text("note"), text("hello"));
        case PADDED_KEY -> {
          byte[] padded = key(governor, 0, 0);
          padded[AkkaKey.BYTES - 1] = 1;
          db.put(padded, number(highest));
        }
      }
    }
  }

  private static byte[] text(String text) {
    return text.getBytes(UTF_8);
  }

  private static byte[] number(long number) {
    return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
  }
}
