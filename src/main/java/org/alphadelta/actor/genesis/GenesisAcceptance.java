package org.alphadelta.actor.genesis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.genesis.CachedGenesis;
import org.alphadelta.store.genesis.GenesisCache;

/**
 * Accepts a genesis on this machine: sign-states and own attestation first, then the cache; the
 * caller journals the events and only then opens the chains. Each step is idempotent after a crash.
 * At the next start the cache is checked again.
 */
final class GenesisAcceptance {
  sealed interface Outcome {}

  /** {@code attestations}: those of the candidate, and this validator's own. */
  record Accepted(List<GenesisEvent> events, List<SignedAttestation> attestations)
      implements Outcome {
    Accepted {
      events = List.copyOf(events);
      attestations = List.copyOf(attestations);
    }
  }

  /** The genesis contradicts what this node accepted or signed before. */
  record Refused(String reason) implements Outcome {}

  /** What the cache has for this start. */
  sealed interface Cached {}

  /** A genesis to begin with. */
  record Usable(GenesisCandidate candidate) implements Cached {}

  /** None, or one of an earlier generation. */
  record Missing(String why) implements Cached {}

  /** A damaged file, which was put aside. */
  record Damaged(String reason, String sentence) implements Cached {}

  private final FollowedSuccession succession;
  private final GenesisAttester attester;
  private final GenesisCache cache;

  GenesisAcceptance(NodeEnvironment environment, FollowedSuccession succession) {
    this.succession = succession;
    this.attester = new GenesisAttester(environment);
    this.cache = new GenesisCache(environment.disk(), environment.home(), succession::check);
  }

  /** Bytes of the cache. */
  long size() {
    return cache.size();
  }

  Cached cached(GenesisState state) {
    return switch (cache.read()) {
      case GenesisCache.Absent absent -> new Missing("no genesis is cached");
      case GenesisCache.Damaged damaged ->
          new Damaged(
              damaged.reason(),
              "genesis.cache was damaged ("
                  + damaged.reason()
                  + "); moved to "
                  + damaged.quarantined()
                  + " and fetched again");
      case GenesisCache.Valid valid when succession.joins(valid.genesis().pair()) ->
          new Usable(GenesisCandidate.ofCache(valid.genesis(), succession.check(), state));
      case GenesisCache.Valid earlier ->
          new Missing("certificates lead further than the cache, " + earlier.genesis().pair().id());
    };
  }

  Outcome accept(GenesisCandidate candidate, GenesisState state) {
    return switch (state.decide(candidate.command())) {
      case GenesisCommand.Decision.Refused refused -> new Refused(refused.rejection().sentence());
      case GenesisCommand.Decision.Decided decided ->
          switch (attester.prepare(candidate.pair(), state.believes(candidate.pair().id()))) {
            case GenesisAttester.Refused refused -> new Refused(refused.reason());
            case GenesisAttester.Prepared prepared ->
                cached(candidate, decided.events(), prepared.attestation(), state);
          };
    };
  }

  private Accepted cached(
      GenesisCandidate candidate,
      List<GenesisEvent> decided,
      Optional<SignedAttestation> own,
      GenesisState state) {
    if (candidate.source() == GenesisSource.PEERS) {
      cache.write(new CachedGenesis(candidate.pair(), candidate.attestations()));
    }
    List<SignedAttestation> known = new ArrayList<>(candidate.attestations());
    own.ifPresent(known::add);
    return new Accepted(candidate.events(decided, own, state), known);
  }
}
