package org.alphadelta.journal;

import java.util.List;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisEvent.AttestedTwice;
import org.alphadelta.genesis.GenesisEvent.CacheQuarantined;
import org.alphadelta.genesis.GenesisEvent.GenesisAccepted;
import org.alphadelta.genesis.GenesisEvent.GenesisAttested;
import org.alphadelta.genesis.GenesisEvent.GenesisImported;

/** Codecs of stream {@code genesis}. */
final class GenesisCodecs {
  static final List<EventCodec<?>> ALL =
      EventCodec.family(
          (GenesisEvent event) -> Correlation.join(event.pair().alpha()),
          List.of(
              new EventCodec<>(
                  "genesis.imported.1",
                  GenesisImported.class,
                  GenesisImported.CODEC,
                  e -> "The operator imported the genesis of " + e.pair() + "."),
              new EventCodec<>(
                  "genesis.accepted.1",
                  GenesisAccepted.class,
                  GenesisAccepted.CODEC,
                  e ->
                      "Accepted the genesis of "
                          + e.pair()
                          + ", attested by "
                          + e.attestations().size()
                          + " of "
                          + e.pinned()
                          + " pinned governors."),
              new EventCodec<>(
                  "genesis.attested.1",
                  GenesisAttested.class,
                  GenesisAttested.CODEC,
                  e -> "This governor attested the genesis of " + e.pair() + "."),
              new EventCodec<>(
                  "genesis.attested-twice.1",
                  AttestedTwice.class,
                  AttestedTwice.CODEC,
                  (e, names) ->
                      "Governor "
                          + names.on(e.pair().network()).of(e.evidence().offender())
                          + " attested both "
                          + e.pair()
                          + " and "
                          + e.evidence().second().attestation().pair()
                          + "; neither attestation counts."),
              new EventCodec<>(
                  "genesis.cache-quarantined.1",
                  CacheQuarantined.class,
                  CacheQuarantined.CODEC,
                  e ->
                      "The cached genesis of "
                          + e.pair()
                          + " was moved to quarantine: "
                          + e.reason()
                          + ".")));

  private GenesisCodecs() {}
}
