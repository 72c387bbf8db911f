package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MerkleTree;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.HomeCodecs;
import org.alphadelta.journal.HomeEvent;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.JournalHistory;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.alphadelta.journal.inspect.read.StoredEntry;
import org.alphadelta.journal.inspect.read.Timeline;

/**
 * A Merkle root over the first {@code size} records of one journal stream, in the format of a
 * transparency log checkpoint (https://c2sp.org/tlog-checkpoint). A saved checkpoint can later show
 * whether those records were changed. Each stream counts as a separate log.
 *
 * @param origin the name of the log: {@code adn/STREAM/} followed by the hash of its first record
 * @param size the number of records
 * @param root the root of the Merkle tree over the record hashes (RFC 6962)
 */
public record JournalStreamCheckpoint(String origin, long size, Hash root) {
  private static final String PREFIX = "adn/";
  private static final int FIELDS = 3;

  /** Returns the current checkpoint of every stream. */
  public static List<JournalStreamCheckpoint> of(RecordSource source) {
    return of(source, source.streams());
  }

  /** Like {@link #of(RecordSource)}, for these streams. */
  public static List<JournalStreamCheckpoint> of(RecordSource source, List<String> streams) {
    List<JournalStreamCheckpoint> all = new ArrayList<>();
    for (String stream : streams) {
      of(source, stream, Long.MAX_VALUE).ifPresent(all::add);
    }
    return all;
  }

  /**
   * Computes the checkpoint (a Merkle root) over the first {@code most} records of a journal
   * stream, or over all if there are fewer. Returns empty if the stream has no records.
   */
  private static Optional<JournalStreamCheckpoint> of(
      RecordSource source, String stream, long most) {
    Leaves leaves = new Leaves(most);
    source.read(stream, 1, leaves);
    return leaves.toCheckpoint(stream);
  }

  /**
   * Adds the record hashes of a journal stream to a Merkle tree, in order. It stops at the first
   * missing or unreadable record, or when the tree has {@code most} leaves.
   */
  public static final class Leaves implements RecordSource.Visitor {
    private final long most;
    private final MerkleTree.Growing tree = new MerkleTree.Growing();
    private Optional<Hash> first = Optional.empty();

    public Leaves(long most) {
      this.most = most;
    }

    /** Returns empty if no record has been visited. */
    public Optional<JournalStreamCheckpoint> toCheckpoint(String stream) {
      return first.map(
          link ->
              new JournalStreamCheckpoint(PREFIX + stream + "/" + link, tree.size(), tree.root()));
    }

    @Override
    public boolean visit(StoredEntry entry) {
      if (!(entry instanceof StoredEntry.Recorded(long sequence, JournalRecord record))) {
        return false;
      }
      first = first.or(() -> Optional.of(record.link()));
      if (sequence != tree.size() + 1 || tree.size() >= most) {
        return false;
      }
      tree.add(MerkleTree.leafHash(record.link().bytes()));
      return tree.size() < most;
    }
  }

  /**
   * Signs checkpoints as one note. The first has the three lines of a transparency log checkpoint,
   * and its origin names the key. Each other is an extension line {@code ORIGIN SIZE ROOT}.
   */
  public static SignedNote sign(List<JournalStreamCheckpoint> all, KeyPair key) {
    return SignedNote.sign(format(all), all.getFirst().origin(), key);
  }

  /** Returns the text that {@link #sign} signs. */
  public static String format(List<JournalStreamCheckpoint> all) {
    StringBuilder text = new StringBuilder(all.getFirst().format("\n"));
    all.stream().skip(1).forEach(other -> text.append(other.format(" ")));
    return text.toString();
  }

  /**
   * Parses the text of a note from {@link #sign}.
   *
   * @throws IllegalArgumentException if the text is not a journal checkpoint
   */
  public static List<JournalStreamCheckpoint> parse(String text) {
    List<String> lines = text.lines().toList();
    return Stream.concat(
            Stream.of(lines.stream().limit(FIELDS).toList()),
            lines.stream().skip(FIELDS).map(line -> List.of(line.split(" ", -1))))
        .map(JournalStreamCheckpoint::ofFields)
        .toList();
  }

  private static JournalStreamCheckpoint ofFields(List<String> fields) {
    if (fields.size() != FIELDS || !fields.get(0).matches(PREFIX + "[^/ +]+/[0-9a-f]{64}")) {
      throw new IllegalArgumentException("the text is not a checkpoint of a journal stream");
    }
    return new JournalStreamCheckpoint(
        fields.get(0),
        Digits.toLong(fields.get(1)),
        new Hash(Bytes.of(Base64.getDecoder().decode(fields.get(2)))));
  }

  private String format(String separator) {
    String hash = Base64.getEncoder().encodeToString(root.bytes().toArray());
    return origin + separator + size + separator + hash + "\n";
  }

  public String stream() {
    return origin.split("/", -1)[1];
  }

  /**
   * Returns the checkpoints of one note under the names that their streams have in {@code source}.
   * Those are other names if the note was signed before a handover.
   */
  public static List<JournalStreamCheckpoint> locate(
      List<JournalStreamCheckpoint> note, RecordSource source) {
    if (note.stream().anyMatch(one -> one.beginsIn(source) || Streams.isEarlier(one.stream()))) {
      return note;
    }
    List<JournalStreamCheckpoint> earlier =
        note.stream().map(JournalStreamCheckpoint::asEarlier).toList();
    List<HashChain> ends = JournalHistory.readPreviousEnds(source);
    boolean mayBeEarlier =
        JournalHistory.lacksEarlier(source)
            && note.stream()
                .allMatch(one -> one.size <= HashChain.findOrStart(ends, one.stream()).sequence());
    return mayBeEarlier || earlier.stream().anyMatch(one -> one.beginsIn(source)) ? earlier : note;
  }

  private JournalStreamCheckpoint asEarlier() {
    return new JournalStreamCheckpoint(
        PREFIX + Streams.earlier(origin.substring(PREFIX.length())), size, root);
  }

  private boolean beginsIn(RecordSource source) {
    return of(source, stream(), 1).filter(first -> first.origin().equals(origin)).isPresent();
  }

  /**
   * Checks that the journal stream still starts with the records that this checkpoint covers.
   * Returns the problem if it does not.
   */
  public Optional<Finding> checkAgainst(RecordSource source) {
    return findDifference(source)
        .map(
            found ->
                Finding.of(
                    found.kind(),
                    new EventId(stream(), size),
                    found.what() + "; " + describeMatchingRestore(source)));
  }

  /**
   * Names a recorded restore that fits the loss. Whoever can rewrite a journal can forge that
   * event, so it never changes the verdict.
   */
  private String describeMatchingRestore(RecordSource source) {
    List<String> excuses = new ArrayList<>(List.of("no recorded restore explains this"));
    Timeline.of(
            source,
            List.of(Streams.isEarlier(stream()) ? Streams.earlier(Streams.NODE) : Streams.NODE))
        .forEachEvent(
            EventCodecs.of(HomeCodecs.ALL),
            (record, event) -> {
              if (event instanceof HomeEvent.Restored restore && isExplainedBy(restore, source)) {
                excuses.add(
                    lenientFormat(
                        "the restore that %s claims would explain this if the checkpoint is from between %s and %s;"
                            + " confirm it with the backup and the operator",
                        record.id(),
                        Timeline.formatTime(restore.backupMillis()),
                        Timeline.formatTime(restore.occurredMillis())));
              }
            });
    return excuses.getLast();
  }

  /** A restore keeps the backup's records, and loses only those that the replaced journal had. */
  private boolean isExplainedBy(HomeEvent.Restored restore, RecordSource source) {
    HashChain kept = HashChain.findOrStart(restore.kept(), Streams.storedName(stream()));
    return kept.sequence() < size
        && (restore.replaced().isEmpty()
            || size
                <= HashChain.findOrStart(restore.replaced(), Streams.storedName(stream()))
                    .sequence())
        && (kept.sequence() == 0
            || (source
                    .findRecordHash(new EventId(stream(), kept.sequence()))
                    .equals(Optional.of(kept.link()))
                && beginsIn(source)));
  }

  private Optional<Finding> findDifference(RecordSource source) {
    Optional<JournalStreamCheckpoint> now = of(source, stream(), size);
    EventId last = new EventId(stream(), size);
    if (now.filter(found -> found.origin().equals(origin)).isEmpty()) {
      return Optional.of(
          Finding.of(
              now.isEmpty() ? Finding.Kind.ROLLED_BACK : Finding.Kind.REWRITTEN,
              last,
              "the checkpoint belongs to a stream that this journal does not have"));
    }
    if (now.get().size() < size) {
      return Optional.of(
          Finding.of(
              Finding.Kind.ROLLED_BACK,
              last,
              "the checkpoint covers "
                  + size
                  + " records, but the stream has only "
                  + now.get().size()));
    }
    return now.filter(found -> !found.equals(this))
        .map(
            found ->
                Finding.of(
                    Finding.Kind.REWRITTEN,
                    last,
                    "the records up to here differ from those that the checkpoint covers"));
  }
}
