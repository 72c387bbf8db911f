package org.alphadelta.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.util.List;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisEvent.AttestedTwice;
import org.alphadelta.protocol.genesis.GenesisEvent.CacheQuarantined;
import org.alphadelta.protocol.genesis.GenesisEvent.GenesisAccepted;
import org.alphadelta.protocol.genesis.GenesisEvent.GenesisAttested;
import org.alphadelta.protocol.genesis.GenesisEvent.GenesisImported;

/**
 * The codecs for the journal stream {@code genesis}, which records when this node imported,
 * accepted or signed a genesis.
 */
final class GenesisCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.allWithCorrelation(
          (GenesisEvent event) -> Correlation.join(event.pair().alpha()),
          List.of(
              new EventCodec<>(
                  "genesis.imported.1",
                  GenesisImported.class,
                  e -> "Took the genesis of " + e.pair() + " from this home's files."),
              new EventCodec<>(
                  "genesis.accepted.1",
                  GenesisAccepted.class,
                  e ->
                      lenientFormat(
                          "Accepted the genesis of %s, attested by %s of %s pinned governors.",
                          e.pair(), e.attestations().size(), e.pinned())),
              new EventCodec<>(
                  "genesis.attested.1",
                  GenesisAttested.class,
                  e -> "This governor attested the genesis of " + e.pair() + "."),
              new EventCodec<>(
                  "genesis.attested-twice.1",
                  AttestedTwice.class,
                  (e, names) ->
                      lenientFormat(
                          "Governor %s attested both %s and %s.",
                          names.withNetwork(e.pair().network()).format(e.evidence().offender()),
                          e.pair(),
                          e.evidence().second().attestation().pair())),
              new EventCodec<>(
                  "genesis.cache-quarantined.1",
                  CacheQuarantined.class,
                  e ->
                      lenientFormat(
                          "The cached genesis of %s was moved to quarantine: %s.",
                          e.pair(), e.reason()))));

  private GenesisCodecs() {}
}
