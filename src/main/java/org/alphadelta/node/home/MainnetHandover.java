package org.alphadelta.node.home;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.Comparator.comparing;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.HashChain;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.node.config.ConfigLoader;
import org.alphadelta.protocol.genesis.Dispute;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.KnownHistories;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisCache;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.genesis.TrustStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.JournalAnchorFile;

/**
 * Prepares a home for the mainnet build of adn, after another build has carried out an upgrade to
 * mainnet and exited. The mainnet genesis is trusted only if upgrade certificates lead to it from
 * the governors that the operator trusts (listed in {@code pins.json}).
 *
 * <p>The data of earlier networks moves to {@link HomeLayout#archive}. The archive may be on
 * another volume, so it is assembled in place. First the mainnet chains get their inherited
 * accounts, and the pin file, certificates, parameter files and states are copied. Then the journal
 * is moved, and then the old chains. The archive's {@code chains/current} is written last, and
 * marks it as complete. {@code signing/} stays in place, and named admin tokens end. Every step can
 * be repeated after a crash.
 *
 * <p>The caller must hold the home's lock and must have checked its files.
 */
public record MainnetHandover(Disk disk, HomeLayout home, SignatureVerifier verifier) {
  /** The only network to which an upgrade leads through a handover. */
  public static final NetworkId TARGET = NetworkId.MAINNET;

  private static final int CONFIGURATION_LIMIT = 1 << 20;

  /**
   * Returns the mainnet chains that a home runs, or empty if it has none or runs another network.
   */
  public static Optional<GenesisPairId> findMainnetPair(Disk disk, HomeLayout home) {
    return new ChainPointer(disk, home).readIfIntact().filter(pair -> pair.network() == TARGET);
  }

  /**
   * Returns the mainnet genesis of a home that has lost {@code chains/current}, or all of {@code
   * chains/}, since its handover. The caller must restore them, because {@code adn.network} would
   * otherwise count again. This method writes nothing.
   */
  public Optional<GenesisPair> findGenesisOfLostChains() {
    if (GenesisFiles.read(disk, home).current().isPresent()) {
      return Optional.empty();
    }
    return genesisCache(home)
        .readUnverified()
        .map(CachedGenesis::pair)
        .or(() -> HomePins.findPairToStart(home).map(this::readGenesis))
        .filter(genesis -> genesis.id().network() == TARGET)
        .filter(
            genesis ->
                new CertificateStore(disk, home)
                    .readAll().stream()
                        .anyMatch(
                            one ->
                                UpgradeCertificates.successor(one.terms()).equals(genesis.id())));
  }

  /**
   * Verifies that upgrade certificates lead from the trusted governors {@code pinned} to the
   * mainnet chains {@code pair}. Then moves the data of earlier networks to the archive, unless
   * that is already done. Returns the mainnet governors.
   *
   * @param nowMillis the time, in milliseconds since 1970; see {@link MainnetHandoverAccounts}
   * @throws StoreDamage if the home's certificates do not lead to {@code pair}, or if the validator
   *     has attested a different mainnet genesis
   * @throws OperatorError if the archive's directory is in use or a volume has too little space
   */
  public Pins verifyAndArchiveOldChains(
      Pins pinned,
      GenesisPairId pair,
      Optional<ValidatorKeys> keys,
      Retention retention,
      long nowMillis) {
    GenesisPair genesis = readGenesis(pair);
    Pins proven = derivePins(pinned, pair);
    Optional<Rejection> wrong = GenesisGenerator.check(genesis, proven);
    if (wrong.isPresent()) {
      throw new StoreDamage(home.genesis(pair), 0, wrong.get().sentence());
    }
    List<GenesisPair> earlier = readEarlierPairs(genesis);
    if (!earlier.isEmpty()) {
      requireArchivePossible(earlier);
      keys.flatMap(held -> held.findSignerIn(genesis.committee()))
          .ifPresent(key -> attestIfGovernor(genesis, key));
      // The cache gets the mainnet genesis after this step, and before any source chain is moved.
      if (genesis.alpha().header().inheritsAccounts()
          && readCachedPairId().filter(pair::equals).isEmpty()) {
        new MainnetHandoverAccounts(disk, home, verifier)
            .copyFromSource(genesis, earlier.getLast(), retention, nowMillis);
      }
      moveEarlierChainsToArchive(genesis, earlier);
    }
    if (isArchiveUnfinished()) {
      writeArchiveConfigAndPointer(genesis);
    }
    return proven;
  }

  /** Returns whether {@link #verifyAndArchiveOldChains} will move any chains. */
  public boolean hasChainsToArchive(GenesisPairId pair) {
    return !readEarlierPairs(readGenesis(pair)).isEmpty();
  }

  /**
   * Returns the id of the Alpha and Delta chains that {@code adn start --archive} serves from this
   * home. These are normally the home's current chains. If the home was upgraded to mainnet but its
   * old chains are not archived yet, they are the chains that ran before the upgrade.
   */
  public Optional<GenesisPairId> findPairForArchiveMode() {
    return findMainnetPair(disk, home)
        .filter(pair -> !isArchiveUnfinished())
        .flatMap(pair -> readEarlierPairs(readGenesis(pair)).reversed().stream().findFirst())
        .map(GenesisPair::id)
        .or(() -> new ChainPointer(disk, home).read());
  }

  /**
   * Returns the id of the Alpha and Delta genesis in the file {@code genesis.cache}, or empty if
   * that file holds no valid genesis. After an upgrade, the home may also have a newer genesis.
   */
  public Optional<GenesisPairId> readCachedPairId() {
    return genesisCache(home).readOrQuarantine() instanceof GenesisCache.Valid valid
        ? Optional.of(valid.genesis().pair().id())
        : Optional.empty();
  }

  /** Like {@link #provePins}, and records those upgrades as part of the home's own history. */
  public Pins derivePins(Pins pinned, GenesisPairId pair) {
    Pins proven = provePins(pinned, pair);
    if (!pinned.matchesGeneration(pair)) {
      // The node runs with the returned pins, and must go on serving the certificates before them.
      new TrustStore(disk, home, pinned, verifier)
          .updateAndSave(known -> known.withUpgradesConfirmedUpTo(pair.chain(ChainKind.ALPHA)));
    }
    return proven;
  }

  /**
   * Returns the governors of the chain pair {@code pair}. It starts from {@code pinned}, the
   * governors that the operator trusts, and follows the home's upgrade certificates from one
   * upgrade to the next. It writes nothing.
   *
   * @throws StoreDamage if no certificates lead to {@code pair}, or if two certificates contradict
   *     each other
   */
  public Pins provePins(Pins pinned, GenesisPairId pair) {
    if (pinned.matchesGeneration(pair)) {
      return pinned;
    }
    Trust trust = new TrustStore(disk, home, pinned, verifier).get();
    return trust
        .upgradesFromPinnedGeneration()
        .findPrefixTo(pair)
        .map(Succession::newestPins)
        .filter(governors -> governors.isCompatibleWithPinnedGenesis(pair))
        .orElseThrow(
            () ->
                unprovenError(
                    trust
                        .findDispute()
                        .map(Dispute::message)
                        .orElse(describeMissingCertificates(pinned, pair))));
  }

  private static String describeMissingCertificates(Pins pinned, GenesisPairId pair) {
    return lenientFormat(
        "no chain of upgrade certificates leads from the pinned governors of %s g%s to %s",
        pinned.network(), pinned.generation(), pair);
  }

  private StoreDamage unprovenError(String what) {
    return new StoreDamage(home.certificates(), 0, what);
  }

  private GenesisPair readGenesis(GenesisPairId pair) {
    return new ChainDirectory(disk, home, pair)
        .readGenesis()
        .orElseThrow(
            () ->
                new StoreDamage(
                    home.genesis(pair),
                    0,
                    "the file is missing; it should hold the genesis of " + pair));
  }

  /**
   * Returns the genesis of the chains to archive: all Alpha and Delta chains in this home that are
   * not on the same network as {@code now}. The chains that were upgraded to {@code now} come last
   * in the list.
   */
  private List<GenesisPair> readEarlierPairs(GenesisPair now) {
    return readEarlierPairs(now, home);
  }

  private List<GenesisPair> readEarlierPairs(GenesisPair now, HomeLayout in) {
    Optional<?> predecessor = now.alpha().header().predecessor();
    return ChainDirectory.readAllPairs(disk, in).stream()
        .filter(pair -> pair.id().network() != now.id().network())
        .sorted(comparing(pair -> predecessor.filter(pair.alpha().hash()::equals).isPresent()))
        .toList();
  }

  /**
   * If this validator is a mainnet governor, signs the mainnet genesis hashes so that joining nodes
   * can trust them. This happens here, in the mainnet build of adn, because the build that carried
   * out the upgrade does not sign for mainnet.
   */
  private void attestIfGovernor(GenesisPair genesis, Signer key) {
    boolean governor =
        genesis.committee().role(key.publicKey()).filter(role -> role == Role.GOVERNOR).isPresent();
    GenesisPairId id = genesis.id();
    if (governor
        && AttestationSlot.attest(disk, home, genesis, key)
            instanceof AttestationSlot.Refused refused) {
      throw new StoreDamage(
          home.attestation(id.network().number(), id.generation(), key.publicKey()),
          0,
          lenientFormat(
              "this governor has already attested %s and must not attest %s",
              refused.earlier().attestation().pair(), id));
    }
  }

  /**
   * Returns why the journal and these chains could not be moved to the archive now, as a sentence
   * that says what to do. Returns empty if they could.
   */
  public static Optional<OperatorError> findArchiveProblem(
      Disk disk, HomeLayout home, List<GenesisPairId> pairs) {
    HomeLayout archive = home.archive();
    if (disk.exists(archive.currentPairFile())) {
      return Optional.of(
          OperatorError.usage(
              archive.root() + " already holds an archive. Move its content somewhere else."));
    }
    long chains =
        pairs.stream()
            .mapToLong(
                pair -> new FileTree(disk, home.pair(pair)).bytesNeededToMoveTo(archive.pair(pair)))
            .sum();
    long journal = new FileTree(disk, home.journal()).bytesNeededToMoveTo(archive.journal());
    long neededMib = ((chains + journal) >> 20) + FreeSpaceCheck.FLOOR_MIB;
    long freeMib = Volumes.freeBytes(archive.chains()) >> 20;
    return freeMib >= neededMib
        ? Optional.empty()
        : Optional.of(
            new OperatorError(
                ExitCode.NO_ROOM,
                lenientFormat(
                    "the disk of %s has %s MiB free, but archiving the old chains needs %s MiB."
                        + " Free some space, or make that directory a link to a larger volume.",
                    archive.root(), freeMib, neededMib)));
  }

  private void requireArchivePossible(List<GenesisPair> earlier) {
    Optional<OperatorError> problem =
        findArchiveProblem(disk, home, earlier.stream().map(GenesisPair::id).toList());
    if (problem.isPresent()) {
      throw problem.get();
    }
  }

  private boolean isArchiveUnfinished() {
    return disk.exists(home.archive().pins()) && !disk.exists(home.archive().currentPairFile());
  }

  /** The configuration comes late, because it makes the archive a home that a node can start in. */
  private void writeArchiveConfigAndPointer(GenesisPair now) {
    HomeLayout archive = home.archive();
    List<GenesisPair> archived = readEarlierPairs(now, archive);
    if (!archived.isEmpty()) {
      ConfigLoader.listIncludes(home).stream()
          .filter(file -> file.startsWith(home.config().resolveSibling(".").normalize()))
          .forEach(file -> copy(file, archive.root().resolve(home.root().relativize(file))));
      copy(home.config(), archive.config());
      new ChainPointer(disk, archive).pointAt(archived.getLast().id());
    }
  }

  private void moveEarlierChainsToArchive(GenesisPair now, List<GenesisPair> earlier) {
    HomeLayout archive = home.archive();
    GenesisPair last = earlier.get(earlier.size() - 1);
    disk.mkdirs(archive.chains());
    new FormatFile(archive).writeIfAbsent(disk);
    new FormatFile(archive).raiseToCurrent(disk); // An earlier release may have begun the move.
    copy(home.pins(), archive.pins());
    CertificateStore proofs = new CertificateStore(disk, archive);
    new CertificateStore(disk, home).readAll().forEach(proofs::save);
    Stream.concat(earlier.stream(), Stream.of(now))
        .forEach(
            pair -> new SnapshotFiles(disk, home).copy(pair, new SnapshotFiles(disk, archive)));
    disk.read(home.committeeHistoriesFile(), KnownHistories.MAX_BYTES)
        .ifPresent(
            content -> new AtomicFile(disk, archive.committeeHistoriesFile()).replace(content));
    copyParameters(archive);
    endAdminTokensOfEarlierNetwork(disk, home);
    archiveJournal(archive);
    genesisCache(archive).write(new CachedGenesis(last, List.of()));
    genesisCache(home).write(new CachedGenesis(now, List.of()));
    for (GenesisPair pair : earlier) {
      for (ChainKind kind : ChainKind.values()) {
        archiveMempool(pair.id().chain(kind));
      }
      new FileTree(disk, home.pair(pair.id())).moveTo(archive.pair(pair.id()));
    }
  }

  /**
   * Deletes the named admin tokens of a home that is about to run mainnet, if it has a genesis of
   * an earlier network, or none that shows its network. A token for test credits must not spend
   * real ones, or govern mainnet.
   */
  public static void endAdminTokensOfEarlierNetwork(Disk disk, HomeLayout home) {
    if (disk.exists(home.adminTokens()) && !GenesisFiles.read(disk, home).showsOnly(TARGET)) {
      LogCode.HTTP_TOKENS_ENDED.log(
          "the named admin tokens have ended with the handover. Create those that mainnet needs with 'adn token create'.");
      new AtomicFile(disk, home.adminTokens()).delete();
      disk.syncDirectory(home.root());
    }
  }

  /** Makes a home without chains a mainnet home. It must have the certificates that lead there. */
  public static void moveEmptyHome(Disk disk, HomeLayout home, GenesisPair mainnet) {
    endAdminTokensOfEarlierNetwork(disk, home);
    // A start takes chains without an anchor for a home that has lost its journal.
    if (disk.list(home.journal()).isEmpty() && !disk.exists(home.journalAnchor())) {
      JournalAnchorFile.create(disk, home, JournalAnchor.EMPTY.canonical()).close();
    }
    new GenesisCache(disk, home, cached -> Optional.empty())
        .write(new CachedGenesis(mainnet, List.of()));
    new ChainDirectory(disk, home, mainnet.id()).createIfAbsent(mainnet);
    new ChainPointer(disk, home).pointAt(mainnet.id());
  }

  /** Lets the archive node tell clients which of their transactions the upgrade has dropped. */
  private void archiveMempool(ChainId chain) {
    if (disk.exists(home.mempool(chain))) {
      disk.mkdirs(home.archive().mempools());
      new FileTree(disk, home.mempool(chain)).moveTo(home.archive().mempool(chain));
    }
  }

  /**
   * Copies the genesis parameter files to the archive. A validator that is behind needs these files
   * to carry out the upgrade. Mainnet nodes refuse its connection, so it can fetch them only from a
   * node that serves the archive.
   */
  private void copyParameters(HomeLayout archive) {
    ParameterStore files = new ParameterStore(disk, home);
    for (Cid cid : files.list()) {
      if (files.read(cid) instanceof ParameterStore.Found(Bytes content)) {
        new ParameterStore(disk, archive).write(content);
      }
    }
  }

  private GenesisCache genesisCache(HomeLayout of) {
    return new GenesisCache(disk, of, cached -> Optional.empty());
  }

  /**
   * Moves the journal to the archive. Before the move, the last record hash of each stream is saved
   * in {@code signing/journal.anchor}, so that the new mainnet journal can record where the old
   * journal ended. This method can be repeated after a crash.
   */
  private void archiveJournal(HomeLayout archive) {
    if (!disk.list(home.journal()).isEmpty()) {
      List<HashChain> links = JournalRepair.readStreamEnds(home.journal());
      try (JournalAnchorFile anchor = JournalAnchorFile.open(disk, home).orElseThrow()) {
        anchor.replace(JournalAnchor.emptySuccessorOf(links).canonical());
      }
      new FileTree(disk, home.journal()).moveTo(archive.journal());
    }
    new JournalRepair(disk, archive).resetAnchor();
  }

  private void copy(Path from, Path to) {
    // Configuration files may be mounted read-only.
    new ReadOnlyDisk()
        .read(from, CONFIGURATION_LIMIT)
        .ifPresent(content -> new AtomicFile(disk, to).replace(content));
  }
}
