package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/** One chain's files on the disk of the machine that signs: blocks, log and sign-state. */
record ChainHome(HonestNode node, SimWorld world) {
  /** Machines share a log by its place in the home. */
  private Path path(String what) {
    ChainId chain = world.chain;
    return node.cluster().isEmpty()
        ? NodeHome.HOME.resolve(chain.genesis().hex() + "-" + what)
        : directory().resolve(what);
  }

  private Path directory() {
    return NodeHome.LAYOUT
        .chains()
        .resolve(world.chain.network().label() + "-g" + world.chain.generation() + "-0")
        .resolve(world.kind.label());
  }

  private Disk records() {
    return node.cluster().map(machines -> machines.shared().disk()).orElseGet(node.home()::disk);
  }

  SharedBlocks shared() {
    return node.cluster().map(machines -> machines.shared().blocks()).orElse(SharedBlocks.NONE);
  }

  FileSignState signState() {
    return new FileSignState(records(), NodeHome.LAYOUT, world.chain, world.key(node.index()));
  }

  /** Makes the sign-state durable before anything else of a chain; idempotent after a crash. */
  void place() throws IOException {
    signState().ensure();
    records().syncDirectory(NodeHome.LAYOUT.signing());
  }

  FileConsensusLog log() throws IOException {
    return FileConsensusLog.open(records(), path("consensus.log"));
  }

  Path blocksFile() {
    return path("blocks");
  }

  /** Opens the chain on the disk of a machine that follows; returns its height there. */
  long follow(Disk disk) {
    disk.mkdirs(directory());
    if (!disk.exists(blocksFile())) {
      disk.create(blocksFile()).close();
      disk.syncDirectory(directory());
    }
    return StoredBlock.load(disk, blocksFile()).size();
  }

  List<StoredBlock> blocks() {
    return StoredBlock.load(node.home().disk(), blocksFile());
  }

  void append(StoredBlock block) {
    StoredBlock.append(node.home().disk(), blocksFile(), block);
    node.cluster().ifPresent(machines -> machines.stored(world, block.certificate().height()));
  }
}
