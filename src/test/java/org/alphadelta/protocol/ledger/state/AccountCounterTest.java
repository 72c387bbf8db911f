package org.alphadelta.protocol.ledger.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.protocol.ledger.tree.StateNode;
import org.alphadelta.protocol.ledger.tree.StateTree;
import org.junit.jupiter.api.Test;

class AccountCounterTest {
  private static final int ACCOUNTS = 5_000;
  private static final int STEP = 1_000;
  private static final StateTree TREE = tree();
  private static final AccountTotals TOTALS = new AccountTotals(ACCOUNTS, 3L * ACCOUNTS);

  private final AccountCounter counter = new AccountCounter();
  private final Map<Hash, StateNode> disk = new HashMap<>();
  private int reads;

  @Test
  void noStepReadsMoreThanItsLimitAndEachContinuesTheLast() {
    StateTree stored = stored(TREE);
    Optional<AccountTotals> totals = Optional.empty();
    for (int step = 0; step < 3 * ACCOUNTS / STEP && totals.isEmpty(); step++) {
      reads = 0;
      totals = counter.continueCount(stored, STEP);
      assertThat(reads).isLessThanOrEqualTo(STEP);
    }

    assertThat(totals).contains(TOTALS);
  }

  @Test
  void anotherVersionCostsOnlyItsChangedSubtrees() {
    assertThat(counter.continueCount(TREE, Integer.MAX_VALUE)).contains(TOTALS);
    StateTree changed = TREE.with(Map.of(key(0), balance(10), key(ACCOUNTS), balance(0)));

    assertThat(counter.continueCount(changed, 2 * STEP))
        .contains(new AccountTotals(ACCOUNTS + 1, TOTALS.supply() + 7));
    assertThat(counter.continueCount(TREE, 2 * STEP)).contains(TOTALS);
    assertThat(counter.continueCount(StateTree.EMPTY, 1)).contains(AccountTotals.NONE);
  }

  @Test
  void anAbandonedCountDoesNotFalsifyTheNext() {
    StateTree other = TREE.with(Map.of(key(1), balance(0), key(2), balance(0), key(3), balance(0)));
    assertThat(counter.continueCount(other, 2 * ACCOUNTS)).isEmpty();

    assertThat(counter.continueCount(TREE, Integer.MAX_VALUE)).contains(TOTALS);
  }

  private StateTree stored(StateTree tree) {
    return StateTree.ofStored(
        store(tree.root()),
        node -> {
          reads++;
          return disk.getOrDefault(node.hash(), node);
        });
  }

  private StateNode store(StateNode node) {
    disk.put(
        node.hash(),
        node instanceof StateNode.Branch branch
            ? new StateNode.Branch(store(branch.zero()), store(branch.one()), branch.hash())
            : node);
    return new StateNode.Stored(1, node.hash());
  }

  private static StateTree tree() {
    Map<Bytes, Bytes> accounts = new HashMap<>();
    for (int i = 0; i < ACCOUNTS; i++) {
      accounts.put(key(i), balance(3));
    }
    return StateTree.EMPTY.with(accounts);
  }

  private static Bytes key(int number) {
    return Bytes.utf8("account " + number);
  }

  private static Bytes balance(long credits) {
    return new Account(credits, 0).canonical();
  }
}
