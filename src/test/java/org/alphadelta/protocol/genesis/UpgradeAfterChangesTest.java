package org.alphadelta.protocol.genesis;

import static org.alphadelta.protocol.genesis.ChangedUpgrade.CERTIFICATE;
import static org.alphadelta.protocol.genesis.ChangedUpgrade.CHAINS;
import static org.alphadelta.protocol.genesis.ChangedUpgrade.LAPSED;
import static org.alphadelta.protocol.genesis.ChangedUpgrade.SOURCE;
import static org.alphadelta.protocol.genesis.ChangedUpgrade.TARGET;
import static org.alphadelta.protocol.genesis.ChangedUpgrade.VOTERS;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.VERIFIER;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.HistoryBudget;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorCommand;
import org.alphadelta.protocol.governance.governor.GovernorDecision;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorState;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.governance.governor.RatifierState;
import org.alphadelta.protocol.ledger.BlockPin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the first pins prove about {@link ChangedUpgrade}. */
class UpgradeAfterChangesTest {
  private static final List<CommitteeChange> CHANGES = CERTIFICATE.changes();

  private static UpgradeVerdict verdict(UpgradeCertificate certificate) {
    return UpgradeCertificates.verify(certificate, Pairs.pins(SOURCE), VERIFIER);
  }

  @Test
  void aPinnedBlockRefusesTheCertificateThatTheFounderSignsAlone() {
    Header last = CHANGES.getLast().header();
    BlockPin pin = BlockPin.of(ChangedUpgrade.CERTIFICATE.history(), last.height(), last.hash());
    Pins pins = Records.with(Pairs.pins(SOURCE), "blocks", Map.of(ChainKind.ALPHA, pin));

    assertThat(Trust.of(pins).evaluateCertificate(ChangedUpgrade.CERTIFICATE, VERIFIER))
        .isInstanceOf(Trust.Verdict.New.class);
    assertThat(Trust.of(pins).evaluateCertificate(ChangedUpgrade.FORGED, VERIFIER))
        .isInstanceOf(Trust.Verdict.RuledOut.class);
  }

  @Test
  void theFirstPinsLeadToTheNewGovernors() {
    UpgradeCertificate decoded = UpgradeCertificate.CODEC.decode(CERTIFICATE.canonical()).orThrow();

    assertThat(decoded.changes()).hasSize(5);
    assertThat(decoded.committee()).isEqualTo(VOTERS);
    assertThat(verdict(decoded))
        .isEqualTo(new UpgradeVerdict.Verified(SOURCE.id(), TARGET.id(), Pins.of(TARGET)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("org.alphadelta.protocol.genesis.ChangedUpgrade#brokenChanges")
  void everyChangeMustBeProven(List<CommitteeChange> changes) {
    Inheritance proof = Records.with(deltaProof(), "changes", changes);

    assertThat(verdict(Records.with(CERTIFICATE, "changes", changes)))
        .isInstanceOf(UpgradeVerdict.Refused.class);
    assertThat(proof.check(TARGET, VERIFIER)).isPresent();
  }

  @Test
  void aKeyThatHasLeftHasNoVote() {
    List<SignedTransaction> votes = new ArrayList<>(CERTIFICATE.yesVotes());
    Payload yes = new Payload.CastVote(CERTIFICATE.proposal(), Ballot.YES);
    votes.add(TestChains.sign(CHAINS.alpha, Actors.pair(1), yes));
    votes.sort(Comparator.comparing(vote -> vote.transaction().sender()));

    assertThat(verdict(Records.with(CERTIFICATE, "yesVotes", votes)))
        .isInstanceOf(UpgradeVerdict.Refused.class);
  }

  private static Inheritance.FromSource deltaProof() {
    return new Inheritance.FromSource(
        SOURCE.alpha().header(),
        SOURCE.committee(),
        SplitProof.of(CHAINS.alphaBlocks.getLast(), Committee.EMPTY, CHAINS.alpha.state())
            .orElseThrow(),
        SplitProof.of(CHAINS.deltaBlocks.getLast(), Committee.EMPTY, CHAINS.delta.state()),
        CHANGES);
  }

  @Test
  void theLastCommitteeProvesTheInheritedAccounts(@TempDir Path directory) {
    try (LevelBlockStore alpha = LevelBlockStore.open(directory)) {
      CHAINS.storeAlpha(alpha);
      var stores = new SourceAccounts.Stores(SOURCE.alpha(), alpha, Optional.empty());

      assertThat(SourceAccounts.readAndVerify(TARGET, ChainKind.ALPHA, stores, VERIFIER))
          .isPresent();
    }
    assertThat(Inheritance.CODEC.decode(deltaProof().canonical()).orThrow().check(TARGET, VERIFIER))
        .isEmpty();
  }

  @Test
  void theFounderCannotCloseDelta() {
    Inheritance.FromSource proof = deltaProof();
    SplitProof real = proof.closing().orElseThrow();
    Header header = Records.with(real.header(), "committee", SOURCE.committee().hash());
    SplitProof forged =
        new SplitProof(
            header,
            TestChains.commit(header.chain(), header.height(), 0, header.hash(), List.of(v(1))),
            real.stayers(),
            real.trees());

    assertThat(Records.with(proof, "closing", Optional.of(forged)).check(TARGET, VERIFIER))
        .isPresent();
  }

  @Test
  void aNodeThatCatchesUpJournalsEachProposalWithItsOwnVoters() {
    GovernanceSnapshot chain = Pairs.snapshot(SOURCE, CHAINS);
    var observe =
        new GovernorCommand.Observe(
            chain.alphaGenesisHash(), chain.height(), chain.state(), chain.committees());

    var observed = (GovernorDecision.Decided) GovernorState.EMPTY.decide(observe);
    List<RatifierEvent> decided =
        RatifierState.EMPTY.newOutcomeEvents(
            chain.alphaGenesisHash(),
            chain.state(),
            GovernanceState.EMPTY,
            chain.committees(),
            height -> Optional.ofNullable(chain.closingBlocks().get(height)));

    assertThat(observed.events())
        .filteredOn(GovernorEvent.VoteRecorded.class::isInstance)
        .extracting(event -> ((GovernorEvent.VoteRecorded) event).voter())
        .containsExactly(v(1), v(2), v(3), v(4), v(6));
    var lapsed = (RatifierEvent.ProposalClosed) decided.getFirst();
    assertThat(lapsed.proposal()).isEqualTo(LAPSED);
    assertThat(lapsed.status()).isEqualTo(ProposalStatus.LAPSED);
    assertThat(lapsed.decision().orElseThrow().rules().getFirst().have())
        .as("the founder's Yes")
        .isOne();
  }

  @Test
  void aVoterThatHasRotatedCarriesOutTheUpgradeItself() {
    Succession line = new Succession(Pairs.pins(SOURCE), List.of(CERTIFICATE));
    FollowRule rule = new FollowRule(true, Optional.of(new ValidatorId(v(2))), any -> true, false);
    FollowPolicy rotated =
        new FollowPolicy(
            rule, Optional.of(ValidatorKeys.of(Actors.pair(6))), line.pinned(), Optional.empty());
    FollowPolicy founder =
        new FollowPolicy(
            rule, Optional.of(ValidatorKeys.of(Actors.pair(1))), line.pinned(), Optional.empty());

    assertThat(rotated.upgradesToJoin(line, SOURCE.id()::equals)).isEqualTo(line.prefix(0));
    assertThat(founder.upgradesToJoin(line, SOURCE.id()::equals)).isEqualTo(line);
  }

  @Test
  void theBudgetCoversTheLargestProofs() {
    Header real = CHANGES.getLast().header();
    Header header =
        Records.with(Records.with(real, "height", Long.MAX_VALUE), "timeMillis", Long.MAX_VALUE);
    Signature any = CERTIFICATE.commit().signatures().getFirst().signature();
    for (int size : List.of(1, 4, Committee.MAX_MEMBERS - 1)) {
      List<Member> members =
          IntStream.rangeClosed(0, size)
              .mapToObj(
                  i ->
                      new Member(
                          new PublicKey(Sha256.plain(Bytes.utf8("key " + i)).bytes()),
                          Role.PUBLIC,
                          new ValidatorId(v(1)),
                          Optional.of(
                              new DisplayName(
                                  Strings.padEnd("v" + i, DisplayName.MAX_LENGTH, 'x')))))
              .toList();
      List<VoteSignature> all =
          members.stream().skip(1).map(m -> new VoteSignature(m.key(), any)).toList();
      CommitCertificate commit =
          CommitCertificate.of(Long.MAX_VALUE, Integer.MAX_VALUE, header.hash(), all);
      int framing = 4;

      assertThat(
              (long) new CommitteeChange(header, commit, Committee.of(members)).canonical().length()
                  + framing)
          .isLessThanOrEqualTo(HistoryBudget.maxChangeProofBytes(size));
    }
    long large = Long.MAX_VALUE / 2;
    var largest =
        new ChainParameters(
            large,
            large,
            large,
            large,
            2 * large,
            large,
            large,
            large,
            large,
            large,
            Integer.MAX_VALUE,
            1 << 20);
    assertThat((long) Committee.EMPTY.with(largest).canonical().length())
        .isLessThan(HistoryBudget.maxChangeProofBytes(1) - HistoryBudget.maxChangeProofBytes(0));
  }
}
