package org.alphadelta.node.swap;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.UnsafeState;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.Obstacle;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.genesis.UpgradeVerdict;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * The file operations of an upgrade. Each can be repeated after a crash at any point, and none
 * changes the data of the old chains.
 *
 * <p>The files of the new chains are written in this order, each durable before the next: the
 * attestation, the signing states, the chain directory, and {@code chains/current}. A crash
 * therefore cannot leave a chain directory without its signing states. If the node finds that
 * situation, a file was lost, and the node stops to avoid double signing.
 */
public final class SwapFiles {
  private static final int INFO_LIMIT = 64 * 1024;

  /**
   * The disk space in bytes that an upgrade needs in addition to the new genesis. It covers the
   * files that prevent double signing, this validator's signature over the new genesis, the upgrade
   * certificate and the journal events.
   */
  private static final long SPARE_BYTES = 256 * 1024;

  /**
   * An estimate of how many accounts fit in one MiB of disk space. An account takes about 110 bytes
   * in a chain's store, and the rest is a margin.
   */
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

  /**
   * Rebuilds the Alpha and Delta genesis blocks of an upgrade proposal from its parameter files,
   * and compares every field with the proposal.
   */
  public RebuiltPair rebuildGenesis(GenesisPairId source, ProposalTerms terms) {
    return rebuild.rebuildAndVerify(source, terms);
  }

  /**
   * Checks in advance whether this machine could carry out an upgrade. It rebuilds the new genesis
   * and checks the free disk space. It also writes a test file to every directory that the upgrade
   * needs.
   */
  public RebuiltPair runPreflight(GenesisPairId source, ProposalTerms terms) {
    try {
      RebuiltPair check = rebuildGenesis(source, terms);
      if (check instanceof RebuiltPair.Ready ready) {
        Optional<Obstacle> full = checkDiskSpace(source, ready.pair());
        if (full.isPresent()) {
          return new RebuiltPair.Obstructed(full.get());
        }
        probe.run(ready.pair().canonical().length() + SPARE_BYTES);
      }
      return check;
    } catch (DiskFailure failure) {
      return new RebuiltPair.Obstructed(logAndConvertToObstacle(failure));
    }
  }

  /**
   * Returns an obstacle if the disk has too little space for the accounts of the new genesis. The
   * space is estimated from the number of accounts, because a test write of that size would be too
   * slow.
   */
  Optional<Obstacle> checkDiskSpace(GenesisPairId source, GenesisPair target) {
    long stores = estimateTotalStoreSpaceMib(source, target);
    if (stores == 0) {
      return Optional.empty();
    }
    long needed = stores + FreeSpaceCheck.FLOOR_MIB;
    long free = Volumes.freeBytes(environment.home().chains()) >> 20;
    return free < needed ? Optional.of(Obstacles.ofLowDiskSpace(needed)) : Optional.empty();
  }

  /** Returns the disk space, in MiB, that the new chains need for accounts that are not listed. */
  long estimateTotalStoreSpaceMib(GenesisPairId source, GenesisPair target) {
    return Stream.of(ChainKind.values())
        .mapToLong(kind -> estimateStoreSpaceMib(source, target, kind))
        .sum();
  }

  /** Inherited accounts take space only on another volume, which no hard link can reach. */
  private long estimateStoreSpaceMib(GenesisPairId source, GenesisPair target, ChainKind kind) {
    GenesisParameters parameters = target.of(kind).parameters();
    Path pages = new StoreFiles(environment.home().blocks(source, kind)).pages();
    boolean copies =
        parameters.inherits()
            && !Volumes.shareMount(pages, environment.home().blocks(target.id(), kind));
    return copies
        ? new FileTree(environment.disk(), pages).bytes() >> 20
        : parameters.stored().map(AccountsRoot::count).orElse(0L) / ACCOUNTS_PER_MIB;
  }

  /**
   * Deletes the test files that the node writes to check its directories before an upgrade. They
   * are left behind if the process is killed during that check.
   */
  void deleteProbeFiles() {
    probe.deleteLeftovers();
  }

  /**
   * Verifies an upgrade certificate against the governors of {@code source}, the chains that the
   * upgrade starts from. The governors are read from this node's stored genesis of those chains, or
   * else from the operator's list of trusted governors.
   */
  public UpgradeVerdict verifyCertificate(GenesisPairId source, UpgradeCertificate certificate) {
    Pins trusted =
        directory(source)
            .readGenesis()
            .map(
                g ->
                    new Pins(
                        source.network(), source.generation(), g.committee().keys(Role.GOVERNOR)))
            .orElse(environment.pins());
    return UpgradeCertificates.verify(
        certificate, trusted, Optional.of(source), environment.verifier());
  }

  /** Durably stores an upgrade certificate, the proof that an upgrade was approved. */
  public void storeCertificate(UpgradeCertificate certificate) {
    certificates.save(certificate);
    environment.disk().syncDirectory(environment.home().certificates());
  }

  /**
   * Stores the certificate that proves an upgrade's approval. Then rebuilds the new Alpha and Delta
   * genesis blocks and compares them with the approved proposal.
   */
  public RebuiltPair storeCertificateAndRebuild(Upgrade upgrade) {
    try {
      storeCertificate(upgrade.requireCertificate());
      return rebuildGenesis(upgrade.source(), upgrade.terms());
    } catch (DiskFailure failure) {
      return new RebuiltPair.Obstructed(toObstacleOrThrow(failure));
    }
  }

  /**
   * Writes the files that the upgrade's new Alpha and Delta chains need before they can start.
   * Returns the reason why the upgrade is blocked, or empty on success.
   */
  public Optional<Obstacle> writeTargetFiles(Upgrade upgrade) {
    try {
      return switch (rebuildGenesis(upgrade.source(), upgrade.terms())) {
        case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
        case RebuiltPair.Ready ready -> writeTargetFiles(upgrade, ready.pair());
      };
    } catch (DiskFailure failure) {
      return Optional.of(toObstacleOrThrow(failure));
    }
  }

  /**
   * Called at startup for an upgrade whose new chains were already started. Writes the upgrade
   * certificate, the new genesis and {@code chains/current} again if they are missing. A missing
   * signing state is never recreated, because that could lead to double signing.
   *
   * @throws StoreDamage if a signing state of the new chains is missing
   */
  public void restoreMissingFiles(Upgrade upgrade) {
    storeCertificate(upgrade.requireCertificate());
    signing.identity().ifPresent(key -> signing.requireSignStates(upgrade, key));
    rebuildAndWriteGenesisIfMissing(upgrade)
        .ifPresent(
            obstacle -> {
              throw new UnsafeState(
                  "the genesis of "
                      + upgrade.target()
                      + " is missing and cannot be rebuilt: "
                      + obstacle.sentence());
            });
    writeCurrentPairIfNewer(upgrade.target());
  }

  /**
   * Returns whether this home began on later chains than an upgrade's, with the journal of a
   * cluster of release 0.4.0.
   */
  boolean hasJoinedAfter(Upgrade upgrade) {
    return !directory(upgrade.target()).exists()
        && pointer.read().filter(here -> here.isLaterThan(upgrade.target())).isPresent();
  }

  /**
   * Rebuilds and stores the genesis of the upgrade's new chains if this home lacks it. That can
   * happen if the validator runs on several machines and a different machine carried out the
   * upgrade. Returns the obstacle, if any.
   */
  private Optional<Obstacle> rebuildAndWriteGenesisIfMissing(Upgrade upgrade) {
    if (directory(upgrade.target()).exists()) {
      return Optional.empty();
    }
    return switch (rebuildGenesis(upgrade.source(), upgrade.terms())) {
      case RebuiltPair.Ready ready -> {
        directory(upgrade.target()).createIfAbsent(ready.pair());
        yield Optional.empty();
      }
      case RebuiltPair.Obstructed obstructed -> Optional.of(obstructed.obstacle());
    };
  }

  /**
   * Records in the signing state that this validator must never sign on the old Alpha chain above
   * the height at which the upgrade was approved. Call this only while no chain is running. On a
   * running chain, the chain's signer makes this change itself.
   */
  void writeAlphaLastSignableHeight(Upgrade upgrade) {
    if (environment.keys().isPresent()) {
      signing.forbidSigningAbove(
          upgrade.source().chain(ChainKind.ALPHA), upgrade.activationHeight());
    }
  }

  public GenesisPair readVerifiedGenesis(GenesisPairId pair) {
    GenesisPair genesis =
        directory(pair)
            .readGenesis()
            .orElseThrow(
                () -> new UnsafeState("the genesis of " + pair + " is missing from its directory"));
    Optional<Rejection> broken = GenesisGenerator.check(genesis);
    if (broken.isPresent()) {
      throw new StoreDamage(environment.home().genesis(pair), 0, broken.get().sentence());
    }
    return genesis;
  }

  /**
   * Returns the genesis hash of the upgrade's new Delta chain, read from the stored genesis.
   *
   * @throws StoreDamage if that genesis does not refer to the genesis of the new Alpha chain
   */
  public Hash readDeltaGenesisHash(Upgrade upgrade) {
    return readVerifiedGenesis(upgrade.target()).delta().hash();
  }

  /**
   * Returns this validator's signature over the genesis hashes of the upgrade's new chains, if it
   * has made one.
   */
  public Optional<SignedAttestation> readAttestation(Upgrade upgrade) {
    return signing.readAttestation(upgrade);
  }

  /**
   * Writes the last files of an upgrade to mainnet, so that the mainnet build of adn can take over
   * the home directory. They include {@code upgrade-info.json} and {@code chains/current}, which
   * names the chains to run. Returns the reason for a failure, or empty on success.
   */
  public Optional<Obstacle> writeMainnetHandoverFiles(Upgrade upgrade) {
    try {
      storeCertificate(upgrade.requireCertificate());
      Optional<Obstacle> missing = rebuildAndWriteGenesisIfMissing(upgrade);
      if (missing.isPresent()) {
        return missing;
      }
      AtomicFile info = new AtomicFile(environment.disk(), environment.home().upgradeInfo());
      Bytes content = UpgradeInfo.encodeJson(upgrade);
      if (info.read(INFO_LIMIT).filter(content::equals).isEmpty()) {
        info.replace(content);
      }
      // This comes last, because from now on only the mainnet build starts in this home.
      writeCurrentPairIfNewer(upgrade.target());
      return Optional.empty();
    } catch (DiskFailure failure) {
      return Optional.of(toObstacleOrThrow(failure));
    }
  }

  private Optional<Obstacle> writeTargetFiles(Upgrade upgrade, GenesisPair pair) {
    Optional<Signer> signer = signing.findTargetSigner(upgrade);
    if (signer.isPresent()) {
      Optional<Obstacle> obstacle = signing.attestIfGovernor(upgrade, pair, signer.get());
      if (obstacle.isPresent()) {
        return obstacle;
      }
    }
    // Keys outside the target committee need signing states too, or the next start would mistake
    // the disk for an older copy.
    Optional<Obstacle> disabled =
        signing.identity().flatMap(key -> signing.createSignStates(upgrade, key));
    if (disabled.isPresent()) {
      return disabled;
    }
    directory(upgrade.target()).createIfAbsent(pair);
    environment.disk().syncDirectory(environment.home().pair(upgrade.target()));
    if (upgrade.isMainnetHandover()) {
      // Test the disk now. The last files are written after HandedOver, when an obstacle can no
      // longer be journaled.
      probe.run(1);
    } else {
      writeCurrentPairIfNewer(upgrade.target());
    }
    return Optional.empty();
  }

  private void writeCurrentPairIfNewer(GenesisPairId pair) {
    // Never set chains/current to an older pair. Certificates may already have led the node to a
    // later pair.
    pointer.pointAtUnless(to -> to.equals(pair) || to.isLaterThan(pair), pair);
    environment.disk().syncDirectory(environment.home().chains());
  }

  private ChainDirectory directory(GenesisPairId pair) {
    return new ChainDirectory(environment.disk(), environment.home(), pair);
  }

  /**
   * Converts a disk failure, such as a full disk, to an obstacle that blocks the upgrade until a
   * retry succeeds. A failed sync, or a failed write of the signing state, is rethrown and stops
   * the node, because the content on disk is then unknown.
   */
  private Obstacle toObstacleOrThrow(DiskFailure failure) {
    if (failure.isSyncFailure() || failure.mayHaveLostWrites()) {
      throw failure;
    }
    return logAndConvertToObstacle(failure);
  }

  private Obstacle logAndConvertToObstacle(DiskFailure failure) {
    LogCode.STORAGE_WRITE_FAILED.log("the upgrade cannot use the disk: {}", failure.getMessage());
    return Obstacles.ofDiskFailure(environment.home(), failure);
  }
}
