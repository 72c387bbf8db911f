package org.alphadelta.chaos.behavior;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * What the simulator or a real process provides to the behaviours of one Byzantine node. All calls
 * are made on the scheduler's thread, and none may block.
 */
public interface Host {
  /** Returns the node's name in the scenario. */
  String name();

  /** Returns all nodes of the run. In a user's own network, peers are named after their keys. */
  Roster roster();

  /** Returns the validator key in force, without any protection against double signing. */
  Signer signer();

  /** Returns the validator keys that the node has held so far, oldest first. */
  default List<Signer> keys() {
    return List.of(signer());
  }

  /** Returns the committees of a chain, as the honest nodes had them a moment ago. */
  default Optional<CommitteeHistory> committees(ChainName chain) {
    return Optional.empty();
  }

  /** Returns the tree of the node's blocks 1 to {@code height}, if it has stored that height. */
  default Optional<BlockTree> findBlockTree(ChainName chain, long height) {
    return Optional.empty();
  }

  Scheduler scheduler();

  /** Returns the genesis of a pair, or empty if the node does not know it yet. */
  Optional<GenesisPair> genesis(PairName pair);

  /** Returns the durations of the consensus timers of a chain. */
  Timeouts timeouts(ChainName chain);

  /** Returns the peers to which the node has an open connection for this pair. */
  List<String> peers(PairName pair);

  /** Puts a message on the wire. It is dropped if the connection is closed. */
  void transmit(Transmission outgoing);

  /** Hands a peer's message to the honest node inside. */
  void deliver(Transmission incoming);

  /** Adds an event to the run's history. */
  void record(Event event);
}
