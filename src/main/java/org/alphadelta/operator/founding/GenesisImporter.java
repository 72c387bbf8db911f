package org.alphadelta.operator.founding;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.operator.access.ProgressDisplay;
import org.alphadelta.operator.client.WrongPins;
import org.alphadelta.protocol.genesis.AccountsRoot;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.Approvals;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.snapshot.StateFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.HomeStates;
import org.alphadelta.storage.signing.SigningOrigin;

/**
 * Copies the genesis blocks of Alpha and Delta from a file into the home of a stopped node.
 *
 * <p>The importer verifies both blocks before it signs anything, and every write is idempotent. It
 * writes, in this order: the initial accounts, the signing state of both chains, the node's
 * signature over the genesis hashes if it is a governor, and a cached copy of the blocks. At its
 * next start, the node records the import in its journal and creates the chain directories.
 *
 * <p>The genesis of an upgrade is not signed here, because its proposal may lapse. The node accepts
 * and attests it once the upgrade is proven. Until then, another import replaces it.
 */
public final class GenesisImporter {
  /**
   * The genesis that the home now has.
   *
   * @param role empty unless the home's validator is in the committee
   * @param isAttested whether this governor has signed the genesis hashes
   */
  public record Result(GenesisPairId pair, Optional<Role> role, boolean isAttested) {}

  private final Disk disk = new FileDisk();
  private final Path file;
  private final Optional<Path> givenPins;
  private final OperatorShell shell;

  /** Reads nothing yet. {@code givenPins} is a pin file for a home that has none. */
  public GenesisImporter(Path file, Optional<Path> givenPins, OperatorShell shell) {
    this.file = file;
    this.givenPins = givenPins;
    this.shell = shell;
  }

  /**
   * Imports the file. Fails with exit code 3 if it does not fit the home's network, pins or
   * genesis.
   */
  public Result importInto(HomeLayout existing, NodeConfig config, ProgressDisplay progress)
      throws IOException, ConfigException, KeyFileException {
    Pins pins = resolvePins(config);
    GenesisPair pair = InputFile.read(file, GenesisPair.CODEC);
    NetworkId network = HomeFiles.readCurrentNetwork(config);
    if (pair.id().network() != network) {
      throw OperatorError.no(
          lenientFormat(
              "%s is a genesis of %s, but this home is for %s.",
              file, pair.id().network(), network));
    }
    WrongPins.requireMatch(file, pair, pins, givenPins.orElse(existing.pins()));
    Optional<Rejection> unknown = pair.checkRulesVersionSupported();
    if (unknown.isPresent()) {
      throw new OperatorError(ExitCode.WRONG_BUILD, file + ": " + unknown.get().message());
    }
    Optional<ValidatorId> validator =
        config.role() == NodeConfig.NodeRole.OBSERVER
            ? Optional.empty()
            : Optional.of(HomeFiles.readValidatorId(config));
    HomeLock lock = HomeFiles.lock(existing);
    try {
      requireNoOtherGenesis(existing, pair, pins);
      HomeFiles.convert(existing, shell);
      List<AccountsRoot> missing =
          GenesisAccounts.of(pair, GenesisAccounts.stateFilesBeside(file), progress)
              .verifyAndCopy(Optional.of(new StateFiles(disk, existing.state())));
      if (!FileStatus.exists(existing.pins())) {
        HomeFiles.createFile(
            existing.pins(), PinFile.format(pins.withGenesisIfAbsent(pair.id())), false);
      }
      if (isOfUpgrade(pair)) {
        shell.printNote(
            "note: the node will use this genesis once its peers prove the upgrade. A governor attests it then.");
      }
      Optional<Role> role = validator.flatMap(id -> findRole(existing, pair, id));
      boolean attests = !isOfUpgrade(pair) && role.equals(Optional.of(Role.GOVERNOR));
      Optional<HomeSigning> own = HomeFiles.findHomeSigning(config);
      Optional<SignedAttestation> attestation =
          own.isPresent() ? startSigning(config, own.get(), pair, attests) : Optional.empty();
      if (config.hasSeparateSigner()) {
        var unused =
            new HomeStates.Stubs(disk, existing, validator.orElseThrow())
                .tryCreate(pair.id(), false);
      }
      if (config.hasBuiltInSigner() && !isOfUpgrade(pair)) {
        Approvals.recordCommand(
            SignerHome.of(existing.builtInSigner()), Permission.forGenesis(pair.id()));
      } else if (attests && config.hasSeparateSigner()) {
        shell.printNote(
            "note: the node will ask its signer to attest this genesis, which needs the approval of the signer's operator.");
      }
      missing.forEach(
          one ->
              shell.printNote(
                  "note: the state directory next to the genesis file does not contain "
                      + one
                      + ". The node will download them from its peers."));
      new GenesisCache(disk, existing, cached -> Optional.empty())
          .write(new CachedGenesis(pair, List.of()));
      return new Result(pair.id(), role, attestation.isPresent());
    } finally {
      lock.close();
    }
  }

  /** Returns the home's pins or, if it has none, those of {@code --pins}. */
  private Pins resolvePins(NodeConfig config) throws ConfigException {
    Path own = config.home().pins();
    if (!FileStatus.exists(own)) {
      return PinFile.read(
          givenPins.orElseThrow(
              () ->
                  OperatorError.usage(
                      config.home()
                          + " has no pin file yet. Check the governors in "
                          + file.resolveSibling("pins.json")
                          + ", and name that file with --pins.")));
    }
    Pins pins = HomeFiles.readPins(config);
    if (givenPins.isPresent() && !arePinsEquivalent(PinFile.read(givenPins.get()), pins)) {
      throw OperatorError.usage(
          givenPins.get()
              + " differs from the home's pin file. To change whom the node trusts, replace "
              + own
              + " yourself.");
    }
    return pins;
  }

  /** An earlier import may have added the genesis hashes to the home's copy. */
  private static boolean arePinsEquivalent(Pins given, Pins own) {
    return own.genesis()
        .filter(given::matchesGeneration)
        .map(given::withGenesisIfAbsent)
        .orElse(given)
        .equals(own);
  }

  /**
   * Fails with exit code 3 if the node already has a different genesis. Only an upgrade can replace
   * a genesis.
   */
  private void requireNoOtherGenesis(HomeLayout layout, GenesisPair pair, Pins pins) {
    Optional<GenesisPairId> current = new ChainPointer(disk, layout).read();
    GenesisCache cache =
        new GenesisCache(
            disk,
            layout,
            cached ->
                isOfUpgrade(cached.pair()) || !pins.matchesGeneration(cached.pair().id())
                    ? Optional.empty()
                    : GenesisGenerator.check(
                        cached.pair(),
                        new Pins(pins.network(), pins.generation(), pins.governors())));
    Optional<GenesisPairId> cached =
        switch (cache.readOrQuarantine()) {
          case GenesisCache.Absent absent -> Optional.empty();
          case GenesisCache.Valid valid ->
              Optional.of(valid.genesis())
                  .filter(held -> !isUnprovenUpgradeGenesis(layout, held))
                  .map(held -> held.pair().id());
          case GenesisCache.Damaged damaged -> {
            shell.printNote(
                lenientFormat(
                    "genesis.cache is damaged and was moved to %s: %s",
                    damaged.quarantined(), damaged.reason()));
            yield Optional.empty();
          }
        };
    Optional<GenesisPairId> other =
        current.or(() -> cached).filter(found -> !found.equals(pair.id()));
    if (other.filter(found -> isOfUpgrade(pair) && pair.id().isLaterThan(found)).isPresent()) {
      throw OperatorError.no(
          lenientFormat(
              "%s has the earlier genesis %s. To follow the upgrade to %s, keep the home's old pin file, start the node, and run 'adn upgrade follow'.",
              layout.root(), other.get(), pair.id()));
    }
    if (other.isPresent()) {
      throw OperatorError.no(
          lenientFormat(
              "%s already has the genesis %s. To import %s, use a new home.",
              layout.root(), other.get(), pair.id()));
    }
  }

  private static boolean isOfUpgrade(GenesisPair pair) {
    return pair.alpha().header().predecessor().isPresent();
  }

  /** Returns whether this is the genesis of an upgrade of which the home holds no proof. */
  private boolean isUnprovenUpgradeGenesis(HomeLayout layout, CachedGenesis held) {
    return isOfUpgrade(held.pair())
        && held.attestations().isEmpty()
        && new CertificateStore(disk, layout).readAll().isEmpty();
  }

  /** Creates the signing states, and attests. A key from elsewhere must be recovered first. */
  private Optional<SignedAttestation> startSigning(
      NodeConfig config, HomeSigning state, GenesisPair pair, boolean attests)
      throws KeyFileException {
    HomeLayout layout = config.home();
    if (!state.readHistory().knowsAllSignatures() && !disk.exists(layout.genesisCache())) {
      shell.printNote("note: " + SigningOrigin.recoveryAdvice(layout));
      return Optional.empty();
    }
    state.requireMaySign();
    try (HomeSigner signer = new HomeSigner(state)) {
      if (!signer.tryCreate(pair.id(), new ChainDirectory(disk, layout, pair.id()).exists())) {
        throw OperatorError.safetyStop(SigningOrigin.recoveryAdvice(layout, pair.id()));
      }
      return attests
          ? HomeFiles.readValidatorKeys(config)
              .findSignerIn(pair.committee())
              .flatMap(key -> attest(layout, pair, signer.guard(key)))
          : Optional.empty();
    }
  }

  private Optional<SignedAttestation> attest(
      HomeLayout layout, GenesisPair pair, Signer validator) {
    return switch (AttestationSlot.attest(disk, layout, pair, validator)) {
      case AttestationSlot.Recorded recorded -> Optional.of(recorded.attestation());
      case AttestationSlot.KeyMissing missing -> Optional.empty();
      case AttestationSlot.Refused refused -> throw alreadyAttestedError(refused.earlier(), pair);
    };
  }

  private static OperatorError alreadyAttestedError(SignedAttestation earlier, GenesisPair pair) {
    return OperatorError.safetyStop(
        lenientFormat(
            "Refusing to attest %s: this governor has already attested %s. A governor may attest"
                + " only one genesis per network and generation.",
            pair.id(), earlier.attestation().pair()));
  }

  /** The genesis may name any key of this home's validator, also one that only its signer has. */
  private static Optional<Role> findRole(
      HomeLayout layout, GenesisPair pair, ValidatorId validator) {
    return layout.validatorKeyFiles().readPublicKeys().stream()
        .flatMap(key -> pair.committee().role(key).stream())
        .findFirst()
        .or(() -> pair.committee().key(validator).flatMap(pair.committee()::role));
  }
}
