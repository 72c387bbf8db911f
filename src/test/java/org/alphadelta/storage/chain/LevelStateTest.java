package org.alphadelta.storage.chain;

import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.core.chain.NetworkId.DEVNET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateNode.Branch;
import org.alphadelta.protocol.ledger.tree.StateNode.Leaf;
import org.alphadelta.protocol.ledger.tree.StateNode.Stored;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.alphadelta.storage.chain.StateNodes.Page;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.StoreDamage;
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

  private OpenState open() {
    return new OpenState(directory, KEPT);
  }

  private static ChainState store(OpenState open, long height, ChainState state) {
    open.database.commit(
        batch -> {
          open.level.put(batch, height - 1, height, state, false);
          return batch;
        });
    return state.withStoredTrees(open.level.readTrees(height));
  }

  private static void addPages(StateTree tree, StateNode node, Set<Long> numbers) {
    if (node instanceof Stored stored) {
      numbers.add(stored.number());
    }
    if (tree.read(node) instanceof Branch branch) {
      addPages(tree, branch.zero(), numbers);
      addPages(tree, branch.one(), numbers);
    }
  }

  private static List<Leaf> leaves(StateTree tree) {
    List<Leaf> leaves = new ArrayList<>();
    tree.leaves().forEachRemaining(leaves::add);
    return leaves;
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40, 1_000})
  void aCollectionLeavesExactlyThePagesOfKeptHeights(int accounts) {
    Random random = new Random(accounts);
    List<ChainState> inMemory = new ArrayList<>(List.of(ChainState.empty(DEVNET, DELTA)));
    try (OpenState open = open()) {
      ChainState stored = store(open, 0, inMemory.getFirst());
      for (int height = 1; height <= HEIGHTS; height++) {
        SortedMap<PublicKey, Account> changes = changes(random, height, accounts);
        inMemory.add(inMemory.getLast().with(changes, GovernanceState.EMPTY));
        stored = store(open, height, stored.with(changes, GovernanceState.EMPTY));
        if (height % (HEIGHTS / 2) == 0) {
          open.collect();
        }
      }
    }
    assertThat(new StoreFiles(directory).audit(file -> false).damages()).isEmpty();
    try (OpenState cold = open()) {
      Set<Long> needed = new HashSet<>();
      for (int height = HEIGHTS; height >= HEIGHTS - KEPT.states(); height--) {
        StateTree tree = cold.level.readTrees(height).getFirst();
        assertThat(leaves(tree)).isEqualTo(leaves(inMemory.get(height).trees().getFirst()));
        addPages(tree, tree.root(), needed);
      }
      assertThat(Set.copyOf(cold.numbers())).isEqualTo(needed);
    }
  }

  @Test
  void aLookupRefusesAPageWithAValidChecksumButAnotherHash() {
    SortedMap<PublicKey, Account> all = changes(new Random(1), 200, 1_000_000);
    try (OpenState open = open()) {
      ChainState state = store(open, 0, ChainState.of(DEVNET, DELTA, all));
      List<Page> pages =
          open.numbers().stream()
              .map(number -> new Page(number, open.pages.get(Math.max(2, number)).orElseThrow()))
              .toList();
      open.pages.replaceFiles(open.list().files(), pages);
      open.level.clearCache();

      assertThatThrownBy(() -> all.keySet().stream().map(state::account).toList())
          .isInstanceOf(StoreDamage.class);
    }
  }

  @Test
  void aTreeHasFewerRecordsThanAccounts() {
    SortedMap<PublicKey, Account> all = changes(new Random(1), 2_000, 1_000_000);
    try (OpenState open = open()) {
      store(open, 0, ChainState.of(DEVNET, DELTA, all));

      assertThat(open.numbers()).hasSizeBetween(1, all.size() / 2);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 40, 1_000})
  void eachVersionShowsItsOwnAccountsWhateverWasReadOfOthers(int accounts) {
    Random random = new Random(accounts);
    try (OpenState open = open()) {

      ChainState inMemory = ChainState.empty(DEVNET, DELTA);
      ChainState stored = store(open, 0, inMemory);
      for (int height = 1; height <= HEIGHTS; height++) {
        SortedMap<PublicKey, Account> changes = changes(random, height, accounts);
        SortedMap<PublicKey, Account> rival = changes(random, height, accounts);
        ChainState next = store(open, height, stored.with(changes, GovernanceState.EMPTY));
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
      assertThat(found.findAccount(owner(i))).isEqualTo(expected.findAccount(owner(i)));
    }
  }

  @Test
  void aPageIsReadOnceForALookupAndTheUpdateThatFollows() {
    SortedMap<PublicKey, Account> all = changes(new Random(1), 2_000, 1_000_000);
    try (OpenState open = open()) {
      ChainState state = store(open, 0, ChainState.of(DEVNET, DELTA, all));
      open.level.clearCache();
      all.forEach((owner, account) -> assertThat(state.account(owner)).isEqualTo(account));
      open.pages.close();
      all.replaceAll((owner, account) -> new Account(7, 1));

      assertThat(state.with(all, GovernanceState.EMPTY))
          .isEqualTo(ChainState.of(DEVNET, DELTA, all));
    }
  }
}
