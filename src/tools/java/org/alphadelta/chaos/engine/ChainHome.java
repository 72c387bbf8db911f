package org.alphadelta.chaos.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.storage.signing.FileConsensusLog;
import org.alphadelta.storage.signing.FileSignState;

/**
 * The files that a simulated node keeps for one chain: blocks, write-ahead log and signing state.
 */
final class ChainHome {
  private final SimNode node;
  private final ChainName name;
  private final ChainId chain;
  private final Path directory;
  private final Path blocksFile;
  private long height;

  ChainHome(SimNode node, ChainName name, ChainId chain) {
    this.node = node;
    this.name = name;
    this.chain = chain;
    this.directory = SimulatedHome.LAYOUT.chains().resolve(name.kind().label());
    this.blocksFile = directory.resolve("blocks");
  }

  ChainName name() {
    return name;
  }

  /** Returns the height up to which the history says that the node has stored this chain. */
  long height() {
    return height;
  }

  void recordHeight(long newest) {
    height = newest;
  }

  /** Returns the signing state, which must be durable before any other file of the chain. */
  SignRecord openSignState() throws IOException {
    FaultyDisk disk = node.home().disk();
    var validator = new ValidatorId(node.key());
    var file = new FileSignState(disk, SimulatedHome.LAYOUT, chain, validator);
    if (!disk.exists(file.path())) {
      FileSignState.overwrite(disk, SimulatedHome.LAYOUT, SignRecord.initial(chain, validator));
    }
    disk.syncDirectory(SimulatedHome.LAYOUT.signing());
    return file.load().orElseThrow();
  }

  FileConsensusLog openConsensusLog() throws IOException {
    return FileConsensusLog.open(node.home().disk(), directory.resolve("consensus.log"));
  }

  List<StoredBlock> readBlocks() {
    return StoredBlock.readAllAndTruncateTornTail(node.home().disk(), blocksFile);
  }

  void append(CertifiedBlock block) {
    StoredBlock.append(node.home().disk(), blocksFile, StoredBlock.of(block));
  }
}
