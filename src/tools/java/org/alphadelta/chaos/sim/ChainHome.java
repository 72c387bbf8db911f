package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.SharedBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.signing.FileConsensusLog;
import org.alphadelta.store.signing.FileSignState;

/**
 * The files that a simulated node keeps for one chain: blocks, write-ahead log and signing state.
 * If the validator runs on several machines, the files are those of the machine that signs.
 */
final class ChainHome {
  private final SimNode node;
  private final ChainName name;
  private final ChainId chain;
  private final Path directory;
  private final Path blocksFile;
  private long height;

  /**
   * The disks of a cluster's machines, by the heights that they brought along when they took over.
   */
  private final Map<Long, SimulatedHome> brought = new HashMap<>();

  ChainHome(SimNode node, ChainName name, ChainId chain) {
    this.node = node;
    this.name = name;
    this.chain = chain;
    // The code that shares the log between machines recognizes it by the path of a real home.
    this.directory =
        SimulatedHome.LAYOUT
            .chains()
            .resolve(chain.network().label() + "-g" + chain.generation() + "-0")
            .resolve(name.kind().label());
    this.blocksFile = directory.resolve("blocks");
  }

  /**
   * Returns the height of the Alpha block that a Delta block refers to, or 0 for an Alpha block.
   */
  static long anchor(CertifiedBlock block) {
    return block.block().header().anchor().map(Anchor::height).orElse(0L);
  }

  ChainName name() {
    return name;
  }

  ChainId chain() {
    return chain;
  }

  void brought(long blockHeight) {
    brought.put(blockHeight, node.home());
  }

  boolean wasBroughtByAnotherMachine(long blockHeight) {
    return !brought.getOrDefault(blockHeight, node.home()).equals(node.home());
  }

  /** Returns the height up to which the history says that the node has stored this chain. */
  long height() {
    return height;
  }

  void stored(long newest) {
    height = newest;
  }

  private Disk records() {
    return node.cluster().map(machines -> machines.shared().disk()).orElseGet(node.home()::disk);
  }

  SharedBlocks shared() {
    return node.cluster().map(machines -> machines.shared().blocks()).orElse(SharedBlocks.NONE);
  }

  FileSignState signState() {
    return new FileSignState(records(), SimulatedHome.LAYOUT, chain, new ValidatorId(node.key()));
  }

  /**
   * Creates and syncs the signing state, the file that prevents double signing. Call it before
   * creating any other file of the chain. It is safe to repeat after a crash.
   */
  void place() throws IOException {
    signState().ensure();
    records().syncDirectory(SimulatedHome.LAYOUT.signing());
  }

  FileConsensusLog log() throws IOException {
    return FileConsensusLog.open(records(), directory.resolve("consensus.log"));
  }

  Path blocksFile() {
    return blocksFile;
  }

  /** Returns the number of blocks on a standby machine's disk, and creates the file if need be. */
  long follow(Disk disk) {
    disk.mkdirs(directory);
    if (!disk.exists(blocksFile)) {
      disk.create(blocksFile).close();
      disk.syncDirectory(directory);
    }
    return StoredBlock.load(disk, blocksFile).size();
  }

  List<StoredBlock> blocks() {
    return StoredBlock.load(node.home().disk(), blocksFile);
  }

  void append(CertifiedBlock block) {
    StoredBlock.append(node.home().disk(), blocksFile, StoredBlock.of(block));
    node.cluster().ifPresent(machines -> machines.stored(name, block.block().height()));
  }
}
