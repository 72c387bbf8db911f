package org.alphadelta.node.api.routes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.StateApi.SupplyJson;
import org.alphadelta.node.chain.ledger.LedgerView;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.junit.jupiter.api.Test;

/** Counts a chain on which every block changes every account, and a count needs three steps. */
class ChainSupplyTest {
  private static final Genesis GENESIS = Pairs.testnet(1).delta();
  private static final int ACCOUNTS = 100;

  private final ChainSupply supply = new ChainSupply(ACCOUNTS);

  @Test
  void aCountEndsOnABusyChainAndIsSharedForAWhile() {
    assertThat(supply.countNextAccounts(new View(1, 1))).isEmpty();
    assertThat(supply.countNextAccounts(new View(2, 1))).isEmpty();
    Optional<SupplyJson> counted = supply.countNextAccounts(new View(3, 1));

    assertThat(counted.orElseThrow())
        .extracting(SupplyJson::height, SupplyJson::accounts, SupplyJson::supply)
        .containsExactly(1L, 100L, 100L);
    assertThat(supply.countNextAccounts(new View(3 + ChainSupply.VALID_BLOCKS, 1)))
        .isEqualTo(counted);
    assertThat(supply.countNextAccounts(new View(4 + ChainSupply.VALID_BLOCKS, 1))).isEmpty();
  }

  @Test
  void aCountWhoseStateIsPrunedBeginsAgain() {
    supply.countNextAccounts(new View(1, 1));
    supply.countNextAccounts(new View(5, 5));
    supply.countNextAccounts(new View(5, 5));

    assertThat(supply.countNextAccounts(new View(5, 5)).map(SupplyJson::supply)).contains(500L);
  }

  /** Each account's balance equals the height. */
  private record View(long height, long oldest) implements LedgerView {
    @Override
    public Genesis genesis() {
      return GENESIS;
    }

    @Override
    public ChainState state() {
      return state(height).orElseThrow();
    }

    @Override
    public Optional<ChainState> state(long at) {
      SortedMap<PublicKey, Account> accounts = new TreeMap<>();
      for (int i = 0; i < ACCOUNTS; i++) {
        accounts.put(new PublicKey(Sha256.plain(Bytes.utf8("a" + i)).bytes()), new Account(at, 0));
      }
      return at >= oldest
          ? Optional.of(ChainState.of(NetworkId.TESTNET, ChainKind.DELTA, accounts))
          : Optional.empty();
    }

    @Override
    public Hash headHash() {
      return GENESIS.hash();
    }

    @Override
    public Committee nextCommittee() {
      return Committee.EMPTY;
    }

    @Override
    public Optional<CommittedBlock> block(long at) {
      return Optional.empty();
    }

    @Override
    public Optional<CommittedBlock> block(Hash hash) {
      return Optional.empty();
    }

    @Override
    public Optional<Long> heightOf(Hash transaction) {
      return Optional.empty();
    }

    @Override
    public Optional<Committee> committee(Hash hash) {
      return Optional.empty();
    }
  }
}
