package org.alphadelta.chaos.sim;

import static org.alphadelta.chaos.sim.HandMade.key;
import static org.alphadelta.chaos.sim.HandMade.keys;
import static org.alphadelta.chaos.sim.HandMade.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.alphadelta.Records;
import org.alphadelta.consensus.message.ConsensusMessage;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.governance.Ballot;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.TestChains;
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
    oracle.onDelta(key(1), false, proposal(3, passing), Optional.of(passing));
    oracle.onDelta(key(1), false, vote(1, passing), Optional.empty());
    assertThat(oracle.violations()).isEmpty();
    oracle.onDelta(key(3), true, vote(3, passing), Optional.empty());
    oracle.onDelta(key(3), true, proposal(3, passing), Optional.of(passing));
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
    oracle.onDelta(key(3), true, proposal(3, next), Optional.of(next));
    oracle.onDelta(key(3), true, vote(3, next), Optional.empty());
    assertThat(oracle.violations()).isEmpty();
  }

  private Block anchored(long anchor) {
    return HandMade.block(
        chain(ChainKind.DELTA), delta.height() + 1, ALL, key(3), HandMade.anchor(anchor));
  }

  private static ConsensusMessage vote(int voter, Block block) {
    return HandMade.vote(voter, block.height(), Optional.of(block.hash()));
  }

  private void split() {
    votes(0, 1, 2);
    alpha(ALL, Optional.empty(), EVERYBODY);
    alpha(S, Optional.of(UPGRADE), EVERYBODY);
  }

  private void votes(int... voters) {
    Payload yes = new Payload.CastVote(UPGRADE, Ballot.YES);
    List<SignedTransaction> votes =
        IntStream.of(voters)
            .mapToObj(i -> TestChains.sign(chain(ChainKind.ALPHA), SimWorld.pair(i), 0, yes))
            .toList();
    Header header =
        Records.with(nextAlpha(key(0)), "transactionRoot", Block.transactionRoot(votes));
    add(alpha, new Block(header, votes), ALL, EVERYBODY);
  }

  private void alpha(Committee next, Optional<Hash> upgrade, List<PublicKey> signers) {
    Header header = Records.with(nextAlpha(signers.getFirst()), "upgrade", upgrade);
    add(alpha, new Block(header, List.of()), next, signers);
  }

  private Header nextAlpha(PublicKey proposer) {
    return HandMade.block(
            chain(ChainKind.ALPHA), alpha.height() + 1, ALL, proposer, Optional.empty())
        .header();
  }

  private void delta(long anchor, List<PublicKey> signers) {
    add(delta, anchored(anchor), ALL, signers);
  }

  private void add(SimStore store, Block block, Committee next, List<PublicKey> signers) {
    HandMade.append(store, block, next, 0, signers);
    oracle.poll(alpha, delta);
  }

  private static ChainId chain(ChainKind kind) {
    return new ChainId(NetworkId.DEVNET, 0, kind, UPGRADE);
  }
}
