package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/**
 * The files that a simulated validator keeps for one chain: blocks, write-ahead log and signing
 * state. If the validator runs on several machines, the files are those of the machine that
 * currently signs.
 */
record OldChainHome(HonestNode node, SimWorld world) {
  /**
   * Returns the path of the chain's file with this name. A validator on several machines uses the
   * directory layout of a real node, because the code that shares the write-ahead log between
   * machines recognizes the log by its path.
   */
  private Path path(String what) {
    ChainId chain = world.chain;
    return node.cluster().isEmpty()
        ? OldNodeHome.HOME.resolve(chain.genesis().hex() + "-" + what)
        : directory().resolve(what);
  }

  private Path directory() {
    return OldNodeHome.LAYOUT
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
    return new FileSignState(records(), OldNodeHome.LAYOUT, world.chain, world.key(node.index()));
  }

  /**
   * Creates and syncs the signing state, the file that prevents double signing. Call it before
   * creating any other file of the chain. It is safe to repeat after a crash.
   */
  void place() throws IOException {
    signState().ensure();
    records().syncDirectory(OldNodeHome.LAYOUT.signing());
  }

  FileConsensusLog log() throws IOException {
    return FileConsensusLog.open(records(), path("consensus.log"));
  }

  Path blocksFile() {
    return path("blocks");
  }

  /**
   * Returns the number of blocks on {@code disk}, and creates an empty block file there if none
   * exists. It is for a validator that runs on several machines; the disk belongs to a standby
   * machine, which follows the chain without signing.
   */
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
