package org.alphadelta.protocol.ledger.proof;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.SplitChains.ACTIVATION;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.alphadelta.protocol.ledger.proof.Fork.Misconduct.FALSE_HEADER;
import static org.alphadelta.protocol.ledger.proof.Fork.Misconduct.SIGNED_TWICE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Evidence;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.junit.jupiter.api.Test;

/** Forged forks of a chain that validators 1 to 4 have founded, and attempts to frame a key. */
class ForkProofTest {
  private static final ChainId CHAIN = PAIR.id().chain(ChainKind.ALPHA);
  private static final Header PARENT = real(4);
  private static final Header TRUE = real(5);
  private static final Header RIVAL = twin(TRUE);

  private final List<CommitteeChange> changes = new ArrayList<>();
  private final List<Header> headers = new ArrayList<>();
  private final List<CommitCertificate> certificates = new ArrayList<>();
  private final List<Evidence> evidence = new ArrayList<>();

  private static Header real(int height) {
    return CHAINS.alphaBlocks.get(height - 1).block().header();
  }

  private static Header twin(Header header) {
    return with(header, "timeMillis", header.timeMillis() + 1);
  }

  private static Header child(Header parent) {
    Header next = with(with(parent, "height", parent.height() + 1), "previous", parent.hash());
    return with(with(next, "epoch", parent.nextEpoch()), "committee", parent.nextCommittee());
  }

  private static CommitCertificate commit(Header header, int round, Integer... signers) {
    List<PublicKey> keys = Stream.of(signers).map(Actors::v).toList();
    return TestChains.commit(header.chain(), header.height(), round, header.hash(), keys);
  }

  private void show(Header header, int round, Integer... signers) {
    headers.add(header);
    certificates.add(commit(header, round, signers));
  }

  /** Shows a block like {@code model} that passes the chain to these validators. */
  private Header change(Header model, List<Integer> next, int round, Integer... signers) {
    Committee committee = Actors.committee(next, List.of());
    Header header = with(model, "nextCommittee", committee.hash());
    changes.add(new CommitteeChange(header, commit(header, round, signers), committee));
    return header;
  }

  private static SignedVote prevote(int signer, String value) {
    Vote vote = new Vote(VoteType.PREVOTE, 5, 1, Optional.of(hash(value)), v(signer));
    return new SignedVote(vote, Actors.pair(signer).sign(vote.signingBytes(CHAIN)));
  }

  private Optional<Fork> judge() {
    return new ForkProof(changes, headers, certificates, evidence)
        .findFork(CHAIN, PAIR.committee(), TestChains.VERIFIER);
  }

  /** Asserts that a fork is proven, and that exactly these validators are named. */
  private Fork names(Integer... guilty) {
    Fork fork = judge().orElseThrow();
    assertThat(fork.culprits())
        .map(Fork.Culprit::key)
        .containsExactlyInAnyOrderElementsOf(Stream.of(guilty).map(Actors::v).toList());
    return fork;
  }

  @Test
  void twoCommitsOfOneRoundNameTheKeysInBoth() {
    show(TRUE, 2, 1, 2, 3);
    show(RIVAL, 2, 2, 3, 4);
    Fork fork = names(2, 3);
    assertThat(fork.culprits()).contains(new Fork.Culprit(v(2), SIGNED_TWICE, 5, 2));
    assertThat(fork.namesEnough()).isTrue();
  }

  @Test
  void commitsOfDifferentRoundsProveAForkAndNameNobody() {
    show(TRUE, 0, 1, 2, 3);
    show(RIVAL, 1, 2, 3, 4);
    assertThat(names().namesEnough()).isFalse();
  }

  @Test
  void recordedVotesNameAKeyThatTheCommitsDoNot() {
    show(TRUE, 0, 1, 2, 3);
    show(RIVAL, 1, 2, 3, 4);
    evidence.add(new Evidence.DoubleVote(prevote(3, "one"), prevote(3, "other")));
    assertThat(names(3).namesEnough()).isFalse();
  }

  @Test
  void inventedEvidenceFramesNobody() {
    show(TRUE, 0, 1, 2, 3);
    show(RIVAL, 1, 2, 3, 4);
    SignedVote forged = new SignedVote(prevote(1, "other").vote(), prevote(3, "other").signature());
    evidence.add(new Evidence.DoubleVote(prevote(1, "one"), forged));
    evidence.add(new Evidence.DepartedSignature(CHAIN, prevote(4, "one"), 2));
    assertThat(evidence.getLast().verify(CHAIN, TestChains.VERIFIER)).isTrue();
    names();
  }

  @Test
  void aForkIsTracedThroughBlocksWithoutCertificatesToALaterDoubleSignature() {
    headers.addAll(List.of(PARENT, TRUE, RIVAL));
    assertThat(judge()).isEmpty();
    show(real(6), 0, 1, 2, 3);
    show(child(RIVAL), 0, 2, 3, 4);
    assertThat(names(2, 3).one().height()).isEqualTo(5);
  }

  @Test
  void aCopiedSignatureNeitherFramesItsSignerNorHidesAnother() {
    CommitCertificate honest = commit(TRUE, 0, 1, 2, 3);
    certificates.add(with(honest, "value", RIVAL.hash()));
    show(TRUE, 0, 1, 2, 3);
    headers.add(RIVAL);
    assertThat(judge()).isEmpty();
    show(RIVAL, 0, 2, 3, 4);
    names(2, 3);
  }

  @Test
  void aMinorityOrStrangersProveNoForkAndStrangersAreNeverNamed() {
    show(TRUE, 0, 1, 2, 3);
    show(RIVAL, 0, 2, 3);
    show(TRUE, 0, 5, 6, 7);
    show(RIVAL, 0, 5, 6, 7);
    change(RIVAL, List.of(1, 2, 3, 4, 5), 0, 5, 6, 7);
    assertThat(judge()).isEmpty();
    show(RIVAL, 1, 2, 3, 4);
    names(2, 3);
  }

  @Test
  void aKeyThatLeftInOneHistoryMaySignTheOther() {
    Header change = change(TRUE, List.of(1, 2, 3), 0, 1, 2, 3);
    show(child(change), 0, 1, 2, 3);
    show(RIVAL, 1, 1, 2, 3);
    show(child(RIVAL), 1, 2, 3, 4);
    names();
  }

  @Test
  void aHeaderThatDeniesTheChangeInItsOwnParentNamesAllItsSigners() {
    Header change = change(TRUE, List.of(1, 2, 3), 0, 1, 2, 3);
    show(with(real(6), "previous", change.hash()), 3, 2, 3, 4);
    assertThat(names(2, 3, 4).culprits()).contains(new Fork.Culprit(v(4), FALSE_HEADER, 6, 3));
  }

  @Test
  void theChildOfAFalseHeaderNamesNobody() {
    Header change = change(TRUE, List.of(1, 2, 3), 0, 1, 2, 3);
    Header forged = with(real(6), "previous", change.hash());
    show(forged, 0, 1, 2, 3);
    show(child(forged), 0, 2, 3, 4);
    names(1, 2, 3);
  }

  @Test
  void rivalChangesAtDifferentHeightsProveAForkAndNameNobody() {
    change(TRUE, List.of(1, 2, 3), 0, 1, 2, 3);
    change(real(9), List.of(2, 3, 4), 0, 2, 3, 4);
    assertThat(names().other().height()).isEqualTo(9);
  }

  @Test
  void aLaterCommitteeIsJudgedByItsOwnSize() {
    Header next = child(change(TRUE, List.of(1, 2, 3, 4, 5), 0, 1, 2, 3));
    show(next, 0, 1, 2, 3, 5);
    show(twin(next), 0, 2, 3, 4);
    assertThat(judge()).isEmpty();
    show(twin(next), 0, 2, 3, 4, 5);
    names(2, 3, 5);
  }

  @Test
  void anUpgradeAndARestartContradictNothing() {
    changes.add(ALPHA_SPLIT.asChange());
    CHAINS.alphaBlocks.forEach(block -> headers.add(block.block().header()));
    CHAINS.alphaBlocks.forEach(block -> certificates.add(block.certificate()));
    show(with(TRUE, "chain", with(CHAIN, "generation", 1)), 0, 1, 2, 3);
    show(with(TRUE, "chain", with(CHAIN, "genesis", hash("restarted"))), 0, 1, 2, 3);
    assertThat(judge()).isEmpty();

    show(twin(real(ACTIVATION + 1)), 0, 4);
    names(4);
  }
}
