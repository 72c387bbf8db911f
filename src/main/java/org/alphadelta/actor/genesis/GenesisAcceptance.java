package org.alphadelta.actor.genesis;

import static com.google.common.base.Strings.lenientFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.genesis.GenesisCommand;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.GenesisState;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.genesis.CachedGenesis;
import org.alphadelta.store.genesis.GenesisCache;

/**
 * Performs the disk writes with which a node accepts a genesis. It first creates the validator's
 * signing states (the files that prevent double signing) and its attestation of the genesis. It
 * then writes the genesis cache. Each step can be repeated after a crash.
 *
 * <p>The caller must journal the resulting events before it opens the chains.
 */
final class GenesisAcceptance {
  sealed interface Outcome {}

  /**
   * The genesis is accepted. {@code attestations} includes this validator's own attestation, if
   * any.
   */
  record Accepted(List<GenesisEvent> events, List<SignedAttestation> attestations)
      implements Outcome {
    Accepted {
      events = List.copyOf(events);
      attestations = List.copyOf(attestations);
    }
  }

  /** The genesis conflicts with a genesis that this node accepted or attested earlier. */
  record Refused(String reason) implements Outcome {}

  /** The remote signer has not attested the genesis yet. The caller must try again. */
  record Postponed(String reason) implements Outcome {}

  /** The result of reading the genesis cache at startup. */
  sealed interface Cached {}

  /** The cache holds a valid genesis. */
  record Usable(GenesisCandidate candidate) implements Cached {}

  /** The genesis cache is empty, or holds a genesis that an upgrade has since replaced. */
  record Missing(String why) implements Cached {}

  /** The cache file was damaged and has been moved to quarantine. */
  record Damaged(String reason, String sentence) implements Cached {}

  private final NodeEnvironment environment;
  private final FollowedSuccession succession;
  private final GenesisAttester attester;
  private final GenesisCache cache;

  GenesisAcceptance(NodeEnvironment environment, FollowedSuccession succession) {
    this.environment = environment;
    this.succession = succession;
    this.attester = new GenesisAttester(environment);
    this.cache = new GenesisCache(environment.disk(), environment.home(), this::damage);
  }

  /** A genesis from before the pinned generation is not damaged. It is only never used again. */
  private Optional<Rejection> damage(CachedGenesis cached) {
    return isRetired(cached.pair().id()) ? Optional.empty() : succession.check(cached);
  }

  private boolean isRetired(GenesisPairId pair) {
    return environment.pins().retires(pair);
  }

  /** Returns whether this is the imported genesis of an upgrade that may never take place. */
  boolean awaitsUpgrade(GenesisCandidate candidate) {
    GenesisPair pair = candidate.pair();
    return candidate.source() == GenesisSource.IMPORT
        && pair.alpha().header().predecessor().isPresent()
        && !new ChainDirectory(environment.disk(), environment.home(), pair.id()).exists();
  }

  /** Returns the size of the cache in bytes. */
  long size() {
    return cache.size();
  }

  Cached cached(GenesisState state) {
    return switch (cache.read()) {
      case GenesisCache.Absent absent -> new Missing("no genesis is cached");
      case GenesisCache.Damaged damaged ->
          new Damaged(
              damaged.reason(),
              lenientFormat(
                  "genesis.cache was damaged (%s); moved to %s and fetched again",
                  damaged.reason(), damaged.quarantined()));
      case GenesisCache.Valid valid when succession.joins(valid.genesis().pair()) ->
          new Usable(GenesisCandidate.ofCache(valid.genesis(), succession.check(), state));
      case GenesisCache.Valid(CachedGenesis retired) when isRetired(retired.pair().id()) ->
          afterNewPins(state);
      case GenesisCache.Valid earlier ->
          new Missing(
              "upgrade certificates prove a later generation than the cached "
                  + earlier.genesis().pair().id());
    };
  }

  /**
   * Handles a pin file that the operator replaced after an upgrade. If this node took part in the
   * upgrade, it built the pinned genesis itself, and needs no peer to go on.
   */
  private Cached afterNewPins(GenesisState state) {
    Disk disk = environment.disk();
    HomeLayout home = environment.home();
    boolean upgraded = new ChainPointer(disk, home).read().filter(id -> !isRetired(id)).isPresent();
    Optional<CachedGenesis> own =
        ChainDirectory.all(disk, home).stream()
            .filter(pair -> upgraded && succession.joins(pair))
            .map(pair -> new CachedGenesis(pair, List.of()))
            .filter(genesis -> succession.check(genesis).isEmpty())
            .findFirst();
    if (own.isEmpty()) {
      return new Missing("the pin file names a later generation than the cached genesis");
    }
    cache.write(own.get());
    return new Usable(GenesisCandidate.ofCache(own.get(), succession.check(), state));
  }

  Outcome accept(GenesisCandidate candidate, GenesisState state) {
    return switch (state.decide(candidate.command())) {
      case GenesisCommand.Decision.Refused refused -> new Refused(refused.rejection().sentence());
      case GenesisCommand.Decision.Decided decided ->
          switch (attester.prepare(candidate.pair(), state.hasAccepted(candidate.pair().id()))) {
            case GenesisAttester.Refused refused -> new Refused(refused.reason());
            case GenesisAttester.Postponed later -> new Postponed(later.reason());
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
