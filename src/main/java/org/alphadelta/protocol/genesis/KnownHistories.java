package org.alphadelta.protocol.genesis;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;
import org.alphadelta.protocol.ledger.proof.History;

/**
 * The durable part of {@link Trust}, apart from the pin file and the upgrade certificates.
 *
 * @param own the histories that this node has executed, or has relied on to reach its chains
 * @param shown the longest histories that others have proven, at most two for each chain
 */
@Encoded(maxBytes = KnownHistories.MAX_BYTES)
public record KnownHistories(
    @Field(value = 1, max = MAX_HISTORIES) List<History> own,
    @Field(value = 2, max = MAX_HISTORIES) List<History> shown)
    implements Canonical {
  public static final KnownHistories NONE = new KnownHistories(List.of(), List.of());

  private static final int MAX_HISTORIES = 4_096;

  /** The size limit in bytes. It has room for two rival histories of 128 full test chains. */
  public static final int MAX_BYTES = 256 << 20;

  public static final Codec<KnownHistories> CODEC = Codec.of(KnownHistories.class);

  public KnownHistories {
    own = List.copyOf(own);
    shown = List.copyOf(shown);
  }

  /** Returns the own and the shown histories of a chain, and of rival geneses of that chain. */
  List<History> historiesOf(ChainId chain) {
    return historiesOf(chain.network(), chain.generation(), chain.kind());
  }

  List<History> historiesOf(NetworkId network, int generation, ChainKind kind) {
    return Stream.concat(shown.stream(), own.stream())
        .filter(
            one ->
                one.chain().equals(new ChainId(network, generation, kind, one.chain().genesis())))
        .toList();
  }

  /** Returns this node's genesis of the pinned generation, if it has one. */
  Optional<GenesisPairId> ownGenesis(Pins pins) {
    List<Hash> hashes =
        own.stream()
            .map(History::chain)
            .filter(pins::matchesGeneration)
            .sorted(Comparator.comparing(ChainId::kind))
            .map(ChainId::genesis)
            .toList();
    return hashes.size() < 2
        ? Optional.empty()
        : Optional.of(
            new GenesisPairId(
                pins.network(), pins.generation(), hashes.getFirst(), hashes.getLast()));
  }

  Optional<Dispute> findDispute(ChainId chain) {
    List<History> all = historiesOf(chain);
    return all.stream()
        .filter(one -> one.contradicts(all.getFirst()))
        .findFirst()
        .map(rival -> new Dispute(all.getFirst(), rival));
  }

  /** Replaces the own history of a chain, unless that continues the given one. */
  KnownHistories withOwn(History history) {
    return own.stream().anyMatch(history::isPrefixOf)
        ? this
        : new KnownHistories(
            replaceMatching(
                own, one -> one.chain().equalsIgnoringGenesis(history.chain()), history),
            shown);
  }

  /** Adds a history in place of its beginning. A third rival would add nothing to a dispute. */
  KnownHistories withPeerHistory(History history) {
    boolean disputed =
        shown.stream().filter(one -> one.chain().equalsIgnoringGenesis(history.chain())).count()
            > 1;
    return disputed || historiesOf(history.chain()).stream().anyMatch(history::isPrefixOf)
        ? this
        : new KnownHistories(own, replaceMatching(shown, one -> one.isPrefixOf(history), history));
  }

  private static List<History> replaceMatching(
      List<History> all, Predicate<History> old, History added) {
    return Stream.concat(all.stream().filter(old.negate()), Stream.of(added)).toList();
  }
}
