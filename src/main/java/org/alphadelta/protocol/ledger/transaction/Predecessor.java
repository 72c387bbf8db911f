package org.alphadelta.protocol.ledger.transaction;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.codec.Encoded;
import org.alphadelta.core.codec.Field;

/**
 * An idempotent transfer that a key has signed, as the proof that the key may sign its successor. A
 * successor pays the same, with the same nonce, fee limit and last valid height. Only its sequence
 * number differs, or its chain, if that has the first one's receipts. So at most one of them pays.
 *
 * @param upgrades empty on the same chain; otherwise the result of {@link #findUpgrades}
 */
@Encoded(name = "predecessor", maxBytes = 32 * 1024)
public record Predecessor(
    @Field(1) SignedTransaction transfer,
    @Field(value = 2, max = Predecessor.MAX_HEADERS) List<GenesisHeader> upgrades)
    implements Canonical {
  public static final Codec<Predecessor> CODEC = Codec.of(Predecessor.class);

  /** One for each upgrade that a node can follow, and one for the first chain. */
  private static final int MAX_HEADERS = 65;

  public Predecessor {
    upgrades = List.copyOf(upgrades);
  }

  /** Returns whether a transaction is a successor of this transfer. It trusts neither field. */
  public boolean isSucceededBy(Transaction next, SignatureVerifier verifier) {
    Transaction first = transfer.transaction();
    return first.payload() instanceof Payload.TransferPublic terms
        && terms.idempotent()
        && terms.equals(next.payload())
        && first.sender().equals(next.sender())
        && (first.chain().equals(next.chain())
            || (terms.lastValidHeight() == 0 && showsUpgrades(first.chain(), next.chain())))
        && transfer.verify(verifier);
  }

  private boolean showsUpgrades(ChainId source, ChainId target) {
    return !upgrades.isEmpty()
        && upgrades.getFirst().chain().equals(target)
        && upgrades.getLast().chain().equals(source)
        && findUpgrades(upgrades, source.genesis(), target).isPresent();
  }

  /**
   * Returns the headers that prove that a chain has the receipts of an earlier one: its own, those
   * of the Alpha chains in between, and the earlier one's. Returns empty unless the known headers
   * show that each upgrade has kept the network and inherited the accounts.
   */
  public static Optional<List<GenesisHeader>> findUpgrades(
      Collection<GenesisHeader> known, Hash sourceGenesis, ChainId target) {
    Optional<GenesisHeader> source =
        find(known, sourceGenesis).filter(header -> header.kind() == target.kind());
    List<GenesisHeader> line = new ArrayList<>();
    Optional<GenesisHeader> at = find(known, target.genesis());
    while (line.size() + 2 <= MAX_HEADERS
        && source.isPresent()
        && at.isPresent()
        && at.get().inheritsAccounts()
        && at.get().network() == source.get().network()) {
      line.add(at.get());
      // A genesis of either kind names the Alpha of the pair before it.
      Hash sourceAlpha = source.get().anchor().map(BlockId::hash).orElse(sourceGenesis);
      if (at.get().predecessor().equals(Optional.of(sourceAlpha))) {
        line.add(source.get());
        return Optional.of(line);
      }
      at = at.get().predecessor().flatMap(alpha -> find(known, alpha));
    }
    return Optional.empty();
  }

  private static Optional<GenesisHeader> find(Collection<GenesisHeader> known, Hash genesis) {
    return known.stream().filter(header -> header.hash().equals(genesis)).findFirst();
  }
}
