package org.alphadelta.node.swap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.codec.CanonicalWriter;
import org.alphadelta.core.codec.Codec;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.ChainSwapEvent.Activated;
import org.alphadelta.journal.EventCodec;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.EventReading;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.journal.Occasion;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.junit.jupiter.api.Test;

class SwapCodecsTest {
  private static final SwapWorld WORLD = new SwapWorld();
  private static final EventCodecs CODECS = NodeEvents.codecs();

  private static List<ChainSwapEvent> everyEvent() {
    List<ChainSwapEvent> events = new ArrayList<>(ChainSwapStateTest.events(WORLD, 3));
    events.add(new ChainSwapEvent.SourceClosed(WORLD.proposal.id(), 41, SwapWorld.hash("d")));
    events.add(new ChainSwapEvent.HandedOver(WORLD.proposal.id(), WORLD.targetId()));
    events.add(new ChainSwapEvent.Dropped(WORLD.proposal.id()));
    for (Obstacle.Kind kind : Obstacle.Kind.values()) {
      events.add(
          new ChainSwapEvent.Resumed(
              WORLD.proposal.id(), Obstacle.of(kind, "a", "b", "c"), Occasion.OPERATOR));
      events.add(
          new ChainSwapEvent.Blocked(
              WORLD.proposal.id(),
              WORLD.sourceId(),
              WORLD.targetId(),
              SwapWorld.HEIGHT,
              Obstacle.of(kind, ChainKind.ALPHA + " state_root", "ä".repeat(600), "b")));
    }
    return events;
  }

  @Test
  void everyEventComesBackFromItsBytes() {
    HashChain chain = HashChain.start(ChainSwap.STREAM);
    for (ChainSwapEvent event : everyEvent()) {
      JournalRecord record = chain.buildNextRecord(event, CODECS, 1).record();

      EventReading reading = CODECS.decode(record);

      assertThat(reading).isInstanceOf(EventReading.Known.class);
      assertThat(((EventReading.Known) reading).event()).isEqualTo(event);
      assertThat(((EventReading.Known) reading).sentence()).endsWith(".");
    }
  }

  @Test
  void anObstacleWithATextThatWasNotCutIsRefused() {
    String longest = "x".repeat(500);
    for (String subject : List.of(longest, longest + "x")) {
      Bytes bytes =
          new CanonicalWriter()
              .uint(1, Obstacle.Kind.DISK_FAILED.number())
              .text(2, subject)
              .text(3, "b")
              .text(4, "c")
              .toBytes();
      assertThat(Codec.forType(Obstacle.class).decode(bytes).toOptional().map(Obstacle::subject))
          .isEqualTo(subject.equals(longest) ? Optional.of(longest) : Optional.empty());
    }
  }

  @Test
  void everyKindOfEventHasACodec() {
    assertThat(
            CODECS.all().stream()
                .<Class<?>>map(EventCodec::type)
                .filter(ChainSwapEvent.class::isAssignableFrom)
                .toList())
        .containsExactlyInAnyOrder(ChainSwapEvent.class.getPermittedSubclasses());
  }

  private static final EventCodecs ALL = NodeEvents.codecs();

  @Test
  void theWholeStoryOfAnUpgradeIsSound() {
    List<String> wrong = verdicts(ChainSwapStateTest.events(WORLD, SwapWorld.MIN_ALPHA_BLOCKS));

    assertThat(wrong).isEmpty();
  }

  @Test
  void reportsADeltaStartBeforeEnoughAlphaBlocks() {
    assertThat(verdicts(ChainSwapStateTest.events(WORLD, SwapWorld.MIN_ALPHA_BLOCKS - 1)))
        .singleElement()
        .asString()
        .contains("stable at height 2, expected at least 3");
  }

  @Test
  void reportsASkippedStep() {
    List<ChainSwapEvent> events = new ArrayList<>(ChainSwapStateTest.events(WORLD, 3));
    for (int left = 1; left < events.size() - 1; left++) {
      List<ChainSwapEvent> story = new ArrayList<>(events);
      story.remove(left);

      assertThat(verdicts(story)).as("without " + events.get(left).getClass()).isNotEmpty();
    }
  }

  @Test
  void aSourceIsUnclosedFromTheActivationUntilItsClosingBlock() {
    SuccessionCheck check = new SuccessionCheck(Ed25519.verifier());
    boolean isLeaving = false;
    for (ChainSwapEvent event : ChainSwapStateTest.events(WORLD, SwapWorld.MIN_ALPHA_BLOCKS)) {
      check.checkEvent(
          HashChain.start(ChainSwap.STREAM).buildNextRecord(event, CODECS, 1).record(),
          event,
          any -> {});
      isLeaving =
          event instanceof ChainSwapEvent.Activated
              || (isLeaving && !(event instanceof ChainSwapEvent.SourceClosed));

      assertThat(check.unclosedSourceChains()).hasSize(isLeaving ? 1 : 0);
    }
  }

  private static List<String> verdicts(List<ChainSwapEvent> story) {
    List<String> wrong = new ArrayList<>();
    SuccessionCheck check = new SuccessionCheck(Ed25519.verifier());
    HashChain chain = HashChain.start(ChainSwap.STREAM);
    for (Canonical before : before()) {
      check.checkEvent(
          HashChain.start("before").buildNextRecord(before, ALL, 1).record(), before, wrong::add);
    }
    for (ChainSwapEvent event : story) {
      check.checkEvent(chain.buildNextRecord(event, CODECS, 1).record(), event, wrong::add);
    }
    return wrong;
  }

  /** Returns the events that other streams hold when an upgrade is activated. */
  private static List<Canonical> before() {
    return ChainSwapStateTest.events(WORLD, SwapWorld.MIN_ALPHA_BLOCKS).stream()
        .filter(Activated.class::isInstance)
        .map(Activated.class::cast)
        .flatMap(
            a ->
                Stream.<Canonical>of(
                    new GenesisEvent.GenesisImported(a.source()),
                    new RatifierEvent.ProposalApproved(
                        a.source().alpha(),
                        a.proposal(),
                        a.height(),
                        a.block(),
                        BallotCount.NONE,
                        BallotCount.NONE,
                        a.certificate().stayers(),
                        Optional.empty())))
        .toList();
  }
}
