package org.alphadelta.protocol.ledger.proof;

import static org.alphadelta.Records.with;
import static org.alphadelta.core.Hashes.hash;
import static org.alphadelta.protocol.ledger.SplitChains.ACTIVATION;
import static org.alphadelta.protocol.ledger.SplitChains.ALPHA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.CHAINS;
import static org.alphadelta.protocol.ledger.SplitChains.DELTA_SPLIT;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Mappings;
import org.junit.jupiter.api.Test;

/** Every forged header here carries valid signatures of the committee that the case names. */
class ChainTrustTest {
  private static final String OK = "ok";
  private static final Committee FOUNDERS = PAIR.committee();
  private static final Committee REMAINING = ALPHA_SPLIT.stayers();
  private static final Header EARLY = CHAINS.alphaBlocks.getFirst().block().header();
  private static final Header LATE = CHAINS.alphaBlocks.getLast().block().header();
  private static final Header LATE_DELTA = CHAINS.deltaBlocks.getLast().block().header();

  private static ChainTrust trust(ChainKind kind) {
    return new ChainTrust(PAIR.id().chain(kind), FOUNDERS, TestChains.VERIFIER);
  }

  private static CommitCertificate commit(Header header, Committee signers) {
    return TestChains.commit(header.chain(), header.height(), 0, header.hash(), signers.keys());
  }

  private static String code(Optional<Rejection> rejection) {
    return rejection.map(Rejection::code).orElse(OK);
  }

  private static String judge(Header header, Committee signers, SplitProof split) {
    return code(
        trust(header.chain().kind())
            .checkHeader(header, commit(header, signers), Optional.of(split)));
  }

  private static Header by(Committee committee, Header header) {
    return with(with(header, "committee", committee.hash()), "nextCommittee", committee.hash());
  }

  @Test
  void theGenesisCommitteeCertifiesUpToTheSplitAndTheRemainingValidatorsAfterIt() {
    assertThat(judge(EARLY, FOUNDERS, ALPHA_SPLIT)).isEqualTo(OK);
    assertThat(judge(ALPHA_SPLIT.header(), FOUNDERS, ALPHA_SPLIT)).isEqualTo(OK);
    assertThat(judge(LATE, REMAINING, ALPHA_SPLIT)).isEqualTo(OK);
    assertThat(judge(DELTA_SPLIT.header(), FOUNDERS, DELTA_SPLIT)).isEqualTo(OK);
    assertThat(judge(LATE_DELTA, REMAINING, DELTA_SPLIT)).isEqualTo(OK);
  }

  @Test
  void theRemainingValidatorsCertifyNothingUpToTheSplit() {
    assertThat(judge(EARLY, REMAINING, ALPHA_SPLIT)).isEqualTo("certificate-too-little-weight");
    assertThat(judge(with(EARLY, "committee", REMAINING.hash()), REMAINING, ALPHA_SPLIT))
        .isEqualTo("wrong-committee");
    assertThat(judge(by(REMAINING, EARLY), REMAINING, ALPHA_SPLIT)).isEqualTo("split-contradicted");
    assertThat(judge(with(LATE, "height", (long) ACTIVATION), REMAINING, ALPHA_SPLIT))
        .isEqualTo("split-contradicted");
    assertThat(judge(by(REMAINING, DELTA_SPLIT.header()), REMAINING, DELTA_SPLIT))
        .isEqualTo("split-contradicted");
  }

  @Test
  void theValidatorsThatLeftCertifyNothingAfterTheSplit() {
    assertThat(judge(LATE, FOUNDERS, ALPHA_SPLIT)).isEqualTo("certificate-unknown-signer");
    assertThat(judge(with(LATE, "committee", FOUNDERS.hash()), FOUNDERS, ALPHA_SPLIT))
        .isEqualTo("wrong-committee");
  }

  @Test
  void aChainSplitsOnlyOnce() {
    BlockId early = new BlockId(ACTIVATION - 1, hash("early"));
    assertThat(
            List.of(
                judge(with(LATE, "nextCommittee", FOUNDERS.hash()), REMAINING, ALPHA_SPLIT),
                judge(with(LATE, "upgrade", Optional.of(hash("again"))), REMAINING, ALPHA_SPLIT),
                judge(with(LATE_DELTA, "anchor", Optional.of(early)), REMAINING, DELTA_SPLIT)))
        .containsOnly("split-contradicted");
  }

  @Test
  void aSplitMustBeCertifiedByTheGenesisCommitteeOfTheSameChain() {
    SplitProof own = with(ALPHA_SPLIT, "certificate", commit(ALPHA_SPLIT.header(), REMAINING));
    assertThat(judge(LATE, REMAINING, own)).isEqualTo("certificate-too-little-weight");
    assertThat(judge(LATE_DELTA, REMAINING, ALPHA_SPLIT)).isEqualTo(ChainTrust.OTHER_CHAIN);
    assertThat(judge(LATE, REMAINING, with(ALPHA_SPLIT, "trees", CHAINS.alpha.state().roots())))
        .isEqualTo("other-state");
    assertThat(
            code(
                trust(ChainKind.ALPHA)
                    .checkHeader(LATE, commit(LATE, REMAINING), Optional.empty())))
        .isEqualTo(ChainTrust.SPLIT_UNKNOWN);
  }

  @Test
  void aSplitNamesAnotherCommitteeAndOnAlphaAnUpgrade() {
    Header unnamed = with(ALPHA_SPLIT.header(), "upgrade", Optional.empty());
    Header unchanged = CHAINS.deltaBlocks.getFirst().block().header();
    assertThat(
            List.of(
                split(ALPHA_SPLIT.header(), Committee.EMPTY),
                split(unnamed, REMAINING),
                split(unchanged, FOUNDERS)))
        .containsOnly("split-wrong");
  }

  private static String split(Header header, Committee remaining) {
    return code(
        trust(header.chain().kind()).checkSplit(header, commit(header, FOUNDERS), remaining));
  }

  @Test
  void nobodyCertifiesAfterAllValidatorsHaveLeft() {
    Header last = with(ALPHA_SPLIT.header(), "nextCommittee", Committee.EMPTY.hash());
    SplitProof end =
        new SplitProof(last, commit(last, FOUNDERS), Committee.EMPTY, ALPHA_SPLIT.trees());
    assertThat(judge(by(Committee.EMPTY, LATE), Committee.EMPTY, end))
        .isEqualTo("certificate-too-little-weight");
  }

  @Test
  void aCertificateCoversOneBlockOfOneChain() {
    ChainTrust trust = trust(ChainKind.ALPHA);
    Header next = with(EARLY, "chain", with(EARLY.chain(), "generation", 1));
    CommitCertificate higher =
        TestChains.commit(EARLY.chain(), 2, 0, EARLY.hash(), FOUNDERS.keys());
    Header changed = with(EARLY, "stateRoot", hash("other"));
    assertThat(code(trust.checkHeader(next, commit(next, FOUNDERS), Optional.empty())))
        .isEqualTo(ChainTrust.OTHER_CHAIN);
    assertThat(code(trust.checkHeader(EARLY, higher, Optional.empty())))
        .isEqualTo("other-block-certified");
    assertThat(code(trust.checkHeader(changed, commit(EARLY, FOUNDERS), Optional.empty())))
        .isEqualTo("other-block-certified");
  }

  @Test
  void theRemainingValidatorsDecideAccountsOnly() {
    List<String> verdicts = new ArrayList<>();
    for (int changed = 0; changed < Mappings.of(ChainKind.ALPHA).size(); changed++) {
      List<Hash> trees = new ArrayList<>(CHAINS.alpha.state().roots());
      trees.set(changed, hash("forged"));
      Header header = with(LATE, "stateRoot", Mappings.stateRoot("credits.alpha", trees));
      verdicts.add(state(header, trees));
      assertThat(state(LATE, trees)).isEqualTo("other-state");
    }
    assertThat(verdicts.removeFirst()).isEqualTo(OK);
    assertThat(verdicts).containsOnly("governance-rewritten");
    assertThat(state(LATE, List.of())).isEqualTo("other-state");
  }

  private static String state(Header header, List<Hash> trees) {
    return code(
        trust(ChainKind.ALPHA)
            .checkState(header, commit(header, REMAINING), trees, Optional.of(ALPHA_SPLIT)));
  }
}
