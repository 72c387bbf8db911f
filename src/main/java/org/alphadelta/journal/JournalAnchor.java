package org.alphadelta.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.codec.Ascending;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Field;
import org.alphadelta.core.codec.FieldType;

/**
 * What a home remembers of its journal outside of it: the newest link of every stream, which
 * commits to all of the stream. It is never ahead of the journal, and behind it by the last events
 * before a crash at most.
 *
 * @param journal the journal's name: the link of the first record in stream {@code node}; empty
 *     before that exists
 * @param newest the newest known position of every stream, by name
 * @param before the last positions of the journal that this one replaces, until it names them
 */
public record JournalAnchor(Optional<Hash> journal, List<LinkChain> newest, List<LinkChain> before)
    implements Canonical {
  /** More streams than a journal ever has. */
  public static final int MAX_STREAMS = 32;

  /** Room for that many positions, twice. Bytes. */
  public static final int MAX_BYTES = 12 * 1024;

  public static final JournalAnchor EMPTY =
      new JournalAnchor(Optional.empty(), List.of(), List.of());

  public static final Codec<JournalAnchor> CODEC =
      Codec.of(
          "journal anchor",
          MAX_BYTES,
          Field.optional(1, "journal", FieldType.HASH, JournalAnchor::journal),
          Field.list(
              2, "newest", MAX_STREAMS, FieldType.message(LinkChain.CODEC), JournalAnchor::newest),
          Field.list(
              3, "before", MAX_STREAMS, FieldType.message(LinkChain.CODEC), JournalAnchor::before),
          JournalAnchor::new);

  public JournalAnchor {
    Ascending.require("an anchor names each stream once", newest, LinkChain::stream);
    Ascending.require("an anchor names each earlier stream once", before, LinkChain::stream);
    newest = List.copyOf(newest);
    before = List.copyOf(before);
  }

  /** The anchor of a journal that begins after another one, whose last links it has to name. */
  public static JournalAnchor after(List<LinkChain> before) {
    return new JournalAnchor(Optional.empty(), List.of(), sorted(before));
  }

  /** The anchor of a journal as it is. */
  public static JournalAnchor of(Optional<Hash> journal, List<LinkChain> newest) {
    return new JournalAnchor(journal, sorted(newest), List.of());
  }

  public Optional<LinkChain> of(String stream) {
    return newest.stream().filter(position -> position.stream().equals(stream)).findFirst();
  }

  /**
   * Compares a stream with its link in an anchor. Later records are normal: a crash came before
   * their anchor.
   *
   * @param last the stream's last sequence number, 0 when it does not exist
   * @param anchored the link of the record with the anchor's sequence number, if it exists
   */
  public static Optional<AnchorMismatch> judge(
      LinkChain known, long last, Optional<Hash> anchored) {
    if (last < known.sequence() || anchored.isEmpty()) {
      return Optional.of(new AnchorMismatch.RolledBack(known.stream(), last, known.sequence()));
    }
    return anchored
        .filter(link -> !link.equals(known.link()))
        .map(
            link ->
                new AnchorMismatch.Rewritten(known.stream(), known.sequence(), link, known.link()));
  }

  /** This anchor after a stream has reached a position; unchanged when it was there already. */
  public JournalAnchor with(LinkChain position) {
    if (of(position.stream())
        .filter(known -> known.sequence() >= position.sequence())
        .isPresent()) {
      return this;
    }
    List<LinkChain> next = new ArrayList<>(newest);
    next.removeIf(known -> known.stream().equals(position.stream()));
    next.add(position);
    boolean begins = position.stream().equals(Streams.NODE) && position.sequence() == 1;
    return begins
        ? new JournalAnchor(Optional.of(position.link()), sorted(next), List.of())
        : new JournalAnchor(journal, sorted(next), before);
  }

  private static List<LinkChain> sorted(List<LinkChain> positions) {
    return Ascending.sorted(positions, LinkChain::stream);
  }

  @Override
  public Bytes canonical() {
    return CODEC.encode(this);
  }
}
