package org.alphadelta.chaos.clients;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.GenesisParameters;

/**
 * Says which nodes can prove the past to payers and to an exchange. A node may have pruned,
 * dropped, lost or skipped blocks, and only a node that has not owes such a proof. Thread-safe.
 */
public final class Keepers {
  private final RunContext run;
  private final OperatorDriver driver;

  /** The chains of which each node has the first block, and those of which it has the split. */
  private final SetMultimap<String, ChainName> begun = HashMultimap.create();

  private final SetMultimap<String, ChainName> ended = HashMultimap.create();

  Keepers(RunContext run, OperatorDriver driver) {
    this.run = run;
    this.driver = driver;
    run.subscribe(this::onEvent);
  }

  private synchronized void onEvent(Event event) {
    if (event instanceof Event.BlockStored e) {
      if (e.block().block().height() == 1) {
        begun.put(e.node(), e.chain());
      }
      e.block().block().header().upgrade().ifPresent(any -> ended.put(e.node(), e.chain()));
    } else if (event instanceof Event.NodeRebuilt e) {
      begun.removeAll(e.node());
      ended.removeAll(e.node());
    }
  }

  /** Notes that a node drops the chains that it has left. */
  public synchronized void forgetOldChains(String node) {
    ended.removeAll(node);
  }

  /** Returns the honest running nodes of the newest chains, or none if these cannot decide. */
  List<String> honestNodesOfNewestChains() {
    Stage now = driver.stage();
    return now.running().stream()
        .filter(
            node ->
                now.hasQuorum()
                    && now.pairOf(node) == now.pair()
                    && run.homes().roster().isHonest(node))
        .toList();
  }

  /**
   * Returns the current nodes that have, and can prove with the same pins, all blocks from a pair
   * on.
   */
  List<String> nodesWithBlocksSince(PairName first) {
    PairName newest = driver.stage().pair();
    return honestNodesOfNewestChains().stream()
        .filter(
            node ->
                pinFilePairFor(first) == pinFilePairFor(newest)
                    && !run.homes().isPruned(node)
                    && hasAllBlocks(node, first, newest))
        .toList();
  }

  private synchronized boolean hasAllBlocks(String node, PairName first, PairName newest) {
    return Stream.of(ChainName.values())
        .filter(chain -> chain.pair().compareTo(first) >= 0 && chain.pair().compareTo(newest) <= 0)
        .allMatch(
            chain ->
                (begun.containsEntry(node, chain) || !begun.containsValue(chain))
                    && (chain.pair() == newest || ended.containsEntry(node, chain)));
  }

  /**
   * Returns the chains whose pin file a payer uses on a pair. It takes a new file after a restart,
   * for mainnet, and for another network with new accounts.
   */
  PairName pinFilePairFor(PairName pair) {
    GenesisParameters genesis = genesis(pair);
    return pair.previous()
        .filter(old -> genesis.relaunchSourceBlock().isEmpty())
        .filter(
            old ->
                genesis.network() == genesis(old).network()
                    || (genesis.inherits() && genesis.network() != NetworkId.MAINNET))
        .map(this::pinFilePairFor)
        .orElse(pair);
  }

  /** Returns whether a later pair has the accounts and receipts of an earlier one. */
  boolean inheritsAccounts(PairName later, PairName earlier) {
    return later.compareTo(earlier) <= 0
        || ((genesis(later).inherits() || genesis(later).relaunchSourceBlock().isPresent())
            && inheritsAccounts(later.previous().orElseThrow(), earlier));
  }

  private GenesisParameters genesis(PairName pair) {
    return Objects.requireNonNull(run.homes().pairs().get(pair)).alpha().parameters();
  }
}
