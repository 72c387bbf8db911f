package org.alphadelta.node.metrics;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Signature;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.ConsensusMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.api.Test;

/** Validator 1 of four counts signatures. Every certificate names validators 1 to 3. */
class SignatureTallyTest {
  private static final String MADE = "adn_signatures_made_total";
  private static final String MISSED = "adn_signatures_missed_total";
  private static final Committee FOUR = Actors.committee(4, 0);
  private static final ChainId CHAIN = Pairs.testnet(4).id().chain(ChainKind.ALPHA);
  private static final Signature ANY = Actors.pair(1).sign(Bytes.EMPTY);

  private final NodeMetrics metrics = new NodeMetrics();
  private final SignatureTally tally = new SignatureTally(metrics.chains(), CHAIN, v(1)::equals);

  @Test
  void aLateVoteIsNotMissed() {
    connected();
    decide(1);
    decide(2);
    ticks(SignatureTally.GRACE_TICKS);
    tally.onMessage(v(4), vote(4, 1));
    tally.onMessage(v(4), vote(4, 1));
    ticks(1);

    assertThat(madeAndMissed(4)).containsExactly(1.0, 1.0);
    assertThat(madeAndMissed(3)).containsExactly(2.0, 0.0);
  }

  @Test
  void keepsTheVerdictsOfTheNewestHeights() {
    RecentVotes recent = metrics.chains().recentVotes();
    connected();
    decide(1);
    decide(2);
    tally.onMessage(v(4), vote(4, 1));
    assertThat(recent.votesAt(CHAIN, 1)).containsEntry(v(4), true);
    assertThat(recent.votesAt(CHAIN, 2)).containsOnlyKeys(v(1), v(2), v(3));

    ticks(SignatureTally.GRACE_TICKS + 1);
    recent.record(CHAIN, 1 + RecentVotes.HEIGHTS, v(1), true);
    assertThat(recent.votesAt(CHAIN, 2)).containsEntry(v(4), false);
    assertThat(recent.votesAt(CHAIN, 1)).isEmpty();
  }

  @Test
  void remembersTheNewestOwnVote() {
    connected();
    tally.onOwnBroadcast(vote(1, 7));
    tally.onOwnBroadcast(vote(1, 6));
    tally.onOwnBroadcast(vote(2, 8));

    assertThat(tally.lastOwnVoteHeight()).isEqualTo(7);
  }

  @Test
  void anOwnVoteIsRecentOnlyAfterTheFirstHeightAndUpToTheNext() {
    RecentVotes recent = metrics.chains().recentVotes();
    tally.onHeightStarted(5, FOUR);
    tally.onOwnBroadcast(vote(1, 5));
    tally.onMessage(v(1), vote(1, 7));
    tally.onMessage(v(2), vote(2, 6));
    tally.onMessage(v(2), vote(1, 6));
    assertThat(recent.newestOwn(CHAIN)).isEqualTo(Position.NONE);

    tally.onMessage(v(1), vote(1, 6));
    assertThat(recent.newestOwn(CHAIN).height()).isEqualTo(6);
  }

  @Test
  void aVoteThatArrivesBeforeItsHeightIsNotMissed() {
    connected();
    tally.onMessage(v(4), vote(4, 1));
    tally.onMessage(v(4), vote(4, 2));
    decide(1);
    decide(2);
    ticks(SignatureTally.GRACE_TICKS + 1);

    assertThat(madeAndMissed(4)).containsExactly(2.0, 0.0);
  }

  @Test
  void aMemberMayTakeAMomentToConnect() {
    decide(1);
    ticks(SignatureTally.CONNECT_TICKS);
    decide(2);
    ticks(SignatureTally.GRACE_TICKS + 1);

    assertThat(madeAndMissed(4)).containsExactly(0.0, 1.0);
  }

  @Test
  void aDownloadedBlockCountsOnlyAgainstThisValidatorAndOnlyAfterItsFirstVote() {
    connected();
    tally.onBlockExecuted(1);
    tally.onHeightStarted(2, FOUR);
    tally.onOwnBroadcast(vote(1, 2));
    tally.onBlockExecuted(2);
    tally.onHeightStarted(3, FOUR);
    tally.onBlockExecuted(3);
    ticks(SignatureTally.GRACE_TICKS + 1);

    assertThat(madeAndMissed(1)).containsExactly(1.0, 1.0);
    assertThat(madeAndMissed(4)).containsExactly(0.0, 0.0);
  }

  @Test
  void nobodyVotesForAnotherAndOutsidersGetNoSeries() {
    connected();
    tally.onMessage(v(3), vote(4, 1));
    tally.onMessage(v(4), vote(3, 1));
    decide(1);
    tally.onMessage(v(5), vote(5, 1));
    ticks(SignatureTally.GRACE_TICKS + 1);

    assertThat(madeAndMissed(4)).containsExactly(0.0, 1.0);
    assertThat(Scrape.of(metrics).series(MADE)).hasSize(4);
  }

  @Test
  void aNewKeysEarlyVoteCountsAndTheOldKeysSeriesEnds() {
    connected();
    decide(1);
    tally.onMessage(v(5), vote(5, 2));
    tally.onHeightStarted(2, Actors.committee(5, 0).without(Set.of(v(4))));
    tally.onDecided(
        CommitCertificate.of(2, 0, CHAIN.genesis(), List.of(new VoteSignature(v(1), ANY))));
    ticks(SignatureTally.GRACE_TICKS + 1);
    assertThat(madeAndMissed(5)).containsExactly(1.0, 0.0);
    assertThat(Scrape.of(metrics).series(MISSED)).hasSize(4);
  }

  @Test
  void aRotationContinuesTheSeriesOfItsValidator() {
    connected();
    decide(1);
    ticks(SignatureTally.GRACE_TICKS + 1);
    tally.onHeightStarted(2, Actors.rotated(FOUR, 4, 5));
    tally.onDecided(
        CommitCertificate.of(2, 0, CHAIN.genesis(), List.of(new VoteSignature(v(5), ANY))));

    assertThat(madeAndMissed(4)).containsExactly(1.0, 1.0);
    assertThat(Scrape.of(metrics).series(MADE)).hasSize(4);
  }

  @Test
  void remembersALimitedNumberOfHeights() {
    long far = 1 + SignatureTally.MAX_HEIGHTS;
    connected();
    tally.onMessage(v(4), vote(4, far));
    for (long height = 1; height <= far; height++) {
      decide(height);
    }

    assertThat(madeAndMissed(4)).containsExactly(0.0, 1.0);
  }

  private void connected() {
    tally.onHeightStarted(1, FOUR);
    ticks(SignatureTally.CONNECT_TICKS);
  }

  private void ticks(int count) {
    IntStream.range(0, count).forEach(i -> tally.tick());
  }

  private void decide(long height) {
    List<VoteSignature> three =
        IntStream.rangeClosed(1, 3).mapToObj(i -> new VoteSignature(v(i), ANY)).toList();
    tally.onHeightStarted(height, FOUR);
    tally.onDecided(CommitCertificate.of(height, 0, CHAIN.genesis(), three));
    tally.onBlockExecuted(height);
  }

  private static ConsensusMessage vote(int validator, long height) {
    Vote vote = new Vote(VoteType.PREVOTE, height, 0, Optional.empty(), v(validator));
    return new ConsensusMessage.VoteMessage(new SignedVote(vote, ANY));
  }

  private List<Double> madeAndMissed(int validator) {
    Scrape scrape = Scrape.of(metrics);
    Address address = new Address(CHAIN.network(), v(validator));
    return List.of(scrape.sum(MADE, address), scrape.sum(MISSED, address));
  }
}
