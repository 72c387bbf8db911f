package org.alphadelta.app;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.actor.node.JournalView;
import org.alphadelta.actor.node.SeatReport;
import org.alphadelta.actor.peer.KnownEndpoints;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.crypto.SyncedFiles;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The durable storage of a node.
 *
 * @param akka settings for the actor system, mainly those of the journal plugin
 */
record NodeStorage(Disk disk, HomeLayout home, Map<String, Object> akka, OtherMachines others) {
  private static final String LEVELDB_DIRECTORY = "akka.persistence.journal.leveldb.dir";

  NodeStorage {
    akka = Map.copyOf(akka);
  }

  /**
   * What a node needs in order to cooperate with the other machines of a validator that runs on
   * several machines.
   *
   * @param journal takes the journal that this node writes, and returns the one to show
   * @param heights receives the current heights of the chains
   */
  record OtherMachines(
      SeatReport seat,
      UnaryOperator<JournalView> journal,
      MemberHeights heights,
      SharedBlocks blocks,
      KnownEndpoints endpoints,
      HttpPorts.AdminRole admin) {}

  /** Returns storage that is entirely on this machine, with the journal in LevelDB. */
  static NodeStorage local(Disk disk, HomeLayout home) {
    return new NodeStorage(
        disk,
        home,
        Map.of(LEVELDB_DIRECTORY, home.journal().toString()),
        new OtherMachines(
            SeatReport.ONLY_MACHINE,
            own -> own,
            new MemberHeights(MonotonicClock.system()),
            SharedBlocks.NONE,
            new KnownEndpoints(),
            HttpPorts.AdminRole.ALONE));
  }

  /** LevelDB would not sync the directory's name, so a power cut could take the whole journal. */
  void createJournalDirectory() throws IOException {
    if (akka.containsKey(LEVELDB_DIRECTORY)) {
      SyncedFiles.syncName(Files.createDirectories(home.journal()));
    }
  }

  /**
   * Returns a copy of this storage for a validator that runs on several machines. {@code machines}
   * is the node's link to the validator's other machines.
   */
  NodeStorage among(OtherMachines machines) {
    return new NodeStorage(disk, home, akka, machines);
  }
}
