package org.alphadelta.chaos.engine;

import java.util.List;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Host;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Scheduler;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.GenesisPair;

/** What the simulator provides to the behaviours of one Byzantine node. */
record SimHost(World world, SimNode node) implements Host {
  @Override
  public String name() {
    return node.name();
  }

  @Override
  public Roster roster() {
    return world.roster;
  }

  @Override
  public Signer signer() {
    return node.signer();
  }

  @Override
  public Optional<BlockTree> findBlockTree(ChainName chain, long height) {
    return node.chain(chain)
        .map(open -> open.ledger().store())
        .filter(store -> store.height() >= height)
        .map(store -> BlockTree.read(height, store::subtrees));
  }

  @Override
  public Scheduler scheduler() {
    return world.time;
  }

  @Override
  public Optional<GenesisPair> genesis(PairName pair) {
    return pair == PairName.SOURCE ? Optional.of(world.genesis.pair()) : Optional.empty();
  }

  @Override
  public Timeouts timeouts(ChainName chain) {
    return world.timeouts(chain);
  }

  @Override
  public List<String> peers(PairName pair) {
    return node.connections().stream().map(end -> end.peer.name()).toList();
  }

  @Override
  public void transmit(Transmission outgoing) {
    node.connection(outgoing.to()).ifPresent(end -> world.links.transmit(end, outgoing));
  }

  @Override
  public void deliver(Transmission incoming) {
    node.deliver(incoming);
  }

  @Override
  public void record(Event event) {
    world.record(event);
  }
}
