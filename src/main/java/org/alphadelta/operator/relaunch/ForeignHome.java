package org.alphadelta.operator.relaunch;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.io.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.genesis.StopReport;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.storage.chain.ChainStart;
import org.alphadelta.storage.chain.HomeView;
import org.alphadelta.storage.chain.InheritedStores;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.AttestationFile;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * Opens the chains of a home that anybody may have written, for a relaunch
 * (docs/design.md#relaunch). Trust begins at the founder's pin file, as a wallet's does. The home
 * supplies only proofs, and stays as it is. Methods fail with exit code 3 if a proof is false, and
 * with 4 if the home lacks something.
 */
final class ForeignHome {
  private static final SignatureVerifier VERIFIER = Ed25519.verifier();
  private static final Disk READ_ONLY = new ReadOnlyDisk();

  private final HomeView view;
  private final Path pinFile;
  private final Pins pins;
  private final Map<Path, StopReport> reports;
  private final HomeLayout scratch;
  private final Closer closer;
  private final Map<ChainId, DeadChain> opened = new LinkedHashMap<>();

  /**
   * Reads the pin file, which must not be the home's.
   *
   * @param scratch an empty directory that takes the copies of the stores
   * @param closer closes those copies
   */
  ForeignHome(
      HomeLayout home, Path pinFile, Map<Path, StopReport> reports, Path scratch, Closer closer)
      throws ConfigException, IOException {
    this.view = new HomeView(home);
    this.pinFile = pinFile;
    this.pins = PinFile.read(pinFile);
    this.reports = reports;
    this.scratch = new HomeLayout(scratch);
    this.closer = closer;
    if (pinFile.toAbsolutePath().normalize().startsWith(home.root())
        || pinFile.toRealPath().startsWith(home.root().toRealPath())) {
      throw OperatorError.usage(
          pinFile
              + " is part of the home that it should verify. Give --old-pins a file from a source that you trust.");
    }
  }

  /** Returns the refusal of a home whose content is false or damaged. */
  static OperatorError forgedHomeError(String why) {
    return OperatorError.no(
        "The old home is forged or damaged: "
            + why.replaceFirst("\\.$", "")
            + ". Use another node's copy.");
  }

  private static void throwIfRejected(Optional<Rejection> rejection) {
    if (rejection.isPresent()) {
      throw forgedHomeError(rejection.get().sentence());
    }
  }

  private static OperatorError missingChainError() {
    return OperatorError.cannotTell(
        "The home that --old-home names lacks a chain. " + DeadNetwork.FETCH);
  }

  /** Returns the genesis of every generation in the home. None is verified. */
  List<GenesisPair> readUnverifiedPairs() {
    return view.readPairs();
  }

  /** Returns every chain that was opened, including the sources of inherited accounts. */
  Collection<DeadChain> openedChains() {
    return opened.values();
  }

  /** Returns the newest pair that has a block, or for {@code remaining} the newest with a split. */
  GenesisPair newestPairWithBlockOrSplit(boolean remaining) {
    return readUnverifiedPairs().stream()
        .filter(pair -> remaining ? hasSplit(pair) : hasBlock(pair))
        .max(Comparator.comparing(GenesisPair::id, GenesisPairId.BY_SUCCESSION))
        .orElseThrow(
            () ->
                remaining
                    ? OperatorError.cannotTell(
                        "The founding file has restart.stayers, but no upgrade has split the chains of the old home. Remove that line, or use a remaining validator's home.")
                    : missingChainError());
  }

  private boolean hasSplit(GenesisPair pair) {
    return view.hasStore(pair.id(), ChainKind.ALPHA)
        && StoredBlocks.readSplit(view.home().blocks(pair.id(), ChainKind.ALPHA)).isPresent();
  }

  private boolean hasBlock(GenesisPair pair) {
    return Stream.of(ChainKind.values())
        .anyMatch(
            kind ->
                (view.hasStore(pair.id(), kind)
                        && StoredBlocks.readHeight(view.home().blocks(pair.id(), kind)) > 0)
                    || !assembleCertificatesFromReports(pair.id().chain(kind), pair.committee())
                        .isEmpty());
  }

  private Stream<StopReport.ChainEnd> stopReportEntriesFor(ChainId chain) {
    return reports.values().stream()
        .flatMap(report -> report.chains().stream())
        .filter(end -> end.chain().equals(chain));
  }

  /** Returns the valid votes of a committee that the reports have on a chain. */
  List<SignedVote> reportedVotes(ChainId chain, Committee committee) {
    return stopReportEntriesFor(chain)
        .flatMap(end -> DeadChain.validVotes(end).stream())
        .filter(signed -> committee.contains(signed.vote().validator()))
        .toList();
  }

  /** Returns what a committee certifies on a chain, by the precommits of all reports together. */
  List<CommitCertificate> assembleCertificatesFromReports(ChainId chain, Committee committee) {
    return StopReport.groupPrecommits(reportedVotes(chain, committee).stream())
        .filter(group -> DeadChain.isQuorum(group, committee))
        .toList();
  }

  /**
   * Opens Alpha and Delta, and executes the next blocks that the reports certify. If Delta is to
   * inherit its accounts from a chain that has not closed yet, returns that chain in its place.
   *
   * @param remaining whether the chains go on after a split
   */
  List<DeadChain> openAndVerifyPair(GenesisPair pair, boolean remaining) throws IOException {
    LightClient client = createVerifiedClient(pair);
    for (UpgradeCertificate upgrade : client.upgrades()) {
      Stream.of(ChainKind.values()).forEach(kind -> requireNoFork(upgrade, kind));
    }
    DeadChain alpha = openAndVerifyChainCopy(client, ChainKind.ALPHA, Optional.empty(), remaining);
    return List.of(
        alpha, openAndVerifyChainCopy(client, ChainKind.DELTA, Optional.of(alpha), remaining));
  }

  /** Compares the reports with what the home still has of a chain that an upgrade has ended. */
  private void requireNoFork(UpgradeCertificate upgrade, ChainKind kind) {
    GenesisPairId source = UpgradeCertificates.source(upgrade);
    Optional<Path> store =
        view.hasStore(source, kind)
            ? Optional.of(view.home().blocks(source, kind))
            : Optional.empty();
    Map<Long, Hash> proven = new HashMap<>();
    if (kind == ChainKind.ALPHA) {
      upgrade.history().blocks().forEach(block -> proven.put(block.height(), block.hash()));
    }
    CommitteeHistory committees =
        store
            .map(blocks -> StoredBlocks.readCommittees(blocks, upgrade.founders()))
            .orElse(CommitteeHistory.of(upgrade.committee()));
    Optional<SplitProof> split = store.flatMap(StoredBlocks::readSplit);
    for (Committee signers : committees.committeesFrom(0)) {
      for (CommitCertificate other : assembleCertificatesFromReports(source.chain(kind), signers)) {
        long height = other.height();
        Optional<Hash> own =
            Optional.ofNullable(proven.get(height))
                .or(() -> store.map(at -> StoredBlocks.readHashes(at, Set.of(height)).get(height)));
        if (own.filter(hash -> !hash.equals(other.value())).isPresent()
            && committees.committeesFrom(height).contains(signers)
            && split.filter(at -> at.isBefore(height)).isEmpty()) {
          throw DeadChain.forkError("A stop report on " + source, kind, height);
        }
      }
    }
  }

  private LightClient createVerifiedClient(GenesisPair pair) {
    if (pins.isBeforePinnedGeneration(pair.id())) {
      throw pinsTooNewError(pair.id().toString());
    }
    List<UpgradeCertificate> upgrades = new CertificateStore(READ_ONLY, view.home()).readAll();
    return RemoteGenesis.verifyFromPins(
        view.home().root(),
        pair,
        Trust.of(pins).withCertificates(upgrades, VERIFIER),
        pinFile,
        pinned -> pinned.genesis().isEmpty(),
        () ->
            Stream.concat(
                    new AttestationFile(READ_ONLY, view.home(), pair.id()).read().stream(),
                    upgrades.stream().flatMap(upgrade -> upgrade.attestations().stream()))
                .filter(signed -> pins.matchesGeneration(signed.attestation().pair()))
                .toList());
  }

  private OperatorError pinsTooNewError(String needed) {
    return OperatorError.cannotTell(
        lenientFormat(
            "The last accounts are those of %s, but %s is newer and proves nothing about them. Give --old-pins the pin file from before that upgrade.",
            needed, pinFile));
  }

  private DeadChain openAndVerifyChainCopy(
      LightClient client, ChainKind kind, Optional<DeadChain> alpha, boolean remaining)
      throws IOException {
    GenesisPair pair = client.pair();
    Genesis genesis = pair.of(kind);
    ChainId id = pair.id().chain(kind);
    if (opened.containsKey(id)) {
      return opened.get(id);
    }
    Path copy = Files.createDirectories(scratch.blocks(pair.id(), kind));
    if (view.hasStore(pair.id(), kind)) {
      new AnyStore(new StoreFiles(view.home().blocks(pair.id(), kind))).copyForOpening(copy);
    } else if (genesis.header().inheritsAccounts()) {
      GenesisPair source =
          view.readGenesis(UpgradeCertificates.source(requireLastUpgradeCertificate(client)))
              .orElseThrow(ForeignHome::missingChainError);
      List<DeadChain> chains = openAndVerifyPair(source, false);
      if (kind == ChainKind.DELTA && chains.getLast().head().split().isEmpty()) {
        return chains.getLast();
      }
      var stores =
          new SourceAccounts.Stores(
              source.alpha(), chains.getFirst().store(), Optional.of(chains.getLast().store()));
      new InheritedStores(new FileDisk(), scratch)
          .createFromSource(
              pair, SourceAccounts.read(kind, stores).orElseThrow(ForeignHome::missingChainError));
    }
    LevelBlockStore store = LevelBlockStore.open(copy);
    closer.register(store::close);
    ChainOrigin origin =
        new ChainStart(store, new SnapshotFiles(READ_ONLY, view.home()))
            .openOrInitialize(pair.id(), genesis);
    DeadChain chain = new DeadChain(client, origin, store, alpha, remaining);
    opened.put(id, chain);
    reports.forEach(chain::addReportedVotesAndBlocks);
    Optional<Inheritance> inherited =
        store.height() == 0 && genesis.header().inheritsAccounts()
            ? Optional.of(verifyInheritance(pair, origin, store))
            : Optional.empty();
    chain.executeCertifiedBlocks();
    if (inherited.isPresent() && store.height() == 0) {
      requireConsistentSplit(inherited.get(), client);
    }
    throwIfRejected(pins.pinnedBlock(id).flatMap(pin -> pin.checkStore(id, store)));
    return chain;
  }

  /** Returns the certificate of the upgrade that has created a client's chains. */
  private UpgradeCertificate requireLastUpgradeCertificate(LightClient client) {
    if (client.upgrades().isEmpty()) {
      throw pinsTooNewError("the chains before " + client.pair().id());
    }
    return client.upgrades().getLast();
  }

  /** Before block 1, no header of a chain names the accounts that it has inherited. */
  private static Inheritance verifyInheritance(
      GenesisPair pair, ChainOrigin origin, LevelBlockStore store) {
    Inheritance proof =
        store
            .inheritance()
            .filter(one -> one.kind() == origin.chain().kind())
            .filter(one -> one.root().equals(origin.state().accountsRoot()))
            .orElseThrow(
                () ->
                    forgedHomeError(
                        "Nothing proves the accounts that " + origin.chain() + " inherits."));
    throwIfRejected(proof.check(pair, VERIFIER));
    return proof;
  }

  /** Keys that have left sign the split, so it must fit all else that is known of its chain. */
  private void requireConsistentSplit(Inheritance proof, LightClient client) {
    if (!(proof instanceof Inheritance.FromSource from)) {
      throw OperatorError.cannotTell(
          lenientFormat(
              "The old home has the certificate of %s block 1, but not the block. %s",
              proof.kind(), DeadNetwork.FETCH));
    }
    UpgradeCertificate upgrade = requireLastUpgradeCertificate(client);
    Header split = from.closing().orElse(from.activation()).header();
    ChainId source = UpgradeCertificates.source(upgrade).chain(proof.kind());
    if (!from.history().equals(upgrade.history()) || !split.chain().equals(source)) {
      throw forgedHomeError("Its inherited accounts are not from the certified upgrade.");
    }
    throwIfRejected(pins.pinnedBlock(source).flatMap(pin -> pin.checkBlock(split)));
    List<Hash> splits =
        stopReportEntriesFor(source)
            .flatMap(end -> end.blocks().stream())
            .filter(block -> block.header().upgrade().isPresent())
            .map(Block::hash)
            .toList();
    for (CommitCertificate other : assembleCertificatesFromReports(source, upgrade.committee())) {
      if (!other.value().equals(split.hash())
          && (other.height() == split.height() || splits.contains(other.value()))) {
        throw DeadChain.forkError("A stop report", source.kind(), other.height());
      }
    }
  }
}
