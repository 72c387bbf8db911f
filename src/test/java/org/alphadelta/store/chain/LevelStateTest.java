package org.alphadelta.store.chain;

import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.core.chain.NetworkId.DEVNET;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.tree.StateNode.Leaf;
import org.alphadelta.ledger.tree.StateNode.Stored;
import org.alphadelta.ledger.tree.StateTree;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A state that grows and changes at random, in a real LevelDB beside the same state in memory. */
@Tag("slow")
class LevelStateTest {
  private static final Retention KEPT = new Retention(3, 0, 0);
  private static final int HEIGHTS = 30;

  @TempDir private Path directory;

  private static PublicKey owner(int number) {
    return new PublicKey(Sha256.plain(Bytes.utf8("account " + number)).bytes());
  }

  private static SortedMap<PublicKey, Account> changes(Random random, int count, int accounts) {
    SortedMap<PublicKey, Account> changes = new TreeMap<>();
    for (int i = 0; i < count; i++) {
      changes.put(owner(random.nextInt(accounts)), new Account(random.nextInt(3), 0));
    }
    return changes;
  }

  private static ChainState store(CheckedRecords database, long height, ChainState state) {
    return store(database, new LevelState(database::get, database::damaged, KEPT), height, state);
  }

  private static ChainState store(
      CheckedRecords database, LevelState level, long height, ChainState state) {
    database.commit(
        batch -> {
          level.put(batch, height - 1, height, state);
          return batch;
        });
    return state.in(level.trees(height));
  }

  /** The accounts at a height, with nothing cached; the keys that were read go to {@code read}. */
  private static StateTree accounts(CheckedRecords database, long height, Set<Bytes> read) {
    LevelState cold =
        new LevelState(
            key -> {
              read.add(Bytes.of(key));
              return database.get(key);
            },
            database::damaged,
            KEPT);
    return cold.trees(height).getFirst();
  }

  private static List<Leaf> leaves(StateTree tree) {
    List<Leaf> leaves = new ArrayList<>();
    tree.leaves().forEachRemaining(leaves::add);
    return leaves;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40, 1_000})
  void theRecordsThatStayAreExactlyThoseOfKeptHeights(int accounts) {
    Random random = new Random(accounts);
    List<ChainState> inMemory = new ArrayList<>(List.of(ChainState.empty(DEVNET, DELTA)));
    try (CheckedRecords database = CheckedRecords.open(directory, damage -> {})) {
      ChainState stored = store(database, 0, inMemory.getFirst());
      for (int height = 1; height <= HEIGHTS; height++) {
        SortedMap<PublicKey, Account> changes = changes(random, height, accounts);
        inMemory.add(inMemory.getLast().with(changes, GovernanceState.EMPTY));
        stored = store(database, height, stored.with(changes, GovernanceState.EMPTY));
      }

      Set<Bytes> needed = new HashSet<>();
      for (int height = HEIGHTS; height >= HEIGHTS - KEPT.states(); height--) {
        assertThat(leaves(accounts(database, height, needed)))
            .isEqualTo(leaves(inMemory.get(height).trees().getFirst()));
      }
      for (long number = ((Stored) stored.trees().getFirst().root()).number();
          number > 0;
          number--) {
        byte[] key = BlockKeys.stateNode(0, number);
        assertThat(database.get(key).isPresent())
            .as("record " + number)
            .isEqualTo(needed.contains(Bytes.of(key)));
      }
    }
  }

  @Test
  void aTreeHasFewerRecordsThanAccounts() {
    SortedMap<PublicKey, Account> all = changes(new Random(1), 2_000, 1_000_000);
    try (CheckedRecords database = CheckedRecords.open(directory, damage -> {})) {
      store(database, 0, ChainState.of(DEVNET, DELTA, all));
      Set<Bytes> read = new HashSet<>();

      assertThat(leaves(accounts(database, 0, read))).hasSize(all.size());
      assertThat(read.size()).isLessThan(all.size() / 2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40, 1_000})
  void eachVersionShowsItsOwnAccountsWhateverWasReadOfOthers(int accounts) {
    Random random = new Random(accounts);
    try (CheckedRecords database = CheckedRecords.open(directory, damage -> {})) {
      LevelState level = new LevelState(database::get, database::damaged, KEPT);
      ChainState inMemory = ChainState.empty(DEVNET, DELTA);
      ChainState stored = store(database, level, 0, inMemory);
      for (int height = 1; height <= HEIGHTS; height++) {
        SortedMap<PublicKey, Account> changes = changes(random, height, accounts);
        SortedMap<PublicKey, Account> rival = changes(random, height, accounts);
        ChainState next =
            store(database, level, height, stored.with(changes, GovernanceState.EMPTY));
        assertSame(
            stored.with(rival, GovernanceState.EMPTY),
            inMemory.with(rival, GovernanceState.EMPTY),
            accounts);
        assertSame(next, inMemory.with(changes, GovernanceState.EMPTY), accounts);
        assertSame(stored, inMemory, accounts);
        inMemory = inMemory.with(changes, GovernanceState.EMPTY);
        stored = next;
      }
    }
  }

  private static void assertSame(ChainState found, ChainState expected, int accounts) {
    for (int i = 0; i < accounts; i++) {
      assertThat(found.existing(owner(i))).isEqualTo(expected.existing(owner(i)));
    }
  }

  @Test
  void aPageIsReadOnceForALookupAndTheUpdateThatFollows() {
    SortedMap<PublicKey, Account> all = changes(new Random(1), 2_000, 1_000_000);
    try (CheckedRecords database = CheckedRecords.open(directory, damage -> {})) {
      store(database, 0, ChainState.of(DEVNET, DELTA, all));
      Set<Bytes> read = new HashSet<>();
      ChainState state = ChainState.of(DEVNET, DELTA, List.of(accounts(database, 0, read)));
      all.forEach((owner, account) -> assertThat(state.account(owner)).isEqualTo(account));
      read.clear();
      all.replaceAll((owner, account) -> new Account(7, 1));

      assertThat(state.with(all, GovernanceState.EMPTY))
          .isEqualTo(ChainState.of(DEVNET, DELTA, all));
      assertThat(read).isEmpty();
    }
  }
}
