package org.alphadelta.chaos.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.Directories;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.store.chain.LevelBlockStore;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The state that a node must reach after a fault was injected into its upgrade. The state is
 * checked through the node's REST API and in its home directory.
 */
public abstract class TrialGoal {
  final LiveMember member;
  final GenesisPairId source;

  /**
   * The blocks of the pre-upgrade chains that the node had stored when the current fault test
   * began.
   */
  private Map<ChainKind, List<Bytes>> before;

  private final Path scratch;

  TrialGoal(LiveMember member, GenesisPairId source, Path scratch) {
    this.member = member;
    this.source = source;
    this.scratch = scratch;
    this.before = oldBlocks();
  }

  /**
   * Called at the start of a fault test. Records the blocks in the node's home directory, so that
   * the test can later check that the node has kept them.
   */
  void begin() {
    before = oldBlocks();
  }

  /**
   * Returns whether the node is expected to leave the pre-upgrade chains. If so, the files of those
   * chains must not change after their last blocks.
   */
  boolean leavesOldChains() {
    return false;
  }

  /**
   * Runs any operator command that the node needs in order to reach the expected state, such as a
   * vote. It is called each time the test polls the node.
   */
  void pursue() {}

  abstract boolean isReached();

  /**
   * Checks the running node once it has reached the expected state, and returns a description of
   * any problem.
   */
  abstract Optional<String> wrong();

  /**
   * Checks the journal and the stored blocks of the node after it has been killed, and returns a
   * description of any problem.
   */
  public Optional<String> wrongOnDisk() {
    try {
      OperatorCommands.run(List.of("journal", "verify", "--home", member.home().toString()));
    } catch (IllegalStateException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
    Map<ChainKind, List<Bytes>> now = oldBlocks();
    return before.entrySet().stream()
        .filter(old -> Collections.indexOfSubList(now.get(old.getKey()), old.getValue()) != 0)
        .findFirst()
        .map(old -> "stored blocks of the source chain " + old.getKey() + " have changed");
  }

  /** Opens a copy of the store of a pre-upgrade chain. Only one copy can be open at a time. */
  LevelBlockStore openCopy(ChainKind kind) {
    Directories.delete(scratch);
    Directories.copy(new HomeLayout(member.home()).blocks(source, kind), scratch);
    return LevelBlockStore.open(scratch);
  }

  private Map<ChainKind, List<Bytes>> oldBlocks() {
    Map<ChainKind, List<Bytes>> chains = new EnumMap<>(ChainKind.class);
    for (ChainKind kind : ChainKind.values()) {
      Path files = new HomeLayout(member.home()).blocks(source, kind);
      List<Bytes> blocks = new ArrayList<>();
      // A store exists once LevelDB has written CURRENT.
      if (Files.exists(files.resolve("CURRENT"))) {
        try (LevelBlockStore store = openCopy(kind)) {
          for (long height = 1; height <= store.height(); height++) {
            blocks.add(store.encoded(height).orElseThrow());
          }
        }
      }
      chains.put(kind, blocks);
    }
    return chains;
  }
}
