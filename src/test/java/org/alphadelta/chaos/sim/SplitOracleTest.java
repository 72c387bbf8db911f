package org.alphadelta.chaos.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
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
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.ChainState;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.junit.jupiter.api.Test;

/**
 * Feeds the oracle hand-made blocks that break the upgrade rules, which a correct node never
 * produces.
 */
class SplitOracleTest {
  private static final long H = 3;
  private static final Hash UPGRADE = Sha256.tagged("upgrade");
  private static final Committee ALL = SimWorld.committee(4);
  private static final List<PublicKey> EVERYBODY = keys(0, 1, 2, 3);
  private static final List<PublicKey> STAYER = keys(3);
  private static final Committee S = ALL.without(new java.util.TreeSet<>(keys(0, 1, 2)));

  private static final Signature ANY = SimWorld.pair(0).sign(Bytes.utf8("anything"));

  private final SimStore alpha = new SimStore();
  private final SimStore delta = new SimStore();
  private final SplitOracle oracle = new SplitOracle(ALL, H);

  @Test
  void acceptsACorrectSplit() {
    split();
    alpha(S, Optional.empty(), STAYER);
    delta(2, EVERYBODY);
    delta(H, EVERYBODY);
    delta(H, STAYER);
    delta(H + 1, STAYER);
    assertThat(oracle.violations()).isEmpty();
    assertThat(oracle.approved()).isTrue();
    assertThat(oracle.closing()).isEqualTo(OptionalLong.of(2));
    assertThat(oracle.stayers()).isEqualTo(S);
  }

  @Test
  void yesVotersMustNotSignAfterTheActivationHeight() {
    split();
    alpha(S, Optional.empty(), EVERYBODY);
    assertThat(oracle.violations()).containsExactly("alpha 4 is signed by 3 departed validators");
  }

  @Test
  void yesVotersMustNotSignAfterTheClosingBlock() {
    split();
    delta(H, EVERYBODY);
    delta(H, EVERYBODY);
    assertThat(oracle.violations()).containsExactly("delta 2 is signed by 3 departed validators");
  }

  @Test
  void onlyYesVotersLeaveTheCommittee() {
    votes(0, 1, 2);
    alpha(ALL, Optional.empty(), EVERYBODY);
    alpha(ALL.without(new java.util.TreeSet<>(keys(3))), Optional.of(UPGRADE), EVERYBODY);
    assertThat(oracle.violations())
        .containsExactly("alpha block 3 has the wrong next committee; expected one of size 1");
  }

  @Test
  void anUpgradeIsNamedOnceAndAtItsHeight() {
    votes(0, 1, 2);
    alpha(S, Optional.of(UPGRADE), EVERYBODY);
    assertThat(oracle.violations())
        .containsExactly("alpha activates an upgrade at height 2, expected only at height 3");
  }

  @Test
  void anchorsNeverFall() {
    delta(2, EVERYBODY);
    delta(1, EVERYBODY);
    assertThat(oracle.violations())
        .containsExactly("delta block 2 is anchored at 1, below the previous anchor 2");
  }

  @Test
  void noAnchorPassesTheActivationBeforeTheClosingBlock() {
    split();
    delta(2, EVERYBODY);
    delta(H + 1, EVERYBODY);
    assertThat(oracle.violations())
        .containsExactly("delta block 2 skips activation height 3 with anchor 4");
    assertThat(oracle.closing()).isEmpty();
  }

  @Test
  void thereIsOneClosingBlock() {
    split();
    delta(H, EVERYBODY);
    delta(2, STAYER);
    delta(H, STAYER);
    assertThat(oracle.violations())
        .containsExactly(
            "delta block 2 is anchored at 2, below the previous anchor 3",
            "delta block 3 is a second closing block after block 1");
  }

  @Test
  void noHonestKeyProposesABlockThatPassesTheActivationOrVotesForIt() {
    split();
    Block passing = anchored(H + 1);
    oracle.onDelta(key(1), false, proposal(passing), Optional.of(passing));
    oracle.onDelta(key(1), false, vote(1, passing), Optional.empty());
    assertThat(oracle.violations()).isEmpty();
    oracle.onDelta(key(3), true, vote(3, passing), Optional.empty());
    oracle.onDelta(key(3), true, proposal(passing), Optional.of(passing));
    assertThat(oracle.violations())
        .containsExactly(
            key(3).brief()
                + " votes for a delta block anchored above activation height 3 before the "
                + "closing block",
            key(3).brief()
                + " proposes a delta block anchored above activation height 3 before the "
                + "closing block");
  }

  @Test
  void afterTheClosingBlockAnchorsGoOn() {
    split();
    delta(H, EVERYBODY);
    Block next = anchored(H + 1);
    oracle.onDelta(key(3), true, proposal(next), Optional.of(next));
    oracle.onDelta(key(3), true, vote(3, next), Optional.empty());
    assertThat(oracle.violations()).isEmpty();
  }

  private Block anchored(long anchor) {
    Header header =
        new Header(
            chain(ChainKind.DELTA),
            delta.height() + 1,
            1,
            UPGRADE,
            Block.transactionRoot(List.of()),
            UPGRADE,
            ALL.hash(),
            ALL.hash(),
            key(3),
            Optional.empty(),
            Optional.of(new Anchor(anchor, UPGRADE)));
    return new Block(header, List.of());
  }

  private static ConsensusMessage proposal(Block block) {
    BlockProposal proposal =
        new BlockProposal(block.height(), 0, block.hash(), Optional.empty(), key(3));
    return new ConsensusMessage.ProposalMessage(
        new SignedProposal(proposal, ANY, Optional.empty()), Optional.of(block.canonical()));
  }

  private static ConsensusMessage vote(int voter, Block block) {
    Vote vote =
        new Vote(VoteType.PREVOTE, block.height(), 0, Optional.of(block.hash()), key(voter));
    return new ConsensusMessage.VoteMessage(new SignedVote(vote, ANY));
  }

  private static PublicKey key(int index) {
    return SimWorld.pair(index).publicKey();
  }

  private void split() {
    votes(0, 1, 2);
    alpha(ALL, Optional.empty(), EVERYBODY);
    alpha(S, Optional.of(UPGRADE), EVERYBODY);
  }

  private void votes(int... voters) {
    List<SignedTransaction> votes =
        IntStream.of(voters)
            .mapToObj(
                i ->
                    SignedTransaction.sign(
                        new Transaction(
                            chain(ChainKind.ALPHA),
                            SimWorld.pair(i).publicKey(),
                            0,
                            new Payload.CastVote(UPGRADE, Ballot.YES)),
                        SimWorld.pair(i)))
            .toList();
    add(alpha, ChainKind.ALPHA, votes, ALL, Optional.empty(), Optional.empty(), EVERYBODY);
  }

  private void alpha(Committee next, Optional<Hash> upgrade, List<PublicKey> signers) {
    add(alpha, ChainKind.ALPHA, List.of(), next, upgrade, Optional.empty(), signers);
  }

  private void delta(long anchor, List<PublicKey> signers) {
    Optional<Anchor> at = Optional.of(new Anchor(anchor, UPGRADE));
    add(delta, ChainKind.DELTA, List.of(), ALL, Optional.empty(), at, signers);
  }

  private void add(
      SimStore store,
      ChainKind kind,
      List<SignedTransaction> transactions,
      Committee next,
      Optional<Hash> upgrade,
      Optional<Anchor> anchor,
      List<PublicKey> signers) {
    long height = store.height() + 1;
    Header header =
        new Header(
            chain(kind),
            height,
            height,
            UPGRADE,
            Block.transactionRoot(transactions),
            UPGRADE,
            ALL.hash(),
            next.hash(),
            signers.getFirst(),
            upgrade,
            anchor);
    Block block = new Block(header, transactions);
    List<VoteSignature> signatures =
        signers.stream()
            .map(k -> new VoteSignature(k, SimWorld.pair(0).sign(Bytes.utf8("anything"))))
            .toList();
    CommitCertificate certificate = CommitCertificate.of(height, 0, block.hash(), signatures);
    store.append(
        new CertifiedBlock(block, certificate), next, ChainState.empty(NetworkId.DEVNET, kind));
    oracle.poll(alpha, delta);
  }

  private static ChainId chain(ChainKind kind) {
    return new ChainId(NetworkId.DEVNET, 0, kind, UPGRADE);
  }

  private static List<PublicKey> keys(int... indexes) {
    return IntStream.of(indexes).mapToObj(i -> SimWorld.pair(i).publicKey()).toList();
  }
}
