package org.alphadelta.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.node.api.json.ChainApi.BlockJson;
import org.alphadelta.node.api.json.ChainApi.ChainIdJson;
import org.alphadelta.node.api.json.ChainApi.HeaderJson;
import org.alphadelta.node.api.json.ChainApi.TransactionJson;
import org.alphadelta.node.api.json.ChainApi.TransferJson;
import org.alphadelta.node.api.json.GenesisApi.ParametersJson;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.testnet.Fixture;
import org.junit.jupiter.api.Test;

/**
 * Ann starts with 1,000 credits. A transfer costs 1, and a new account 100 more. She pays Bob 10
 * before the split and 20 in it, Cat 30 on the source chain after it, and Bob 40 on the target.
 */
class BalanceAuditTest {
  private static final Address ANN = Fixture.address("ann");
  private static final Address BOB = Fixture.address("bob");
  private static final Address CAT = Fixture.address("cat");
  private static final long ACTIVATION = 7;

  private static final Balances GENESIS =
      new Balances(
          new TreeMap<>(Map.of(ANN.key(), new Account(1000, 0))),
          Fixture.of(ParametersJson.class, "transferFee", 1L, "newAccountFee", 100L),
          0,
          0);

  private static final Map<PublicKey, Account> INHERITED = accounts(868, 2, 30);
  private static final Map<PublicKey, Account> MOVED = accounts(827, 3, 70);

  /** Delta blocks. The second is the closing block, and the third has the same anchor. */
  private static final List<BlockJson> SOURCE =
      List.of(
          source(1, ACTIVATION - 1, pay(0, BOB, 10)),
          source(2, ACTIVATION, pay(1, BOB, 20)),
          source(3, ACTIVATION, pay(2, CAT, 30)));

  private final BalanceAudit audit = audit(INHERITED, MOVED, pay(2, BOB, 40));

  @Test
  void acceptsChainsOnWhichEveryTransferCountsOnce() {
    assertThat(audit.split().height()).isEqualTo(2);
    assertThat(audit.moved().differences(MOVED)).isEmpty();
    assertThat(audit.wrongRoots(root(INHERITED))).isEmpty();
    assertThat(audit.moved().fees()).isEqualTo(103);
    assertThat(audit.moved().supply()).isEqualTo(1000 - 103);
    assertThat(audit.stayed().accounts()).containsEntry(CAT.key(), new Account(30, 0));
    assertThat(audit.owners()).containsExactlyInAnyOrder(ANN.key(), BOB.key(), CAT.key());
  }

  @Test
  void findsALostTransfer() {
    assertThat(audit.moved().differences(accounts(848, 3, 50))).hasSize(3);
  }

  @Test
  void findsATransferThatCountsTwice() {
    assertThat(audit.moved().differences(accounts(806, 3, 90))).hasSize(3);
  }

  @Test
  void findsATransferThatTheTargetChainIncludesAgain() {
    assertThatThrownBy(() -> audit(INHERITED, MOVED, pay(1, BOB, 20)))
        .isInstanceOf(MissionFailed.class);
  }

  @Test
  void findsALateTransferThatCounts() {
    Map<PublicKey, Account> shown = accounts(696, 3, 70);
    shown.put(CAT.key(), new Account(30, 0));

    assertThat(audit.moved().differences(shown)).hasSize(3);
  }

  @Test
  void findsCreditsThatMovedWithoutATransferAlthoughTheSupplyIsRight() {
    assertThat(audit.moved().differences(accounts(826, 3, 71))).hasSize(2);
  }

  @Test
  void findsAFirstBlockThatNamesAnEarlierRoot() {
    BalanceAudit early = audit(accounts(889, 1, 10), MOVED, pay(2, BOB, 40));

    assertThat(early.wrongRoots(root(INHERITED))).hasSize(1);
  }

  @Test
  void findsASourceHeaderThatCommitsToOtherAccounts() {
    Map<PublicKey, Account> other = accounts(889, 1, 10);

    assertThat(audit(other, MOVED, pay(2, BOB, 40)).wrongRoots(root(other))).hasSize(1);
  }

  @Test
  void findsAnAccountThatNoBlockNames() {
    Map<PublicKey, Account> more = new TreeMap<>(MOVED);
    more.put(Fixture.address("thief").key(), new Account(5, 0));

    assertThat(audit(INHERITED, more, pay(2, BOB, 40)).wrongRoots(root(INHERITED))).hasSize(1);
  }

  @Test
  void refusesASourceChainThatEndsBeforeTheSplit() {
    assertThatThrownBy(() -> new BalanceAudit(GENESIS, SOURCE, ACTIVATION + 1, List.of()))
        .isInstanceOf(MissionFailed.class);
  }

  /** Audits a target chain of one block, whose header names these two sets of accounts. */
  private static BalanceAudit audit(
      Map<PublicKey, Account> inherited, Map<PublicKey, Account> after, TransactionJson transfer) {
    HeaderJson header =
        Fixture.of(
            HeaderJson.class,
            "chain",
            chain(1),
            "height",
            1L,
            "inherited",
            Optional.of(root(inherited)),
            "stateRoot",
            ChainState.root(ChainKind.DELTA, root(after)));
    return new BalanceAudit(GENESIS, SOURCE, ACTIVATION, List.of(block(header, transfer)));
  }

  private static BlockJson source(long height, long anchor, TransactionJson transfer) {
    Optional<BlockId> at = Optional.of(new BlockId(anchor, Fixture.hash("alpha")));
    return block(
        Fixture.of(HeaderJson.class, "chain", chain(0), "height", height, "anchor", at), transfer);
  }

  private static BlockJson block(HeaderJson header, TransactionJson transfer) {
    return Fixture.of(BlockJson.class, "header", header, "transactions", List.of(transfer));
  }

  private static ChainIdJson chain(int generation) {
    return new ChainIdJson(NetworkId.TESTNET, generation, ChainKind.DELTA, Fixture.hash("genesis"));
  }

  private static TransactionJson pay(long sequence, Address recipient, long amount) {
    TransferJson payload =
        new TransferJson(
            recipient,
            amount,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    Hash id = Fixture.hash(sequence + " " + payload);
    return Fixture.of(
        TransactionJson.class, "id", id, "sender", ANN, "sequence", sequence, "payload", payload);
  }

  private static Map<PublicKey, Account> accounts(long ann, long sequence, long bob) {
    return new TreeMap<>(
        Map.of(ANN.key(), new Account(ann, sequence), BOB.key(), new Account(bob, 0)));
  }

  private static Hash root(Map<PublicKey, Account> accounts) {
    return ChainState.of(NetworkId.TESTNET, ChainKind.DELTA, new TreeMap<>(accounts))
        .trees()
        .getFirst()
        .root()
        .hash();
  }
}
