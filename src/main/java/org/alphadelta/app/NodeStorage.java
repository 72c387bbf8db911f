package org.alphadelta.app;

import java.util.Map;
import java.util.function.UnaryOperator;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.actor.node.SeatReport;
import org.alphadelta.actor.node.ValidatorPort;
import org.alphadelta.actor.peer.KnownEndpoints;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * Where a node keeps what it must not forget.
 *
 * @param akka settings of its actor system, the journal's above all
 */
record NodeStorage(Disk disk, HomeLayout home, Map<String, Object> akka, OtherMachines others) {
  NodeStorage {
    akka = Map.copyOf(akka);
  }

  /**
   * What a node has to do with the validator's other machines.
   *
   * @param heights hears where the chains are
   * @param commands given this node, the one that carries out an operator's commands
   */
  record OtherMachines(
      SeatReport seat,
      MemberHeights heights,
      SharedBlocks blocks,
      KnownEndpoints endpoints,
      UnaryOperator<ValidatorPort> commands) {}

  /** Everything on this machine, the journal in LevelDB. */
  static NodeStorage local(Disk disk, HomeLayout home, NodeConfig config) {
    return new NodeStorage(
        disk,
        home,
        Map.of(
            "akka.persistence.journal.leveldb.dir",
            home.journal().toString(),
            "akka.persistence.journal.leveldb.native",
            config.journalNative()),
        new OtherMachines(
            SeatReport.ONLY_MACHINE,
            new MemberHeights(MonotonicClock.system()),
            SharedBlocks.NONE,
            new KnownEndpoints(),
            node -> node));
  }

  /** The same on one machine of several. */
  NodeStorage among(OtherMachines machines) {
    return new NodeStorage(disk, home, akka, machines);
  }
}
