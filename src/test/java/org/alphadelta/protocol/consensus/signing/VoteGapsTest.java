package org.alphadelta.protocol.consensus.signing;

import static org.alphadelta.protocol.governance.Actors.v;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.governance.Actors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoteGapsTest {
  private static final SignRecord FRESH =
      SignRecord.initial(Pairs.testnet(4).id().chain(ChainKind.ALPHA), new ValidatorId(v(1)));

  @ParameterizedTest
  @CsvSource({"0, 0, 5", "5, 0, 6", "5, 8, 6", "7, 8, 0"})
  void leavesOutTheHeightsAtWhichASiblingHasVotedSinceTheWatermarkWasRead(
      long heard, long heardLater, long firstMissed) {
    VoteGaps gaps = new VoteGaps(/* hasSiblings= */ true);
    gaps.recordPossibleVote(heard);
    gaps.recordPossibleVote(heardLater);

    gaps.onWatermarkJumped(vote(4).position(), vote(8).position());

    assertThat(gaps.poll())
        .isEqualTo(
            firstMissed == 0
                ? Optional.empty()
                : Optional.of(new VoteGaps.Gap(firstMissed, 7, true)));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      no gap | state=4 vote=5 block=5 vote=6 | ''
      a restart | state=4 block=8 vote=9 | 5-8? 5-8
      no state yet | block=8 | ''
      a lost state | raised=7 block=8 vote=9 | 8-8? 8-8
      an old log | raised=20 decided=3 block=9 | ''
      waiting for a watermark | raised=20 decided=8 decided=9 vote=21 | 11-20
      a late signer | state=4 ask=5 block=5 vote=5 | ''
      a request that may still go out | state=4 queue=5 block=5 | ''
      a lost answer | state=4 ask=5 block=8 state=5 vote=9 | 6-8? withdrawn 6-8? 6-8
      a lost request | state=4 ask=5 block=8 state=4 vote=9 | 6-8? 5-8
      a lost answer after the gap | state=4 block=8 ask=9 state=9 | 5-8? 5-8
      another node at the signer | state=4 block=8 state=8 vote=9 | 5-8? withdrawn
      a recovered signer | state=4 raised=8 vote=9 | 5-8
      a last signable height | state=4 end=6 block=8 block=9 | 5-6
      a safety stop | state=4 block=8 stop=0 block=9 | 5-8? withdrawn
      """)
  void reportsOnlyHeightsThatWereCertainlyNotSigned(String name, String script, String expected) {
    VoteGaps gaps = new VoteGaps(/* hasSiblings= */ false);
    List<String> found = new ArrayList<>();
    for (String step : Splitter.on(' ').split(script)) {
      List<String> words = Splitter.on('=').splitToList(step);
      long height = Long.parseLong(words.getLast());
      switch (words.getFirst()) {
        case "state" -> gaps.onStateLoaded(FRESH.withSigned(vote(height)));
        case "raised" -> gaps.onStateLoaded(FRESH.covering(height));
        case "vote" -> gaps.onSigned(vote(height));
        case "ask" -> gaps.onSignatureRequested(height);
        case "queue" -> gaps.setQueuedHeight(height);
        case "block" -> gaps.onHeightFinished(height);
        case "decided" -> gaps.onDecided(height);
        case "end" -> gaps.ignoreHeightsAbove(height);
        default -> gaps.stopReportingGaps();
      }
      for (var next = gaps.poll(); next.isPresent(); next = gaps.poll()) {
        VoteGaps.Gap gap = next.get();
        found.add(
            gap.last() == 0
                ? "withdrawn"
                : gap.first() + "-" + gap.last() + (gap.isOver() ? "" : "?"));
      }
    }
    assertThat(String.join(" ", found)).as(name).isEqualTo(expected);
  }

  private static OwnMessage vote(long height) {
    Vote vote = new Vote(VoteType.PREVOTE, height, 0, Optional.empty(), v(1));
    return new OwnMessage.OfVote(new SignedVote(vote, Actors.pair(1).sign(Bytes.EMPTY)));
  }
}
