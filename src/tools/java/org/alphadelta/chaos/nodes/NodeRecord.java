package org.alphadelta.chaos.nodes;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.ledger.block.CommittedBlock;

/**
 * Writes one node's blocks and journal events to the history, each only once. They are read from
 * the running node and from its disk, and both sources repeat themselves.
 */
public final class NodeRecord {
  private final RunContext run;
  private final String name;
  private final Map<ChainName, NavigableMap<Long, Hash>> blocks = new EnumMap<>(ChainName.class);
  private final Set<ChainName> open = EnumSet.noneOf(ChainName.class);
  private final Set<List<Object>> journaled = new HashSet<>();

  NodeRecord(RunContext run, String name) {
    this.run = run;
    this.name = name;
  }

  /** Returns the newest block of each chain that the node has ever opened. */
  public Map<ChainName, Long> heights() {
    Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
    blocks.forEach((chain, known) -> heights.put(chain, known.isEmpty() ? 0 : known.lastKey()));
    return heights;
  }

  public PairName newestPair() {
    return blocks.keySet().stream()
        .map(ChainName::pair)
        .max(Comparator.naturalOrder())
        .orElse(PairName.SOURCE);
  }

  /** Records that the node has lost its files, so that all its blocks are checked again. */
  void onRebuilt() {
    blocks.clear();
    run.record(new Event.NodeRebuilt(name));
  }

  /** Stops expecting the chains before {@code kept} on the node's disk. */
  public void onChainsDropped(PairName kept) {
    blocks.keySet().removeIf(chain -> chain.pair().compareTo(kept) < 0);
  }

  void onStopped() {
    open.clear();
  }

  /** Records that the node has opened a chain, unless this is known of the running process. */
  void onChainOpened(ChainName chain, long height, Optional<OwnMessage> lastSigned) {
    if (open.add(chain)) {
      blocksOf(chain).tailMap(height, false).clear();
      run.record(new Event.ChainOpened(name, chain, height, lastSigned));
    }
  }

  /** Records a chain that the node's status lists, and that was not on its disk at the start. */
  void onChainListed(ChainName chain) {
    onChainOpened(chain, heights().getOrDefault(chain, 0L), Optional.empty());
  }

  /** Records a block. The first block of a chain comes from a snapshot unless it is block 1. */
  void onBlockStored(ChainName chain, CommittedBlock block) {
    long height = block.block().height();
    Hash hash = block.block().hash();
    if (blocksOf(chain).isEmpty() && height > 1) {
      blocksOf(chain).put(height, hash);
      run.record(new Event.SnapshotInstalled(name, chain, height, hash));
    } else if (!hash.equals(blocksOf(chain).put(height, hash))) {
      run.record(new Event.BlockStored(name, chain, block));
    }
  }

  /**
   * Records an event of the journal. Only its {@code payload} tells the same step of two upgrades
   * apart.
   */
  void onJournalEvent(Event event, Bytes payload) {
    if (journaled.add(
        event instanceof Event.UpgradeStepReached ? List.of(event, payload) : List.of(event))) {
      run.record(event);
    }
  }

  private NavigableMap<Long, Hash> blocksOf(ChainName chain) {
    return blocks.computeIfAbsent(chain, first -> new TreeMap<>());
  }
}
