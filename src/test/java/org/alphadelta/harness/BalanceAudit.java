package org.alphadelta.harness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.HeaderJson;
import org.alphadelta.protocol.ledger.state.ChainState;

/**
 * Works out from blocks alone which accounts one chain, Alpha or Delta, must have on both sides of
 * an upgrade that inherits them. Source and target must charge the same fees.
 *
 * <p>The <i>split</i> is the last source block that counts on the target chain. On Alpha it is the
 * activation block. On Delta it is the closing block, the first that is anchored at that block.
 */
public final class BalanceAudit {
  private final List<BlockJson> counted;
  private final List<BlockJson> target;
  private final Balances inherited;
  private final Balances stayed;
  private final Balances moved;

  /**
   * Replays both chains. Each list of blocks begins at height 1.
   *
   * @param genesis the accounts of the source genesis
   * @param activation the Alpha height at which the upgrade took effect
   * @throws MissionFailed if the source blocks end before the split, or a block holds a transaction
   *     that cannot be applied
   */
  public BalanceAudit(
      Balances genesis, List<BlockJson> source, long activation, List<BlockJson> target) {
    int before = (int) source.stream().takeWhile(b -> alphaHeight(b) < activation).count();
    if (before == source.size()) {
      throw new MissionFailed("a source chain ends before Alpha height " + activation);
    }
    this.counted = List.copyOf(source.subList(0, before + 1));
    this.target = List.copyOf(target);
    this.inherited = genesis.after(counted);
    this.stayed = genesis.after(source);
    this.moved = inherited.after(target);
  }

  private static long alphaHeight(BlockJson block) {
    return block.header().anchor().map(BlockId::height).orElse(block.header().height());
  }

  /** Returns the header of the last source block that counts on the target chain. */
  public HeaderJson split() {
    return counted.getLast().header();
  }

  /** Returns the accounts after the split. */
  public Balances inherited() {
    return inherited;
  }

  /** Returns the accounts after the last source block. */
  public Balances stayed() {
    return stayed;
  }

  /** Returns the accounts after the last target block. */
  public Balances moved() {
    return moved;
  }

  /**
   * Returns the owners of the accounts on either chain. Ask every node about all of them, because
   * an account that was created after the split must be absent on the other chain.
   */
  public SortedSet<PublicKey> owners() {
    SortedSet<PublicKey> all = new TreeSet<>(stayed.accounts().keySet());
    all.addAll(moved.accounts().keySet());
    return all;
  }

  /**
   * Checks the roots in the target's headers, and returns one line for each that is wrong. The last
   * state root shows that no account exists beside the known ones. The target chain must not have
   * had a proposal yet.
   *
   * @param proven the accounts root that the header of the split commits to
   */
  public List<String> wrongRoots(Hash proven) {
    List<String> lines = new ArrayList<>();
    if (!proven.equals(root(inherited))) {
      lines.add("source block " + split().height() + " commits to other accounts than expected");
    }
    if (target.isEmpty()) {
      return lines;
    }
    Optional<Hash> named = target.getFirst().header().inherited();
    if (!named.equals(Optional.of(proven))) {
      lines.add(
          "block 1 names the inherited root %s, expected %s"
              .formatted(named.map(Hash::brief).orElse("none"), proven.brief()));
    }
    HeaderJson last = target.getLast().header();
    if (!last.stateRoot().equals(ChainState.root(last.chain().chain(), root(moved)))) {
      lines.add("target block " + last.height() + " commits to other accounts than expected");
    }
    return lines;
  }

  private Hash root(Balances balances) {
    return ChainState.of(split().chain().network(), split().chain().chain(), balances.accounts())
        .trees()
        .getFirst()
        .root()
        .hash();
  }
}
