package org.alphadelta.protocol.ledger.pool;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.Selection;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.pool.TransactionPool.Check;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Attacks the bound of docs/reference/rest.md on the wait of a transfer. Blocks have 64 KiB and are
 * executed, but no signature is checked.
 */
class BoundedWaitTest {
  private static final int BLOCK = ChainParameters.MIN_BLOCK_BYTES;
  private static final int LARGE = Payload.TransferPublic.MAX_MEMO_BYTES;
  private static final int ACCOUNTS = 3_000;
  private static final int GOVERNORS = 70;
  private static final Source PORT = Source.ofRemoteClients("port");
  private static final Source MEMBER =
      new Source("member", true, new Share(Share.Kind.VALIDATOR, "member"));
  private static final Source OBSERVER =
      new Source("observer", false, new Share(Share.Kind.CONFIGURED, "observer"));
  private static final Committee COMMITTEE =
      Committee.of(
          IntStream.range(0, GOVERNORS)
              .mapToObj(
                  i -> new Member(KeyPair.ofSeed(account(i).bytes()).publicKey(), Role.GOVERNOR))
              .toList());
  private static final PublicKey CLIENT = account(0);

  private final ChainHead genesis = new TestChains(COMMITTEE, 0).alpha;
  private final BlockContext next =
      Records.with(
          genesis.nextBlockContext(Optional.empty()),
          "parameters",
          Records.with(TestChains.PARAMETERS, "maxBlockBytes", BLOCK));

  /** The size of each pending transaction. */
  private final Map<SignedTransaction, Integer> pending = new HashMap<>();

  private ChainState state = funded();
  private TransactionPool pool = pool(2_500);

  private TransactionPool pool(int most) {
    return new TransactionPool(most, state, next, (signed, reason) -> pending.remove(signed));
  }

  private static PublicKey account(int number) {
    return PublicKey.of(ByteBuffer.allocate(PublicKey.LENGTH).putInt(number).array());
  }

  private static PublicKey governor(int number) {
    return COMMITTEE.keys().get(number - 1);
  }

  private static ChainState funded() {
    SortedMap<PublicKey, Account> accounts = new TreeMap<>();
    IntStream.range(0, ACCOUNTS).forEach(i -> accounts.put(account(i), new Account(1L << 30, 0)));
    COMMITTEE.keys().forEach(key -> accounts.put(key, new Account(1L << 30, 0)));
    return ChainState.of(NetworkId.TESTNET, ChainKind.ALPHA, accounts);
  }

  private SignedTransaction draft(TransactionPool at, PublicKey sender, Payload payload) {
    return new SignedTransaction(
        new Transaction(
            genesis.chain(), sender, at.accountAfterPending(sender).nextSequence(), payload),
        Signature.of(new byte[Signature.LENGTH]));
  }

  private static Payload transfer(int memoBytes) {
    return new Payload.TransferPublic(CLIENT, 1, Bytes.of(new byte[memoBytes]));
  }

  private Optional<SignedTransaction> send(PublicKey sender, Payload payload, Source source) {
    SignedTransaction signed = draft(pool, sender, payload);
    if (!(pool.addVerified(signed, source) instanceof Check.Applies)) {
      return Optional.empty();
    }
    pending.put(signed, signed.size());
    return Optional.of(signed);
  }

  private void keepWaiting(PublicKey sender, int transfers, int memoBytes) {
    while (pool.accountAfterPending(sender).nextSequence() - state.account(sender).nextSequence()
        < transfers) {
      assertThat(send(sender, transfer(memoBytes), MEMBER)).isPresent();
    }
  }

  private List<SignedTransaction> block(List<SignedTransaction> candidates) {
    Selection selection =
        Execution.selectTransactions(state, next, candidates, (key, text, signed) -> true);
    assertThat(selection.refused()).isEmpty();
    assertThat(selection.transactions()).hasSameSizeAs(candidates);
    state = selection.executed().state();
    pool.recheckAfterBlock(state, next, candidates);
    candidates.forEach(pending::remove);
    return candidates;
  }

  /** Returns the stated bound, in this node's blocks, for the transfer that was accepted last. */
  private int bound() {
    return Math.ceilDiv(5 * pending.values().stream().mapToInt(size -> size).sum(), 2 * BLOCK);
  }

  private Payload vote() {
    ProposalTerms terms = TermsBuilder.from(genesis.chain(), COMMITTEE).activation(100).build();
    block(List.of(draft(pool, governor(1), new Payload.SubmitProposal(terms))));
    return new Payload.CastVote(state.governance().proposals().firstKey(), Ballot.YES);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, LARGE})
  void sendersThatKeepFourTransfersWaitingDoNotStarveAClient(int memoBytes) {
    Runnable refill =
        () -> IntStream.rangeClosed(1, 64).forEach(i -> keepWaiting(account(i), 4, LARGE));
    refill.run();
    SignedTransaction client = send(CLIENT, transfer(LARGE), PORT).orElseThrow();
    SignedTransaction second = send(CLIENT, transfer(memoBytes), PORT).orElseThrow();

    for (int left = bound(); left > 0; left--) {
      block(pool.selectForNextBlock());
      refill.run();
    }

    assertThat(state.account(CLIENT).nextSequence()).isEqualTo(2);
    assertThat(pending).doesNotContainKeys(client, second);
  }

  @Test
  void oneLongQueueDoesNotDelayAnotherSender() {
    keepWaiting(account(1), 500, LARGE);
    SignedTransaction client = send(CLIENT, transfer(LARGE), PORT).orElseThrow();
    assertThat(pool.selectForNextBlock()).contains(client);
  }

  @Test
  void governorsWithLongQueuesStarveNeitherAVoteNorATransfer() {
    Payload vote = vote();
    pool = pool(12_000);
    assertThat(send(CLIENT, transfer(LARGE), PORT)).isPresent();
    for (int i = 1; i < GOVERNORS; i++) {
      keepWaiting(governor(i), 30, LARGE);
      assertThat(send(governor(i), vote, MEMBER)).isPresent();
    }
    keepWaiting(governor(GOVERNORS), 1, LARGE);
    SignedTransaction honest = send(governor(GOVERNORS), vote, MEMBER).orElseThrow();

    block(pool.selectForNextBlock());
    assertThat(state.account(CLIENT).nextSequence()).isOne();
    IntStream.range(0, 5).forEach(i -> block(pool.selectForNextBlock()));
    assertThat(pending).doesNotContainKey(honest);
  }

  /**
   * Each seed mixes old and fresh accounts, queue lengths, memo sizes and sources. The mempool is
   * full, and other proposers include only the newest transfers of the attackers.
   */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("campaign")
  void everyAcceptedTransferIsInABlockWithinItsBound(long seed) {
    Random random = new Random(seed);
    Payload vote = vote();
    pool = pool(1_400);
    int attackers = List.of(70, 300, ACCOUNTS - 1).get((int) (seed % 3));
    int largePercent = seed <= 3 ? 95 : 30;
    Map<SignedTransaction, Integer> deadlines = new HashMap<>();
    int checked = 0;
    for (int own = 1; own <= 30; own++) {
      List<SignedTransaction> newest = new ArrayList<>();
      for (int i = 0; i < 250; i++) {
        boolean isClient = i < 4;
        boolean governs = !isClient && random.nextInt(8) == 0;
        PublicKey sender =
            governs
                ? governor(1 + random.nextInt(GOVERNORS))
                : account(isClient ? 0 : 1 + random.nextInt(attackers));
        Source source =
            List.of(MEMBER, MEMBER, OBSERVER, PORT).get(isClient ? i : random.nextInt(4));
        boolean isLarge = random.nextInt(100) < (isClient ? 50 : largePercent);
        Payload payload = governs && random.nextInt(6) == 0 ? vote : transfer(isLarge ? LARGE : 0);
        Optional<SignedTransaction> sent = send(sender, payload, source);
        if (sent.filter(SignedTransaction::isTransfer).isPresent() && source.equals(PORT)) {
          deadlines.put(sent.get(), own - 1 + bound());
        }
        sent.filter(one -> !isClient && isNext(one)).ifPresent(newest::add);
      }
      block(newest.reversed().stream().filter(pending::containsKey).distinct().limit(20).toList());
      block(pool.selectForNextBlock());
      for (var deadline : deadlines.entrySet()) {
        if (deadline.getValue() == own) {
          Transaction due = deadline.getKey().transaction();
          assertThat(state.account(due.sender()).nextSequence()).isGreaterThan(due.sequence());
          checked++;
        }
      }
    }
    assertThat(checked).isGreaterThan(100);
  }

  private boolean isNext(SignedTransaction signed) {
    Transaction transaction = signed.transaction();
    return state.account(transaction.sender()).nextSequence() == transaction.sequence();
  }
}
