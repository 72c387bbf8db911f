package org.alphadelta.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.consensus.message.SignedProposal;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteSignature;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Anchor;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainState;
import org.junit.jupiter.api.Test;

/**
 * Feeds the oracle hand-made, invalid histories of the target chains. Validators 0 to 2 departed,
 * and validator 3 remained.
 */
class SuccessorOracleTest {
  private static final long GATE = 2;
  private static final Hash ANYWHERE = Sha256.tagged("anywhere");
  private static final Signature ANY = SimWorld.pair(0).sign(Bytes.utf8("anything"));
  private static final Committee NEW = SimWorld.committee(3);

  private final SimStore alpha = new SimStore();
  private final SimStore delta = new SimStore();
  private final TreeSet<PublicKey> left = new TreeSet<>(keys(0));
  private final SuccessorOracle oracle =
      new SuccessorOracle(NEW, new TreeSet<>(keys(0, 1, 3)), GATE, left::contains);

  @Test
  void acceptsCorrectTargetChains() {
    oracle.onWire(key(0), vote(0));
    oracle.onWire(key(0), proposal(0));
    add(alpha, ChainKind.ALPHA, NEW, Optional.empty(), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, at(GATE), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, at(GATE), 0, 1, 2);
    assertThat(oracle.violations()).isEmpty();
  }

  @Test
  void reportsAVoteBeforeTheTerminalMarks() {
    oracle.onWire(key(1), vote(1));
    oracle.onWire(key(1), vote(1));
    assertThat(oracle.violations())
        .containsExactly(
            key(1).brief() + " signed on a target chain before it left the source chains");
  }

  @Test
  void reportsAProposalBeforeTheTerminalMarks() {
    oracle.onWire(key(1), proposal(1));
    left.add(key(1));
    oracle.onWire(key(1), proposal(1));
    assertThat(oracle.violations()).hasSize(1);
  }

  @Test
  void ignoresRelayedSignatures() {
    oracle.onWire(key(1), vote(0));
    oracle.onWire(key(2), vote(2)); // Byzantine, so it is not checked
    assertThat(oracle.violations()).isEmpty();
  }

  @Test
  void remainingValidatorsMustNotSignOnTheTargetChains() {
    left.add(key(3));
    oracle.onWire(key(3), vote(3));
    assertThat(oracle.violations())
        .containsExactly(
            key(3).brief() + " signed on a target chain but is not in the target committee");
  }

  @Test
  void onlyTheNewCommitteeSignsBlocks() {
    add(alpha, ChainKind.ALPHA, NEW, Optional.empty(), 0, 1, 3);
    assertThat(oracle.violations()).containsExactly("new alpha 1 is signed by 1 non-members");
  }

  @Test
  void theNewCommitteeGoesOn() {
    add(alpha, ChainKind.ALPHA, SimWorld.committee(2), Optional.empty(), 0, 1, 2);
    assertThat(oracle.violations()).containsExactly("new alpha 1 changes the target committee");
  }

  @Test
  void theNewDeltaBeginsAboveItsGateAndAnchorsNeverFall() {
    add(delta, ChainKind.DELTA, NEW, at(GATE - 1), 0, 1, 2);
    add(delta, ChainKind.DELTA, NEW, at(GATE - 2), 0, 1, 2);
    assertThat(oracle.violations())
        .containsExactly(
            "new delta begins at anchor 1, expected at least 2",
            "new delta block 2 is anchored at 0, below the previous anchor 1");
  }

  @Test
  void everyHonestMemberMustMakeProgress() {
    SplitPlan plan = SplitPlan.of(SimulationPlan.of(6, 1));
    SplitChains worlds =
        new SplitChains(plan, new VerificationCache(true), Engines.REAL, EventLog.NONE);
    oracle.end(worlds.nextAlpha, worlds.nextDelta, List.of(1, 3));
    assertThat(oracle.violations())
        .containsExactly("node 1 only reached height 0 on a target chain");
  }

  private void add(
      SimStore store, ChainKind kind, Committee next, Optional<Anchor> anchor, int... signers) {
    long height = store.height() + 1;
    Header header =
        new Header(
            new ChainId(NetworkId.DEVNET, 1, kind, ANYWHERE),
            height,
            height,
            ANYWHERE,
            Block.transactionRoot(List.of()),
            ANYWHERE,
            NEW.hash(),
            next.hash(),
            key(signers[0]),
            Optional.empty(),
            anchor);
    Block block = new Block(header, List.of());
    List<VoteSignature> signatures =
        keys(signers).stream().map(k -> new VoteSignature(k, ANY)).toList();
    CommitCertificate certificate = CommitCertificate.of(height, 0, block.hash(), signatures);
    store.append(
        new CertifiedBlock(block, certificate), next, ChainState.empty(NetworkId.DEVNET, kind));
    oracle.poll(alpha, delta);
  }

  private static Optional<Anchor> at(long height) {
    return Optional.of(new Anchor(height, ANYWHERE));
  }

  private static ConsensusMessage vote(int voter) {
    Vote vote = new Vote(VoteType.PREVOTE, 1, 0, Optional.empty(), key(voter));
    return new ConsensusMessage.VoteMessage(new SignedVote(vote, ANY));
  }

  private static ConsensusMessage proposal(int proposer) {
    BlockProposal proposal = new BlockProposal(1, 0, ANYWHERE, Optional.empty(), key(proposer));
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(proposal, ANY, Optional.empty()), Optional.empty());
  }

  private static PublicKey key(int index) {
    return SimWorld.pair(index).publicKey();
  }

  private static List<PublicKey> keys(int... indexes) {
    return IntStream.of(indexes).mapToObj(SuccessorOracleTest::key).toList();
  }
}
