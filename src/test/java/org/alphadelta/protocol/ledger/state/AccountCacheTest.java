package org.alphadelta.protocol.ledger.state;

import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.core.chain.NetworkId.DEVNET;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.governance.GovernanceState;
import org.junit.jupiter.api.Test;

class AccountCacheTest {
  /** Forty keys that share five slots: a hash code counts the last byte once, the next 31 times. */
  private static final List<PublicKey> KEYS =
      IntStream.range(0, 40).mapToObj(i -> key(i / 5, i % 5 + 120 - 31 * (i / 5))).toList();

  /** A state, and the plain map of the accounts that it must show. */
  private record Version(ChainState state, SortedMap<PublicKey, Account> model) {}

  private static PublicKey key(int second, int last) {
    byte[] bytes = new byte[PublicKey.LENGTH];
    bytes[PublicKey.LENGTH - 2] = (byte) second;
    bytes[PublicKey.LENGTH - 1] = (byte) last;
    return PublicKey.of(bytes);
  }

  @Test
  void everyStateShowsItsOwnAccountsWhileThreadsReadAndForkIt() {
    ChainState empty = ChainState.empty(DEVNET, DELTA);
    List<Version> versions =
        new CopyOnWriteArrayList<>(
            List.of(new Version(empty.withStoredTrees(empty.trees()), new TreeMap<>())));
    IntStream.range(0, 3)
        .mapToObj(seed -> CompletableFuture.runAsync(() -> readAndFork(versions, seed)))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private static void readAndFork(List<Version> versions, int seed) {
    Random random = new Random(seed);
    for (int step = 0; step < 200; step++) {
      Version parent = versions.get(Math.max(0, versions.size() - 1 - random.nextInt(6)));
      for (int i = 0; i < 20; i++) {
        PublicKey owner = KEYS.get(random.nextInt(KEYS.size()));
        assertThat(parent.state().findAccount(owner))
            .isEqualTo(Optional.ofNullable(parent.model().get(owner)));
      }
      SortedMap<PublicKey, Account> changed = new TreeMap<>();
      for (int i = random.nextInt(4); i > 0; i--) {
        changed.put(KEYS.get(random.nextInt(KEYS.size())), new Account(random.nextInt(9), step));
      }
      SortedMap<PublicKey, Account> model = new TreeMap<>(parent.model());
      model.putAll(changed);
      versions.add(new Version(parent.state().with(changed, GovernanceState.EMPTY), model));
    }
  }

  @Test
  void keysInOneSlotAreToldApartByEveryByte() {
    PublicKey zero = PublicKey.of(new byte[PublicKey.LENGTH]);
    for (int at = 0; at < PublicKey.LENGTH; at += 2) {
      byte[] other = new byte[PublicKey.LENGTH];
      other[at] = 1;
      other[at + 1] = -31;
      AccountCache cache =
          AccountCache.NONE.orNewIfDisabled().with(Map.of(zero, new Account(1, 0)));
      assertThat(cache.get(PublicKey.of(other), owner -> Optional.empty())).isEmpty();
    }
  }

  @Test
  void theTreeIsReadOnceForAnAccountThatLaterBlocksDoNotChange() {
    List<PublicKey> read = new ArrayList<>();
    AccountCache cache = AccountCache.NONE.orNewIfDisabled();
    for (int height = 0; height < 3; height++) {
      cache.get(
          KEYS.get(0),
          owner -> {
            read.add(owner);
            return Optional.empty();
          });
      cache = cache.with(Map.of(KEYS.get(1), new Account(height, 0)));
    }
    assertThat(read).hasSize(1);
  }
}
