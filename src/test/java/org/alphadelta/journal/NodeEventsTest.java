package org.alphadelta.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.protocol.consensus.message.Offence;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.governor.ChangeEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.RatifierEvent;
import org.alphadelta.protocol.wire.Samples;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NodeEventsTest {
  private static final EventCodecs CODECS = NodeEvents.codecs();

  static Stream<Class<?>> kinds() {
    return Stream.of(
            GovernorEvent.class,
            RatifierEvent.class,
            ChangeEvent.class,
            GenesisEvent.class,
            Offence.class,
            ChainSwapEvent.class,
            NodeEvent.class)
        .flatMap(family -> Samples.leaves(family).stream());
  }

  @Test
  void thereIsACodecForEveryKindOfEvent() {
    assertThat(CODECS.all().stream().<Class<?>>map(EventCodec::type))
        .containsExactlyInAnyOrderElementsOf(kinds().toList());
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void everyEventComesBackFromItsRecordWithASentence(Class<?> kind) {
    Samples samples = new Samples(3);
    for (int i = 0; i < 30; i++) {
      Canonical event = (Canonical) samples.of(kind);
      JournalRecord record = HashChain.start("s").buildNextRecord(event, CODECS, i).record();
      EventReading reading = CODECS.decode(record);
      assertThat(reading).isInstanceOf(EventReading.Known.class);
      assertThat(((EventReading.Known) reading).event()).isEqualTo(event);
      assertThat(((EventReading.Known) reading).sentence()).endsWith(".");
      assertThat(JournalRecord.CODEC.decode(record.canonical()).orThrow()).isEqualTo(record);
    }
  }

  @ParameterizedTest
  @MethodSource("kinds")
  void bytesThatNoEventWritesAreMalformed(Class<?> kind) {
    Canonical event = (Canonical) new Samples(4).of(kind);
    JournalRecord record = HashChain.start("s").buildNextRecord(event, CODECS, 1).record();
    Bytes payload = record.payload();
    List<Bytes> bad = new ArrayList<>();
    bad.add(payload.slice(0, payload.length() - 1));
    bad.add(Bytes.ofHex(payload.hex() + "f80701"));
    byte[] noise = new byte[40];
    new Random(9).nextBytes(noise);
    bad.add(Bytes.of(noise));
    for (Bytes bytes : bad) {
      JournalRecord changed = Records.with(record, "payload", bytes).withComputedLink();
      assertThat(CODECS.decode(changed)).isInstanceOf(EventReading.Malformed.class);
    }
  }

  @Test
  void disabledSigningIsToldWithItsReasonAndWithoutAHeight() {
    var any = new Samples(5).of(NodeEvent.SignStateCreated.class);
    String disabled = " never signs on " + any.chain() + " again, because ";

    assertThat(
            sentence(
                new NodeEvent.SignStateRaised(
                    any.chain(), any.key(), Position.SIGNING_DISABLED.height())))
        .endsWith(disabled + "it was recovered on later chains.");
    assertThat(sentence(new NodeEvent.SignStateEnded(any.chain(), any.key(), 0)))
        .endsWith(disabled + "'adn signer stop' has ended its signing.");
    assertThat(sentence(new NodeEvent.SignStateRaised(any.chain(), any.key(), 7)))
        .endsWith(" into height 7.");
  }

  private static String sentence(Canonical event) {
    JournalRecord record = HashChain.start("s").buildNextRecord(event, CODECS, 1).record();
    return ((EventReading.Known) CODECS.decode(record)).sentence();
  }

  @Test
  void anUnknownManifestIsUnknownAndNotMalformed() {
    JournalRecord known = Histories.decisions(1).getFirst();
    JournalRecord record =
        Records.with(known, "manifest", "elsewhere.happened.1").withComputedLink();
    assertThat(CODECS.decode(record)).isEqualTo(new EventReading.Unknown("elsewhere.happened.1"));
  }
}
