package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.genesis.AttestationTally;
import org.alphadelta.genesis.CachedGenesisCheck;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.genesis.CachedGenesis;

/**
 * A verified genesis pair that the node is about to accept, with its attestations and where it came
 * from (import, cache or peers).
 */
record GenesisCandidate(
    GenesisPair pair,
    List<SignedAttestation> attestations,
    GenesisSource source,
    GenesisCommand command) {

  /**
   * Wraps the genesis in the local cache so that the node can accept it. If it has no attestations,
   * the operator must have imported it by hand.
   */
  static GenesisCandidate ofCache(
      CachedGenesis cached, CachedGenesisCheck check, GenesisState state) {
    GenesisPair pair = cached.pair();
    if (cached.attestations().isEmpty()) {
      return new GenesisCandidate(
          pair,
          List.of(),
          state.hasAccepted(pair.id()) ? GenesisSource.CACHE : GenesisSource.IMPORT,
          new GenesisCommand.Import(pair, check.pins()));
    }
    AttestationTally.Result.Agreed agreed =
        check.agreement(cached.attestations()).agreed(pair).orElseThrow();
    return new GenesisCandidate(
        pair,
        agreed.attestations(),
        GenesisSource.CACHE,
        new GenesisCommand.Accept(pair, agreed, check.pins()));
  }

  static GenesisCandidate ofPeers(GenesisSearch.Whole found, CachedGenesisCheck check) {
    return new GenesisCandidate(
        found.pair(),
        found.agreed().attestations(),
        GenesisSource.PEERS,
        new GenesisCommand.Accept(found.pair(), found.agreed(), check.pins()));
  }

  /**
   * Returns the events to journal when the node accepts this genesis. These are the events in
   * {@code decided}, plus one for this validator's own signature over the genesis hashes ({@code
   * own}) if that is not journaled yet.
   */
  List<GenesisEvent> events(
      List<GenesisEvent> decided, Optional<SignedAttestation> own, GenesisState state) {
    List<GenesisEvent> events = new ArrayList<>(decided);
    own.filter(w -> state.attested(pair.id().network(), pair.id().generation()).isEmpty())
        .ifPresent(w -> events.add(new GenesisEvent.GenesisAttested(pair.id(), w)));
    return events;
  }
}
