package org.alphadelta.protocol.ledger.pool;

import static org.alphadelta.protocol.governance.Actors.committee;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.TermsBuilder;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.BlockContext;
import org.alphadelta.protocol.ledger.Execution;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a mempool on top of a real chain. Every account starts with 1000 credits, and the fee is 1.
 */
class TransactionPoolTest {
  private static final int MAX = 100;
  private static final Source MEMBER =
      new Source("member", true, new Share(Share.Kind.VALIDATOR, "member"));
  private static final Source UNTRUSTED =
      new Source("one", false, new Share(Share.Kind.UNTRUSTED, "one"));
  private static final Source OTHER =
      new Source("other", false, new Share(Share.Kind.UNTRUSTED, "other"));

  private final TestChains chains = new TestChains(committee(4, 0), 0);
  private final AtomicInteger checked = new AtomicInteger();
  private final SignatureVerifier verifier =
      (key, message, signature) -> {
        checked.incrementAndGet();
        return TestChains.VERIFIER.verify(key, message, signature);
      };
  private TransactionPool pool = pool(MAX);

  private TransactionPool pool(int most) {
    return new TransactionPool(most, chains.alpha.state(), next(), (dropped, reason) -> {});
  }

  private BlockContext next() {
    return chains.alpha.nextBlockContext(Optional.empty());
  }

  private SignedTransaction sign(int from, long sequence, Payload payload) {
    return TestChains.sign(chains.alpha.chain(), Actors.pair(from), sequence, payload);
  }

  private SignedTransaction pay(int from, long sequence, long amount) {
    return sign(from, sequence, TestChains.pay(v(from % 4 + 1), amount));
  }

  private String add(SignedTransaction transaction, Source source) {
    return code(pool.add(transaction, source, verifier));
  }

  private static String code(TransactionPool.Check check) {
    return switch (check) {
      case TransactionPool.Check.Applies applies -> "applies";
      case TransactionPool.Check.Known known -> "known";
      case TransactionPool.Check.Refused refused -> refused.rejection().code();
    };
  }

  private String add(SignedTransaction transaction) {
    return add(transaction, MEMBER);
  }

  private void block(SignedTransaction... transactions) {
    chains.alphaBlock(transactions);
    pool.recheckAfterBlock(chains.alpha.state(), next(), List.of(transactions));
  }

  @Test
  void newFeesAreReservedForWaitingTransfersAndDropThoseThatAreNoLongerCovered() {
    List<SignedTransaction> sent = List.of(pay(1, 0, 400), pay(1, 1, 400), pay(1, 2, 1));
    sent.forEach(one -> assertThat(add(one)).isEqualTo("applies"));
    ChainParameters dear = Records.with(TestChains.PARAMETERS, "transferFee", 101L);

    pool.recheckAfterBlock(
        chains.alpha.state(), Records.with(next(), "parameters", dear), List.of());
    assertThat(pool.selectForNextBlock()).containsExactly(sent.getFirst());
    assertThat(pool.accountAfterPending(v(1)).balance()).isEqualTo(499);

    pool.recheckAfterBlock(chains.alpha.state(), next(), List.of());
    assertThat(pool.accountAfterPending(v(1)).balance()).isEqualTo(599);
    assertThat(pool.size()).isEqualTo(1);
  }

  @Test
  void theSizeOfATransactionIsThatOfItsEncoding() {
    for (int memo = 0; memo <= 32; memo++) {
      SignedTransaction signed =
          sign(1, 0, new Payload.TransferPublic(v(2), 1, Bytes.of(new byte[memo])));
      assertThat(signed.size()).isEqualTo(signed.canonical().length());
    }
  }

  private Hash proposal() {
    block(
        TestChains.sign(
            chains.alpha,
            Actors.pair(1),
            new Payload.SubmitProposal(
                TermsBuilder.from(chains.alpha.chain(), committee(3, 0)).activation(40).build())));
    return chains.alpha.state().governance().proposals().firstKey();
  }

  private SignedTransaction vote(int voter, long sequence, Hash proposal, Ballot ballot) {
    return sign(voter, sequence, new Payload.CastVote(proposal, ballot));
  }

  @Test
  void aTransactionFollowsItsSendersPendingTransactions() {
    assertThat(add(pay(2, 1, 1))).isEqualTo("wrong-sequence");
    assertThat(add(pay(2, 0, 600))).isEqualTo("applies");
    assertThat(add(pay(2, 0, 600))).isEqualTo("known");
    assertThat(add(pay(2, 0, 5))).isEqualTo("sequence-taken");
    assertThat(add(pay(2, 1, 399))).as("599 and a fee are gone").isEqualTo("insufficient-balance");
    assertThat(add(pay(2, 1, 398))).isEqualTo("applies");
    assertThat(add(pay(2, 2, 1))).isEqualTo("insufficient-balance");
    assertThat(pool.accountAfterPending(v(2)).nextSequence()).isEqualTo(2);
  }

  @Test
  void voteChangesInBlocksAndInThePoolCountTogether() {
    Hash proposal = proposal();
    block(vote(2, 0, proposal, Ballot.NO), vote(2, 1, proposal, Ballot.ABSTAIN));

    assertThat(add(vote(2, 2, proposal, Ballot.NO))).isEqualTo("applies");
    assertThat(add(vote(2, 3, proposal, Ballot.ABSTAIN))).isEqualTo("applies");
    assertThat(add(vote(2, 4, proposal, Ballot.NO))).isEqualTo("too-many-vote-changes");
    assertThat(add(vote(2, 4, proposal, Ballot.YES))).isEqualTo("applies");
  }

  @Test
  void cheapChecksComeBeforeTheSignature() {
    add(pay(2, 0, 1));
    checked.set(0);
    SignedTransaction foreign =
        TestChains.sign(chains.delta.chain(), Actors.pair(2), 0, TestChains.pay(v(3), 1));
    assertThat(add(foreign)).isEqualTo("wrong-chain");
    assertThat(add(pay(2, 7, 1))).isEqualTo("wrong-sequence");
    assertThat(add(pay(2, 1, 5000))).isEqualTo("insufficient-balance");
    assertThat(add(pay(5, 0, 1))).as("an empty account").isEqualTo("insufficient-balance");
    assertThat(checked).hasValue(0);
    assertThat(add(new SignedTransaction(pay(2, 1, 1).transaction(), pay(3, 0, 1).signature())))
        .isEqualTo("bad-signature");
    assertThat(pool.selectForNextBlock()).containsExactly(pay(2, 0, 1));
  }

  @Test
  void refusesAnUpgradeThatGivesAnIdentityToAnotherKey() {
    TermsBuilder terms =
        TermsBuilder.from(chains.alpha.chain(), Actors.rotated(committee(4, 0), 4, 5));

    assertThat(add(sign(1, 0, new Payload.SubmitProposal(terms.activation(40).build()))))
        .isEqualTo("wrong-identity");
  }

  /** Returns a proposal that adds these keys to the committee. */
  private SignedTransaction proposalAdding(PublicKey... keys) {
    List<Member> members = new ArrayList<>(committee(4, 0).members());
    Stream.of(keys).forEach(key -> members.add(new Member(key, Role.PUBLIC)));
    TermsBuilder terms = TermsBuilder.from(chains.alpha.chain(), Committee.of(members));
    return sign(1, 0, new Payload.SubmitProposal(terms.activation(40).build()));
  }

  @Test
  void aProposalCostsItsSignatureFirstAndThenOnlyItsNewKeys() {
    SignedTransaction proposal = proposalAdding(v(5));
    assertThat(CostlyCheck.of(proposal, committee(4, 0)))
        .hasSize(3)
        .startsWith(new CostlyCheck.OfSignature(proposal))
        .endsWith(new CostlyCheck.OfKey(v(5)));
  }

  /** The invalid key would be refused by any step that validated keys. */
  @Test
  void neitherScreeningNorAddingNorABlockValidatesKeys() {
    SignedTransaction invalid = proposalAdding(PublicKey.of(new byte[PublicKey.LENGTH]));
    assertThat(add(invalid)).isEqualTo("invalid-key");
    assertThat(code(pool.check(invalid, UNTRUSTED))).isEqualTo("applies");
    assertThat(code(pool.addVerified(invalid, UNTRUSTED))).isEqualTo("applies");
    block();
    assertThat(pool.selectForNextBlock()).containsExactly(invalid);
    assertThat(checked).hasValue(1);
  }

  @Test
  void aBatchIsCheckedInOrderWithoutBeingAdded() {
    Hash proposal = proposal();
    List<SignedTransaction> batch =
        List.of(
            pay(2, 0, 600),
            pay(2, 1, 600),
            pay(2, 1, 300),
            vote(2, 2, proposal, Ballot.YES),
            vote(2, 3, proposal, Ballot.YES),
            pay(2, 3, 1));
    checked.set(0);
    for (int i = 0; i < 2; i++) {
      assertThat(pool.check(batch, UNTRUSTED).stream().map(TransactionPoolTest::code))
          .containsExactly(
              "applies", "insufficient-balance", "applies", "applies", "yes-is-final", "applies");
      assertThat(pool.size()).isZero();
    }
    assertThat(checked).hasValue(0);
  }

  @Test
  void aLongQueueCostsOneSignatureEachAndABlockNone() {
    pool = pool(5_000);
    for (int i = 0; i < PoolCapacity.MAX_PER_SENDER / 2; i++) {
      assertThat(add(pay(2, i, 1))).isEqualTo("applies");
    }
    assertThat(checked).hasValue(PoolCapacity.MAX_PER_SENDER / 2);
    block(pay(2, 0, 1), pay(2, 1, 1));
    assertThat(pool.selectForNextBlock()).hasSize(PoolCapacity.MAX_PER_SENDER / 2 - 2);
    assertThat(checked).hasValue(PoolCapacity.MAX_PER_SENDER / 2);
  }

  @Test
  void aBlockDropsConflictingPendingTransactions() {
    add(pay(2, 0, 100));
    add(pay(2, 1, 100));
    add(pay(2, 2, 100));
    block(pay(2, 0, 850));
    assertThat(pool.selectForNextBlock()).as("149 are left").containsExactly(pay(2, 1, 100));
    assertThat(add(pay(2, 2, 47))).isEqualTo("applies");
  }

  @Test
  void localClientsHaveABoundedQuotaOfTheirOwn() {
    Source local = Source.LOCAL;
    pool = pool(1);
    assertThat(add(pay(1, 0, 1), local)).isEqualTo("applies");
    assertThat(add(pay(1, 1, 1), local)).isEqualTo("applies");
    assertThat(add(pay(1, 2, 1), local)).isEqualTo("mempool-full");
    assertThat(add(pay(2, 0, 1), MEMBER)).isEqualTo("applies");
    block(pay(1, 0, 1), pay(1, 1, 1));
    Payload large = new Payload.TransferPublic(Actors.v(2), 1, Bytes.of(new byte[400]));
    assertThat(add(TestChains.sign(chains.alpha, Actors.pair(1), large), local))
        .isEqualTo("applies");
    assertThat(add(pay(1, 3, 1), local)).as("too many bytes").isEqualTo("mempool-full");
  }

  @Test
  void aSourceHasItsReserveWhenOthersHaveTakenTheCommonPart() {
    pool = pool(64);
    assertThat(fill(1, UNTRUSTED)).isEqualTo(20 + 64);
    assertThat(fill(2, OTHER)).isEqualTo(20);
    assertThat(fill(2, MEMBER)).as("one of four members").isEqualTo(4);
    assertThat(fill(3, Source.ofRemoteClients("one"))).isEqualTo(20 + 32);
    assertThat(fill(3, Source.ofRemoteClients("other"))).isEqualTo(20);
    assertThat(fill(4, Source.LOCAL)).isEqualTo(128);
    assertThat(fill(4, Source.OWN)).isEqualTo(1);
  }

  @Test
  void aPeerWaitsOnlyForRoomAndAClientIsRefused() {
    pool = pool(2);
    Source client = Source.ofRemoteClients("one");
    int sent = fill(1, UNTRUSTED);
    fill(2, client);

    assertThat(code(pool.check(pay(3, 0, 1), client))).isEqualTo("mempool-full");
    assertThat(code(pool.check(pay(3, 0, 1), UNTRUSTED))).isEqualTo("applies");
    assertThat(pool.mustWait(pay(3, 0, 1), UNTRUSTED)).isTrue();
    assertThat(List.of(pay(1, 0, 1), pay(1, sent + 1, 1), pay(3, 0, 5_000)))
        .as("known, after a gap, and not covered")
        .noneMatch(signed -> pool.mustWait(signed, UNTRUSTED));
    assertThat(add(pay(1, 0, 1), client)).as("a copy takes no room").isEqualTo("known");
  }

  /** Adds a sender's transfers until there is no room, and returns their number. */
  private int fill(int sender, Source source) {
    int added = 0;
    while (add(pay(sender, pool.accountAfterPending(v(sender)).nextSequence(), 1), source)
        .equals("applies")) {
      added++;
    }
    assertThat(add(pay(sender, pool.accountAfterPending(v(sender)).nextSequence(), 1), source))
        .isEqualTo("mempool-full");
    return added;
  }

  @Test
  void governanceHasRoomWhenTransfersHaveNoneAndComesFirst() {
    Hash proposal = proposal();
    pool = pool(1);
    assertThat(fill(1, MEMBER)).isEqualTo(2);
    assertThat(add(vote(2, 0, proposal, Ballot.YES))).isEqualTo("applies");
    assertThat(add(vote(2, 1, proposal, Ballot.YES))).isEqualTo("yes-is-final");
    assertThat(pool.selectForNextBlock())
        .containsExactly(vote(2, 0, proposal, Ballot.YES), pay(1, 1, 1), pay(1, 2, 1));
  }

  @Test
  void oneMemberCannotFillTheRoomOfGovernance() {
    Payload submit =
        new Payload.SubmitProposal(
            TermsBuilder.from(chains.alpha.chain(), committee(3, 0)).activation(40).build());
    block(sign(1, 0, submit), sign(2, 0, submit), sign(3, 0, submit), sign(4, 0, submit));
    GovernanceState state = chains.alpha.state().governance();
    List<Hash> proposals = List.copyOf(state.proposals().keySet());
    List<Ballot> ballots =
        List.of(Ballot.NO, Ballot.ABSTAIN, Ballot.NO, Ballot.ABSTAIN, Ballot.YES);
    for (int i = 0; i < PoolCapacity.MAX_GOVERNANCE_PER_SENDER; i++) {
      assertThat(add(vote(2, 1 + i, proposals.get(i / 5), ballots.get(i % 5))))
          .isEqualTo("applies");
    }
    Payload withdraw = new Payload.WithdrawProposal(state.openProposalOf(v(2)).orElseThrow().id());
    assertThat(add(sign(2, 1 + PoolCapacity.MAX_GOVERNANCE_PER_SENDER, withdraw)))
        .isEqualTo("mempool-full");
    assertThat(add(vote(3, 1, proposals.getFirst(), Ballot.YES))).isEqualTo("applies");
  }

  @Test
  void aProposalThatOnlyAnotherCommitteeCouldApproveIsRefusedButIsNoOffence() {
    Committee others = committee(8, 0).without(Set.of(v(1), v(2), v(3), v(4)));
    TermsBuilder terms = TermsBuilder.from(chains.alpha.chain(), others).activation(40);
    SignedTransaction proposal = sign(1, 0, new Payload.SubmitProposal(terms.build()));
    assertThat(CostlyCheck.of(proposal, committee(4, 0)))
        .allMatch(step -> step.run(verifier).isEmpty());
    assertThat(pool.addVerified(proposal, UNTRUSTED))
        .isInstanceOf(TransactionPool.Check.Refused.class);
  }

  @Test
  void aFullMempoolTakesOnlyTheNewcomersOneConfirmationAndProposesItFirst() {
    pool = pool(4);
    Application application =
        Application.sign(chains.alpha.chain(), Actors.pair(9), Optional.empty());
    block(
        sign(
            1,
            0,
            new Payload.ProposeChange(
                new ValidatorChange.Add(application, Role.PUBLIC, Optional.empty()))));
    block();
    ChangeProposal change = chains.alpha.state().governance().changes().openChanges().getFirst();
    Payload confirm = new Payload.ConfirmSync(change.id(), change.challenges().getLast());
    fill(2, UNTRUSTED);
    assertThat(add(sign(8, 0, confirm), UNTRUSTED)).isEqualTo("confirmation-not-awaited");
    assertThat(add(sign(9, 0, confirm), UNTRUSTED)).isEqualTo("applies");
    assertThat(add(sign(9, 1, confirm), UNTRUSTED)).isEqualTo("confirmation-not-awaited");
    assertThat(pool.selectForNextBlock()).startsWith(sign(9, 0, confirm));
  }

  @Test
  void aScheduledChangeDropsPendingProposalsAndKeepsTransfers() {
    block(
        sign(2, 0, new Payload.ProposeChange(new ValidatorChange.Remove(v(4), Optional.empty()))));
    Hash id = chains.alpha.state().governance().changes().openChanges().getFirst().id();
    Payload yes = new Payload.VoteOnChange(id, Ballot.YES);
    assertThat(add(proposalAdding(v(5)))).isEqualTo("applies");
    block(sign(2, 1, yes), sign(3, 0, yes), sign(4, 0, yes));
    assertThat(add(pay(4, 1, 1))).isEqualTo("applies");
    while (chains.alpha.committee().contains(v(4))) {
      block();
    }
    assertThat(pool.selectForNextBlock()).containsExactly(pay(4, 1, 1));
  }

  @Test
  void anExpiredVoteIsDroppedWithItsSendersLaterTransactions() {
    Hash proposal = proposal();
    add(pay(2, 0, 1));
    add(vote(2, 1, proposal, Ballot.YES));
    add(pay(2, 2, 1));
    while (chains.alpha.height()
        < chains.alpha.state().governance().proposal(proposal).orElseThrow().votingEndsHeight()) {
      block();
    }
    assertThat(pool.selectForNextBlock()).containsExactly(pay(2, 0, 1));
  }

  /** Compares the mempool with {@link Execution#selectTransactions} after random operations. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("slow")
  void everythingThatWaitsWouldApply(long seed) {
    Random random = new Random(seed);
    Hash proposal = proposal();
    for (int step = 0; step < 300; step++) {
      if (random.nextInt(12) == 0) {
        block(include(random));
      } else {
        int from = 1 + random.nextInt(4);
        long sequence =
            pool.accountAfterPending(v(from)).nextSequence() + (random.nextInt(5) == 0 ? 1 : 0);
        compare(
            random.nextInt(6) == 0
                ? vote(from, sequence, proposal, Ballot.values()[random.nextInt(3)])
                : pay(from, sequence, 1 + random.nextInt(300)));
      }
      assertThat(refused(pool.selectForNextBlock())).as("seed %d, step %d", seed, step).isEmpty();
    }
  }

  /**
   * Picks some pending transactions, or conflicting transactions with the same sender and sequence
   * number.
   */
  private SignedTransaction[] include(Random random) {
    List<SignedTransaction> waiting = pool.selectForNextBlock();
    List<SignedTransaction> some =
        new ArrayList<>(waiting.subList(0, random.nextInt(waiting.size() + 1)));
    for (int i = 1; i <= 4; i++) {
      if (random.nextInt(3) == 0) {
        some.addFirst(TestChains.sign(chains.alpha, Actors.pair(i), TestChains.pay(v(4), 200)));
      }
    }
    return Execution.selectTransactions(chains.alpha.state(), next(), some, TestChains.VERIFIER)
        .transactions()
        .toArray(SignedTransaction[]::new);
  }

  private void compare(SignedTransaction one) {
    List<SignedTransaction> before =
        pool.selectForNextBlock().stream()
            .filter(t -> t.transaction().sender().equals(one.transaction().sender()))
            .toList();
    List<SignedTransaction> all = new ArrayList<>(before);
    all.add(one);
    String expected = refused(all).stream().map(Rejection::code).findFirst().orElse("applies");
    assertThat(add(one)).isEqualTo(expected);
  }

  private List<Rejection> refused(List<SignedTransaction> transactions) {
    return List.copyOf(
        Execution.selectTransactions(
                chains.alpha.state(), next(), transactions, TestChains.VERIFIER)
            .refused()
            .values());
  }
}
