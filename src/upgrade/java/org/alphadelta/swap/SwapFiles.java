package org.alphadelta.swap;

import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.actor.NodeEnvironment;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.genesis.GenesisGenerator;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.HeapShortage;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.SignedAttestation;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.genesis.UpgradeVerdict;
import org.alphadelta.governance.ProposalTerms;
import org.alphadelta.store.chain.ChainDirectory;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.AtomicFile;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.FreeSpaceCheck;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.signing.CertificateStore;

/**
 * File operations of an upgrade. Each can be repeated after a crash at any point; none touches a
 * file of the old chain or deletes anything that must be kept.
 *
 * <p>Order of the new pair's files: attestation, sign-states, chain directory, pointer, each
 * durable before the next, so that a chain directory without its sign-state always means a lost
 * file: a safety stop.
 */
public final class SwapFiles {
  private static final int INFO_LIMIT = 64 * 1024;

  /** Room for everything besides the genesis: sign-states, slot, certificate, journal. */
  private static final long SPARE_BYTES = 256 * 1024;

  /** An account takes about 110 bytes of a chain's store, and as much again in a compaction. */
  private static final long ACCOUNTS_PER_MIB = 4_096;

  private final NodeEnvironment environment;
  private final Rebuild rebuild;
  private final WriteProbe probe;
  private final SigningFiles signing;
  private final CertificateStore certificates;
  private final ChainPointer pointer;

  public SwapFiles(NodeEnvironment environment) {
    this.environment = environment;
    this.rebuild = new Rebuild(environment);
    this.probe = new WriteProbe(environment.disk(), environment.home(), WriteProbe.OF_NODE);
    this.signing = new SigningFiles(environment);
    this.certificates = new CertificateStore(environment.disk(), environment.home());
    this.pointer = new ChainPointer(environment.disk(), environment.home());
  }

  /** Rebuilds both genesis blocks from the parameter files and compares every field. */
  public RebuiltPair rebuild(GenesisPairId source, ProposalTerms terms) {
    return rebuild.check(source, terms);
  }

  /**
   * Like {@link #rebuild}; also checks the heap, and writes in every folder that the upgrade will
   * write. Nothing of that stays.
   *
   * @param heapBytes most that this process may use
   */
  public RebuiltPair preflight(GenesisPairId source, ProposalTerms terms, long heapBytes) {
    try {
      RebuiltPair check = rebuild(source, terms);
      if (check instanceof RebuiltPair.Ready ready) {
        Optional<HeapShortage> shortage = heapShortage(source, ready.pair(), heapBytes);
        if (shortage.isPresent()) {
          return new RebuiltPair.Obstructed(Obstacle.heap(shortage.get()));
        }
        Optional<Obstacle> full = roomShortage(ready.pair());
        if (full.isPresent()) {
          return new RebuiltPair.Obstructed(full.get());
        }
        probe.run(ready.pair().canonical().length() + SPARE_BYTES);
      }
      return check;
    } catch (DiskFailure failure) {
      return new RebuiltPair.Obstructed(Obstacle.disk(failure));
    }
  }

  /** Accounts that travel beside a genesis are too many to be written on trial. */
  Optional<Obstacle> roomShortage(GenesisPair target) {
    long stores =
        Stream.of(target.alpha(), target.delta())
            .flatMap(genesis -> genesis.parameters().stored().stream())
            .mapToLong(accounts -> accounts.count() / ACCOUNTS_PER_MIB)
            .sum();
    if (stores == 0) {
      return Optional.empty();
    }
    long needed = stores + FreeSpaceCheck.FLOOR_MIB;
    long free = environment.home().chains().toFile().getUsableSpace() >> 20;
    return free < needed ? Optional.of(Obstacle.room(needed)) : Optional.empty();
  }

  /** Both pairs are in memory until the old Delta has closed. */
  Optional<HeapShortage> heapShortage(GenesisPairId source, GenesisPair target, long heapBytes) {
    return HeapShortage.of(genesisBytes(source) + target.canonical().length(), heapBytes);
  }

  /** Too little heap by the sizes of the parameter files, found without the heap of a rebuild. */
  Optional<Obstacle> obstacleToRebuild(GenesisPairId source, ProposalTerms terms, long heapBytes) {
    long files =
        Stream.of(terms.alphaParams(), terms.deltaParams())
            .mapToLong(cid -> environment.home().parameters(cid).toFile().length())
            .sum();
    try {
      return HeapShortage.of(genesisBytes(source) + files, heapBytes).map(Obstacle::heap);
    } catch (DiskFailure failure) {
      return Optional.of(Obstacle.disk(failure));
    }
  }

  private long genesisBytes(GenesisPairId pair) {
    return directory(pair).genesis().map(found -> found.canonical().length()).orElse(0);
  }

  /** Deletes what a preflight left when its process was killed. */
  void clearProbes() {
    probe.clear();
  }

  /** Verifies a certificate against the source's governors in this node's genesis of the source. */
  public UpgradeVerdict verify(GenesisPairId source, UpgradeCertificate certificate) {
    Pins trusted =
        directory(source)
            .genesis()
            .map(
                g ->
                    new Pins(
                        source.network(), source.generation(), g.committee().keys(Role.GOVERNOR)))
            .orElse(environment.pins());
    return UpgradeCertificates.verify(
        certificate, trusted, Optional.of(source), environment.verifier());
  }

  /** Durable on return. */
  public void keep(UpgradeCertificate certificate) {
    certificates.keep(certificate);
    environment.disk().syncDirectory(environment.home().certificates());
  }

  /** After activation: keeps the certificate, then rebuilds both genesis blocks. */
  public RebuiltPair check(Upgrade upgrade) {
    try {
      keep(upgrade.proof());
      return rebuild(upgrade.source(), upgrade.terms());
    } catch (DiskFailure failure) {
      return new RebuiltPair.Obstructed(obstacle(failure));
    }
  }

  /** Writes the files that the new pair needs before it runs; returns the obstacle, if any. */
  public Optional<Obstacle> place(Upgrade upgrade) {
    try {
      return switch (rebuild(upgrade.source(), upgrade.terms())) {
        case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
        case RebuiltPair.Ready ready -> place(upgrade, ready.pair());
      };
    } catch (DiskFailure failure) {
      return Optional.of(obstacle(failure));
    }
  }

  /**
   * Restores the files of an upgrade that has started. A missing sign-state is never created again.
   *
   * @throws StoreDamage when a sign-state is missing: a restored disk, or another machine's
   */
  public void ensure(Upgrade upgrade) {
    keep(upgrade.proof());
    environment.validator().ifPresent(key -> signing.requireSignStates(upgrade, key));
    restoreGenesis(upgrade)
        .ifPresent(
            obstacle -> {
              throw new IllegalStateException(
                  "the genesis of " + upgrade.target() + " is gone, " + obstacle.sentence());
            });
    pointAt(upgrade.target());
  }

  /** Another machine of this validator may have placed it, in a home of its own. */
  private Optional<Obstacle> restoreGenesis(Upgrade upgrade) {
    if (directory(upgrade.target()).exists()) {
      return Optional.empty();
    }
    return switch (rebuild(upgrade.source(), upgrade.terms())) {
      case RebuiltPair.Ready ready -> {
        directory(upgrade.target()).ensure(ready.pair());
        yield Optional.empty();
      }
      case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
    };
  }

  /**
   * Makes the terminal mark of the old Alpha durable. Only while no chain runs: later the chain's
   * own signer does it.
   */
  void leave(Upgrade upgrade) {
    environment
        .validator()
        .ifPresent(
            key ->
                signing.signState(
                    upgrade.source().chain(ChainKind.ALPHA),
                    key,
                    state -> {
                      if (state.exists()) {
                        state.change(record -> record.stoppedAfter(upgrade.activationHeight()));
                      }
                    }));
  }

  /** The genesis of a placed pair, read and verified again. */
  public GenesisPair stored(GenesisPairId pair) {
    GenesisPair genesis =
        directory(pair)
            .genesis()
            .orElseThrow(
                () -> new IllegalStateException("no genesis of " + pair + " in its directory"));
    Optional<Rejection> broken = GenesisGenerator.check(genesis);
    if (broken.isPresent()) {
      throw new StoreDamage(environment.home().genesis(pair), 0, broken.get().sentence());
    }
    return genesis;
  }

  /**
   * The hash of Delta's stored genesis.
   *
   * @throws StoreDamage when it does not name Alpha's
   */
  public Hash delta(Upgrade upgrade) {
    return stored(upgrade.target()).delta().hash();
  }

  /** This validator's attestation of the new pair, if it made one. */
  public Optional<SignedAttestation> attestation(Upgrade upgrade) {
    return signing.attestation(upgrade);
  }

  /**
   * Writes what the other build needs to go on: pointer and {@code upgrade-info.json}, durable on
   * return; or returns the obstacle.
   */
  public Optional<Obstacle> handOver(Upgrade upgrade) {
    try {
      keep(upgrade.proof());
      Optional<Obstacle> missing = restoreGenesis(upgrade);
      if (missing.isPresent()) {
        return missing;
      }
      AtomicFile info = new AtomicFile(environment.disk(), environment.home().upgradeInfo());
      Bytes content = UpgradeInfo.text(upgrade);
      if (info.read(INFO_LIMIT).filter(content::equals).isEmpty()) {
        info.replace(content);
      }
      // Last: without the file beside it this build would refuse a pointer to what it cannot run.
      pointAt(upgrade.target());
      return Optional.empty();
    } catch (DiskFailure failure) {
      return Optional.of(obstacle(failure));
    }
  }

  private Optional<Obstacle> place(Upgrade upgrade, GenesisPair pair) {
    Optional<Signer> signer = signing.signer(upgrade);
    if (signer.isPresent()) {
      Optional<Obstacle> obstacle = signing.attest(upgrade, pair, signer.get());
      if (obstacle.isPresent()) {
        return obstacle;
      }
    }
    // Also for a key outside N: without them the next start would take the disk for an older copy.
    environment.validator().ifPresent(key -> signing.makeSignStates(upgrade, key));
    directory(upgrade.target()).ensure(pair);
    environment.disk().syncDirectory(environment.home().pair(upgrade.target()));
    if (upgrade.isHandover()) {
      // Its last files follow its last event, after which the journal takes no obstacle.
      probe.run(1);
    } else {
      pointAt(upgrade.target());
    }
    return Optional.empty();
  }

  private void pointAt(GenesisPairId pair) {
    // Certificates may have led the node further.
    pointer.pointAtUnless(to -> to.equals(pair) || to.isLaterThan(pair), pair);
    environment.disk().syncDirectory(environment.home().chains());
  }

  private ChainDirectory directory(GenesisPairId pair) {
    return new ChainDirectory(environment.disk(), environment.home(), pair);
  }

  /**
   * A full or forbidden disk is an obstacle; after a failed sync the durable content is unknown, so
   * the node stops.
   */
  private static Obstacle obstacle(DiskFailure failure) {
    if (failure.isOfSync()) {
      throw failure;
    }
    return Obstacle.disk(failure);
  }
}
