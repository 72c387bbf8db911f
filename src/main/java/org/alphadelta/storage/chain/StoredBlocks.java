package org.alphadelta.storage.chain;

import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockTree;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.records.BlockKeys;
import org.alphadelta.storage.chain.records.CheckedRecords;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.leveldb.LevelEntries;
import org.alphadelta.storage.leveldb.LevelLog;

/**
 * Selected blocks of a chain, read directly from its files, because opening LevelDB would change
 * them. This is safe while the node is running. Every method throws {@link StoreDamage} if a record
 * that it reads does not match its checksum.
 */
public record StoredBlocks(SortedMap<Long, CommittedBlock> blocks) {
  public StoredBlocks {
    blocks = Collections.unmodifiableSortedMap(new TreeMap<>(blocks));
  }

  /** Returns the height of the newest block, or 0 if there is none. */
  public static long readHeight(Path directory) {
    return readValue(directory, BlockKeys.HEAD).map(BlockKeys::decodeNumber).orElse(0L);
  }

  /** Returns the height above which the store has every block. */
  public static long readPrunedHeight(Path directory) {
    return readValue(directory, BlockKeys.PRUNED).map(BlockKeys::decodeNumber).orElse(0L);
  }

  /**
   * Reads the blocks at these heights. Missing blocks and those with unreadable transactions are
   * omitted.
   */
  public static StoredBlocks read(Path directory, Set<Long> heights) {
    return new StoredBlocks(
        StoredSegments.read(
            directory,
            heights,
            at -> List.of(BlockKeys.block(at), BlockKeys.header(at), BlockKeys.certificate(at)),
            (blocks, at) ->
                blocks
                    .readEncodedBlock(at, true)
                    .flatMap(value -> CommittedBlock.CODEC.decode(value).toOptional())));
  }

  /** Returns the headers at these heights, unless they are pruned. */
  public static Map<Long, Header> readHeaders(Path directory, Set<Long> heights) {
    return StoredSegments.read(
        directory,
        heights,
        at -> List.of(BlockKeys.header(at)),
        (blocks, at) ->
            blocks.readHeader(at).flatMap(value -> Header.CODEC.decode(value).toOptional()));
  }

  /** Returns the block hashes at these heights, as far as {@link LevelBlockStore#hash} has them. */
  public static Map<Long, Hash> readHashes(Path directory, Set<Long> heights) {
    Map<Long, Hash> hashes = new TreeMap<>();
    readHeaders(directory, heights).forEach((height, header) -> hashes.put(height, header.hash()));
    List<Long> pruned = heights.stream().filter(height -> !hashes.containsKey(height)).toList();
    Map<Bytes, byte[]> groups =
        readValues(directory, pruned.stream().map(BlockPruning::hashGroupKey).toList());
    for (long height : pruned) {
      Optional.ofNullable(groups.get(Bytes.of(BlockPruning.hashGroupKey(height))))
          .flatMap(group -> BlockPruning.findHashInGroup(group, height))
          .ifPresent(hash -> hashes.put(height, hash));
    }
    return hashes;
  }

  /** Returns the tree of blocks 1 to {@code height}, or empty if the store lacks that height. */
  public static Optional<BlockTree> readBlockTree(Path directory, long height) {
    List<Long> ends = BlockTree.subtreeEndHeights(height);
    Map<Long, List<Hash>> nodes =
        StoredSegments.read(
            directory,
            ends,
            at -> List.of(BlockKeys.subtrees(at)),
            BlockReader::readBlockTreeNodes);
    return nodes.size() < ends.size()
        ? Optional.empty()
        : Optional.of(BlockTree.read(height, end -> Objects.requireNonNull(nodes.get(end))));
  }

  /** Returns the committees that the stored validator changes prove, without an upgrade's split. */
  public static CommitteeHistory readCommittees(Path directory, Committee founders) {
    CommitteeHistory history = CommitteeHistory.of(founders);
    for (CommitteeChange change : readChanges(directory)) {
      history = history.withChange(change.header().height(), change.next());
    }
    return history;
  }

  /** Returns the proof of the split of an upgrade, if the chain has reached it. */
  public static Optional<SplitProof> readSplit(Path directory) {
    return readValue(directory, BlockKeys.SPLIT)
        .map(value -> SplitProof.CODEC.decode(Bytes.of(value)).orThrow());
  }

  /** Returns the stored validator changes, oldest first. */
  public static List<CommitteeChange> readChanges(Path directory) {
    long count = readValue(directory, BlockKeys.CHANGES).map(BlockKeys::decodeNumber).orElse(0L);
    List<byte[]> keys = LongStream.range(0, count).mapToObj(BlockKeys::committeeChange).toList();
    Map<Bytes, byte[]> values = readValues(directory, keys);
    return keys.stream()
        .map(
            key ->
                Optional.ofNullable(values.get(Bytes.of(key)))
                    .flatMap(value -> CommitteeChange.CODEC.decode(Bytes.of(value)).toOptional())
                    .orElseThrow(
                        () ->
                            new StoreDamage(
                                directory, 0, "the proof of a validator change is missing")))
        .toList();
  }

  /** Returns the governance state after the newest block of an Alpha chain. */
  public static GovernanceState readGovernance(Path directory, NetworkId network) {
    Optional<byte[]> roots = readValue(directory, BlockKeys.stateRoots(readHeight(directory)));
    if (roots.isEmpty()) {
      return GovernanceState.EMPTY;
    }
    Map<Bytes, byte[]> nodes = readGovernanceNodes(directory);
    try {
      List<StateTree> trees =
          StateNodes.decodeTrees(
              roots.get(),
              mapping ->
                  node ->
                      StateNodes.decode(
                          Optional.ofNullable(
                                  nodes.get(Bytes.of(BlockKeys.stateNode(mapping, node.number()))))
                              .orElseThrow(
                                  () ->
                                      new IllegalArgumentException(
                                          "a state node is missing: " + node)),
                          node));
      return ChainState.of(network, ChainKind.ALPHA, trees).governance();
    } catch (IllegalArgumentException e) {
      throw new StoreDamage(directory, 0, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Reads all stored nodes of Alpha's governance state, which consists of every state tree except
   * the accounts tree. The result maps LevelDB keys to values.
   */
  private static Map<Bytes, byte[]> readGovernanceNodes(Path directory) {
    int accounts = Mappings.of(ChainKind.ALPHA).indexOf(Mappings.ACCOUNT);
    int all = Mappings.of(ChainKind.ALPHA).size();
    Map<Bytes, byte[]> nodes = new HashMap<>();
    LevelEntries.walk(
        directory,
        LevelLog.Content.OF_PEERS,
        new LevelEntries.Range(BlockKeys.stateNode(accounts + 1, 0), BlockKeys.stateNode(all, 0)),
        entry -> {
          entry
              .value()
              .ifPresent(
                  value ->
                      nodes.computeIfAbsent(
                          Bytes.of(entry.key()),
                          key ->
                              CheckedRecords.verifyAndStripChecksum(
                                  directory, entry.key(), value)));
          return true;
        });
    return nodes;
  }

  public static Optional<byte[]> readValue(Path directory, byte[] key) {
    return readValues(directory, List.of(key)).values().stream().findFirst();
  }

  public static Map<Bytes, byte[]> readValues(Path directory, List<byte[]> keys) {
    Map<Bytes, byte[]> values =
        new HashMap<>(LevelEntries.readValues(directory, LevelLog.Content.OF_PEERS, keys));
    values.replaceAll(
        (key, stored) -> CheckedRecords.verifyAndStripChecksum(directory, key.toArray(), stored));
    return values;
  }

  /**
   * Returns the split of an upgrade or else the newest validator change, if the chain has either.
   */
  public static Optional<CommitteeChange> readLastChange(Path directory) {
    return readSplit(directory)
        .map(SplitProof::asChange)
        .or(
            () ->
                readValue(directory, BlockKeys.CHANGES)
                    .map(BlockKeys::decodeNumber)
                    .filter(count -> count > 0)
                    .flatMap(count -> readValue(directory, BlockKeys.committeeChange(count - 1)))
                    .map(value -> CommitteeChange.CODEC.decode(Bytes.of(value)).orThrow()));
  }
}
