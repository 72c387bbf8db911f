package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * The newest record hash of every journal stream, stored outside the journal so that a rollback or
 * rewrite can be detected. The anchor is never ahead of the journal. After a crash it may lack the
 * last few events.
 *
 * @param journal the journal's identity, which is the hash of the first record in the stream {@code
 *     node}; empty until that record exists
 * @param newest the newest known sequence number and hash of every stream, sorted by name
 * @param before if this journal replaces an older one, the last sequence number and hash of each
 *     old stream; cleared once the new journal's first record contains them
 */
@Encoded(maxBytes = JournalAnchor.MAX_BYTES)
public record JournalAnchor(
    @Field(1) Optional<Hash> journal,
    @Field(value = 2, max = MAX_STREAMS) List<HashChain> newest,
    @Field(value = 3, max = MAX_STREAMS) List<HashChain> before)
    implements Canonical {
  /** An upper bound on the number of streams in a journal. */
  public static final int MAX_STREAMS = 32;

  /** The maximum encoded size in bytes, enough for two lists of {@link #MAX_STREAMS} positions. */
  public static final int MAX_BYTES = 12 * 1024;

  public static final JournalAnchor EMPTY =
      new JournalAnchor(Optional.empty(), List.of(), List.of());

  public static final Codec<JournalAnchor> CODEC = Codec.of(JournalAnchor.class);

  public JournalAnchor {
    Ascending.require("an anchor must list each stream once", newest, HashChain::stream);
    Ascending.require("an anchor must list each earlier stream once", before, HashChain::stream);
    newest = List.copyOf(newest);
    before = List.copyOf(before);
  }

  /**
   * Returns the anchor of a new, empty journal, which has no record hashes yet. If the journal
   * replaces an older one, {@code before} holds the last sequence number and record hash of each
   * old stream.
   */
  public static JournalAnchor emptySuccessorOf(List<HashChain> before) {
    return new JournalAnchor(Optional.empty(), List.of(), sortByStream(before));
  }

  /**
   * Returns the anchor of an existing journal, given the newest sequence number and record hash of
   * each stream.
   */
  public static JournalAnchor of(Optional<Hash> journal, List<HashChain> newest) {
    return new JournalAnchor(journal, sortByStream(newest), List.of());
  }

  public Optional<HashChain> findEnd(String stream) {
    return newest.stream().filter(position -> position.stream().equals(stream)).findFirst();
  }

  /**
   * Checks that a journal stream still contains a record that was saved in the anchor file, and
   * returns the mismatch if it does not. The stream may have later records, because a crash can
   * prevent the anchor's update.
   *
   * @param known the sequence number and hash from the anchor file
   * @param last the stream's last sequence number, or 0 if the stream does not exist
   * @param anchored the hash that the journal now has at the sequence number of {@code known}, if
   *     that record exists
   */
  public static Optional<JournalAnchorMismatch> findMismatch(
      HashChain known, long last, Optional<Hash> anchored) {
    if (last < known.sequence() || anchored.isEmpty()) {
      return Optional.of(
          new JournalAnchorMismatch.RolledBack(known.stream(), last, known.sequence()));
    }
    return anchored
        .filter(link -> !link.equals(known.link()))
        .map(
            link ->
                new JournalAnchorMismatch.Rewritten(
                    known.stream(), known.sequence(), link, known.link()));
  }

  /**
   * Returns a copy that records {@code position} (a sequence number and hash) as the end of its
   * journal stream. Returns this object unchanged if it already has the same or a higher sequence
   * number for that stream.
   */
  public JournalAnchor withEnd(HashChain position) {
    if (findEnd(position.stream())
        .filter(known -> known.sequence() >= position.sequence())
        .isPresent()) {
      return this;
    }
    List<HashChain> next = new ArrayList<>(newest);
    next.removeIf(known -> known.stream().equals(position.stream()));
    next.add(position);
    boolean begins = position.stream().equals(Streams.NODE) && position.sequence() == 1;
    return begins
        ? new JournalAnchor(Optional.of(position.link()), sortByStream(next), List.of())
        : new JournalAnchor(journal, sortByStream(next), before);
  }

  private static List<HashChain> sortByStream(List<HashChain> positions) {
    return Ascending.sorted(positions, HashChain::stream);
  }
}
