package org.alphadelta.node.bootstrap;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.AttestationTally;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.GenesisCache;

/**
 * Verifies the genesis cache at a start. The pair must be valid, have the trusted governors, and be
 * the one that the pin file or the last upgrade certificate names. Enough governors must also have
 * attested it, unless the operator has imported it.
 */
final class CachedGenesisCheck {
  sealed interface Result {}

  record Usable(GenesisFetcher.Verified genesis) implements Result {}

  /** The cache is empty, or holds a genesis that an upgrade has since replaced. */
  record Missing(String why) implements Result {}

  /** The file was damaged, and has been moved to quarantine. */
  record Damaged(String reason) implements Result {}

  private final NodeEnvironment environment;
  private final FollowedSuccession succession;
  private final GenesisCache cache;

  CachedGenesisCheck(NodeEnvironment environment, FollowedSuccession succession) {
    this.environment = environment;
    this.succession = succession;
    this.cache = new GenesisCache(environment.disk(), environment.home(), this::findDamage);
  }

  Result readAndVerify(GenesisState journal) {
    return switch (cache.readOrQuarantine()) {
      case GenesisCache.Absent absent -> new Missing("no genesis is cached");
      case GenesisCache.Damaged(String reason, Path quarantined) -> {
        LogCode.GENESIS_CACHE_DAMAGED.log(
            "genesis.cache was damaged ({}); moved to {} and fetched again", reason, quarantined);
        yield new Damaged(reason);
      }
      case GenesisCache.Valid(CachedGenesis cached) when isRetired(cached.pair().id()) ->
          recacheFromUpgradedChains(journal);
      case GenesisCache.Valid(CachedGenesis cached)
          when succession.isJoinedGeneration(cached.pair()) ->
          toUsable(cached, journal);
      case GenesisCache.Valid(CachedGenesis cached) ->
          new Missing("this node joins another generation than the cached " + cached.pair().id());
    };
  }

  /** A genesis that {@link #readAndVerify} will not use need not be checked, and is not damaged. */
  private Optional<Rejection> findDamage(CachedGenesis cached) {
    GenesisPairId id = cached.pair().id();
    if (isRetired(id)) {
      return Optional.empty();
    }
    Pins pins = succession.pinsOf(id);
    return GenesisGenerator.check(cached.pair(), pins).or(() -> checkAttestations(cached, pins));
  }

  private Optional<Rejection> checkAttestations(CachedGenesis cached, Pins pins) {
    List<SignedAttestation> stored = cached.attestations();
    AttestationTally tally = AttestationTally.of(pins).withAllValid(stored, environment.verifier());
    return stored.isEmpty()
            || (tally.result() instanceof AttestationTally.Result.Agreed agreed
                && agreed.pair().equals(cached.pair().id())
                && agreed.attestations().size() == stored.size())
        ? Optional.empty()
        : Optional.of(
            Rejection.of(
                "too-few-attestations",
                tally.validAttestations().size() + " valid attestations from pinned governors",
                pins.attestationsNeeded() + " for this pair, and no others"));
  }

  private boolean isRetired(GenesisPairId pair) {
    return environment.pins().isBeforePinnedGeneration(pair);
  }

  private static Usable toUsable(CachedGenesis cached, GenesisState journal) {
    boolean isImport = cached.attestations().isEmpty() && !journal.hasAccepted(cached.pair().id());
    return new Usable(
        new GenesisFetcher.Verified(
            cached.pair(),
            cached.attestations(),
            isImport ? GenesisSource.IMPORT : GenesisSource.CACHE));
  }

  /**
   * Handles a pin file that the operator replaced after an upgrade. If this node took part in the
   * upgrade, it built the pinned genesis itself, and needs no peer to go on.
   */
  private Result recacheFromUpgradedChains(GenesisState journal) {
    Disk disk = environment.disk();
    HomeLayout home = environment.home();
    boolean upgraded = new ChainPointer(disk, home).read().filter(id -> !isRetired(id)).isPresent();
    Optional<CachedGenesis> own =
        ChainDirectory.readAllPairs(disk, home).stream()
            .filter(pair -> upgraded && succession.isJoinedGeneration(pair))
            .map(pair -> new CachedGenesis(pair, List.of()))
            .filter(genesis -> findDamage(genesis).isEmpty())
            .findFirst();
    if (own.isEmpty()) {
      return new Missing("the pin file names a later generation than the cached genesis");
    }
    cache.write(own.get());
    return toUsable(own.get(), journal);
  }
}
