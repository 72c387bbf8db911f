package org.alphadelta.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.alphadelta.Records;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.junit.jupiter.api.Test;

class HashChainTest {
  private static final EventCodecs CODECS = NodeEvents.codecs();
  private static final Hash CHAIN = Sha256.plain(Bytes.utf8("chain"));
  private static final GovernorEvent EVENT =
      new GovernorEvent.VoteCast(
          CHAIN, Sha256.plain(Bytes.utf8("proposal")), Ballot.NO, Optional.empty());

  private static final Hash PROPOSAL = Sha256.plain(Bytes.utf8("proposal"));

  private static final Function<Hash, Optional<EventId>> CAUSE =
      subject -> Optional.of(new EventId("governor", 7));

  @Test
  void linksEachRecordToTheOneBefore() {
    HashChain chain = HashChain.start("governor");
    HashLinked<GovernorEvent> first = chain.buildNextRecord(EVENT, CODECS, 1_000);
    HashLinked<GovernorEvent> second =
        chain.withRecord(first).buildNextRecord(EVENT, CODECS, 1_000);
    assertThat(first.sequence()).isEqualTo(1);
    assertThat(first.record().previous()).isEqualTo(JournalRecord.NOTHING_BEFORE);
    assertThat(second.sequence()).isEqualTo(2);
    assertThat(second.record().previous()).isEqualTo(first.record().link());
    assertThat(second.record().link()).isNotEqualTo(first.record().link());
    HashChain stands = chain.withRecord(first).withRecord(second);
    assertThat(stands).isEqualTo(new HashChain("governor", 2, second.record().link()));
  }

  /**
   * Fixed bytes: another verifier, in another language, must get the same link. Also in
   * docs/reference/journal-format.md.
   */
  @Test
  void linksAsTheFormatSays() {
    JournalRecord record =
        HashChain.start("governor").buildNextRecord(EVENT, CODECS, 1_000).record();
    assertThat(record.manifest()).isEqualTo("governor.vote-cast.1");
    assertThat(record.payload().hex())
        .isEqualTo(
            "0a20" + CHAIN.hex() + "1220" + Sha256.plain(Bytes.utf8("proposal")).hex() + "1802");
    assertThat(record.correlation()).isEqualTo(Correlation.proposal(PROPOSAL));
    JournalRecord caused =
        HashChain.start("governor").buildNextRecord(EVENT, CODECS, 1_000, CAUSE).record();
    assertThat(caused.link().hex())
        .isEqualTo("177bcdc0a523cb2158a202c3ee41c905281934ba746b82c780f8959ec5230745");
    assertThat(Sha256.plain(caused.canonical()).hex())
        .isEqualTo("24963ed1b87800fa0d0d75b61b7bb705697052f5e147b69a0bc552be007f12b4");
    assertThat(caused.canonical().length()).isEqualTo(229);
  }

  /** The link of a record without correlation and cause omits both. */
  @Test
  void linksARecordWithoutASubject() {
    JournalRecord now = HashChain.start("governor").buildNextRecord(EVENT, CODECS, 1_000).record();
    JournalRecord record =
        Records.with(Records.with(now, "correlation", Optional.empty()), "cause", Optional.empty())
            .withComputedLink();
    assertThat(record.link().hex())
        .isEqualTo("0604470e1ed7e931a2e204656696efbb1fe6b2abb25c584a77ee26027a0793b2");
    assertThat(Sha256.plain(record.canonical()).hex())
        .isEqualTo("23f9b839485c53dedd730174d37f517fb479df8ef0507a42c4b157012b1ccb5b");
  }

  @Test
  void advancesOnlyWithTheNextRecord() {
    HashChain chain = HashChain.start("governor");
    HashLinked<GovernorEvent> first = chain.buildNextRecord(EVENT, CODECS, 5);
    HashChain after = chain.withRecord(first);
    HashLinked<GovernorEvent> second = after.buildNextRecord(EVENT, CODECS, 6);
    JournalRecord r = second.record();
    List<JournalRecord> wrong = new ArrayList<>();
    wrong.add(first.record());
    wrong.add(Records.with(r, "stream", "ratifier"));
    wrong.add(Records.with(r, "sequence", 3L));
    wrong.add(Records.with(r, "previous", CHAIN));
    wrong.add(Records.with(r, "timeMillis", 7L));
    wrong.add(Records.with(r, "manifest", "governor.vote-cast.2"));
    wrong.add(Records.with(r, "link", CHAIN));
    wrong.add(Records.with(r, "correlation", Optional.empty()));
    for (JournalRecord record : wrong) {
      assertThatThrownBy(() -> after.withRecord(new HashLinked<>(record, EVENT)))
          .as(record.toString())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("hash chain is broken");
    }
    assertThat(after.withRecord(second).sequence()).isEqualTo(2);
  }

  @Test
  void refusesAnEventWithoutACodec() {
    EventCodecs none = EventCodecs.of(List.of());
    assertThatThrownBy(() -> HashChain.start("governor").buildNextRecord(EVENT, none, 1))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("no codec");
  }

  @Test
  void refusesTwoCodecsForOneManifest() {
    EventCodec<?> twice = EvidenceCodecs.ALL.getFirst();
    assertThatThrownBy(() -> EventCodecs.of(List.of(twice, twice)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void refusesAPayloadThatIsNotTheEvent() {
    JournalRecord record = HashChain.start("governor").buildNextRecord(EVENT, CODECS, 1).record();
    GenesisEvent other =
        new GenesisEvent.GenesisImported(
            new org.alphadelta.core.chain.GenesisPairId(NetworkId.DEVNET, 0, CHAIN, CHAIN));
    assertThatThrownBy(() -> new HashLinked<>(record, other))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
