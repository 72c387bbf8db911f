package org.alphadelta.journal.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Lists;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.FromBlock;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.journal.EventId;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.NodeEvent;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.journal.inspect.read.Timeline;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.PairStatus;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ParametersPinned;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;
import org.alphadelta.protocol.ledger.block.CommittedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.chain.snapshot.SnapshotFiles;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFailure;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;
import org.alphadelta.storage.genesis.TrustStore;
import org.alphadelta.storage.leveldb.LevelCopy;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * Compares a journal with the other files of its home. The accepted genesis must be signed
 * (attested) by the validators that the operator lists as trusted in {@code pins.json}. Events
 * about this validator's signing states and its own genesis signatures must match the files in
 * {@code signing/}. Votes and proposal outcomes must match the stored blocks, the chain state and
 * the upgrade certificates.
 */
final class HomeComparison implements SemanticCheck {
  /** The most headers that are in memory at once. */
  private static final int MAX_HEADERS = 10_000;

  private final HomeLayout home;
  private final Optional<GenesisPairId> current;
  private final List<GenesisSummary> pairs;
  private final Optional<Pins> pins;
  private final SignatureVerifier verifier;
  private final SigningEvents signing;
  private final GenesisEvents genesis = new GenesisEvents();
  private final ChangeCheck changes = new ChangeCheck();
  private final RecordedGovernance governance;

  private final SortedSet<Cid> parameters = new TreeSet<>();

  /** The parameter files of the open and approved proposals. A node deletes those of the others. */
  private final Map<Hash, GovernorEvent.ProposalRecorded> needed = new LinkedHashMap<>();

  private final Set<ChainId> inherited = new HashSet<>();

  private record TimeClaim(EventId at, FromBlock.Place block, long millis) {}

  private final List<TimeClaim> times = new ArrayList<>();

  /** Whether several machines have written this journal, in a cluster of release 0.4.0. */
  private boolean isShared;

  /** The caller fills {@code governance}, which must keep all votes. */
  HomeComparison(
      HomeLayout home,
      Optional<Pins> pins,
      SignatureVerifier verifier,
      RecordedGovernance governance) {
    this.governance = governance;
    this.home = home;
    this.pins = pins;
    this.verifier = verifier;
    this.signing = new SigningEvents(home);
    GenesisFiles files = GenesisFiles.read(new ReadOnlyDisk(), home);
    this.current = files.current();
    this.pairs = List.copyOf(files.pairs());
  }

  @Override
  public void checkEvent(JournalRecord record, Canonical event, Consumer<String> wrong) {

    signing.onEvent(record, event);
    genesis.onEvent(record, event);
    changes.checkEvent(record, event, reportedByTheVerifier -> {});

    if (event instanceof ParametersPinned pinned) {
      parameters.add(pinned.cid());
    }
    if (event instanceof GovernorEvent.ProposalRecorded recorded) {
      needed.put(recorded.proposal().id(), recorded);
    }
    if (event instanceof GovernorEvent.StatusRecorded end
        && end.status() != ProposalStatus.APPROVED) {
      stopExpectingParameterFiles(end.proposal());
    }
    if (event instanceof NodeEvent.AccountsInherited accounts) {
      inherited.add(accounts.chain());
    }
    isShared |= event instanceof NodeEvent.SeatTaken;
    if (event instanceof GenesisEvent.GenesisImported imported) {
      checkAdmittedByPins(imported.pair(), wrong);
    }
    if (event instanceof GenesisEvent.GenesisAccepted accepted) {
      checkAdmittedByPins(accepted.pair(), wrong);
      pins.filter(trusted -> isSameGeneration(trusted, accepted.pair()))
          .ifPresent(trusted -> checkAttestationQuorum(accepted, trusted, wrong));
    }
  }

  @Override
  public void onBlockTime(EventId at, FromBlock.Place block, long millis) {
    times.add(new TimeClaim(at, block, millis));
  }

  /**
   * Compares the events' times with the headers that a store has. Other checks report lost blocks.
   */
  private void compareEventTimesWithHeaders(Hash alpha, HeldChain held, Findings findings) {
    List<TimeClaim> own =
        times.stream().filter(claim -> claim.block().kind() == held.kind()).toList();
    for (List<TimeClaim> page : Lists.partition(own, MAX_HEADERS)) {
      Map<Long, Header> headers =
          StoredBlocks.readHeaders(
              held.store(),
              page.stream().map(claim -> claim.block().height()).collect(Collectors.toSet()));
      for (TimeClaim claim : page) {
        Header header = headers.get(claim.block().height());
        if (header != null
            && header.timeMillis() != claim.millis()
            && claim.block().matches(alpha, header)) {
          findings.addWrong(
              claim.at(),
              lenientFormat(
                  "the event is dated %s, but %s block %s has the time %s",
                  Timeline.formatTime(claim.millis()),
                  held.kind(),
                  header.height(),
                  Timeline.formatTime(header.timeMillis())));
        }
      }
    }
  }

  private void checkAdmittedByPins(GenesisPairId pair, Consumer<String> wrong) {
    if (pins.isPresent() && !pins.get().isCompatibleWithPinnedGenesis(pair)) {
      wrong.accept("the node accepted " + pair + ", but the pin file names another genesis");
    }
  }

  private void stopExpectingParameterFiles(Hash proposal) {
    Stream.ofNullable(needed.remove(proposal))
        .flatMap(HomeComparison::parameterFilesOf)
        .filter(
            cid ->
                needed.values().stream()
                    .flatMap(HomeComparison::parameterFilesOf)
                    .noneMatch(cid::equals))
        .forEach(parameters::remove);
  }

  private static Stream<Cid> parameterFilesOf(GovernorEvent.ProposalRecorded recorded) {
    return recorded.proposal().terms().parameterFiles().stream();
  }

  /**
   * Returns whether the node keeps a proposal's parameter files. Of the proposals of chains that it
   * has left, it needs only the one whose chains it has run.
   */
  private boolean shouldHaveParameterFiles(GovernorEvent.ProposalRecorded recorded) {
    if (isShared && !hasPair(recorded.chain())) {
      return false; // another machine had them
    }
    return !hasLeftChain(recorded.chain())
        || (governance.factsOf(recorded.proposal().id()).hasSubmissionAndApproval()
            && hasPair(recorded.proposal().terms().alphaExpectedHash()));
  }

  private boolean hasPair(Hash alpha) {
    return pairs.stream().anyMatch(pair -> pair.pair().alpha().equals(alpha));
  }

  private boolean hasLeftChain(Hash alpha) {
    return pairs.stream()
        .map(GenesisSummary::pair)
        .filter(pair -> pair.alpha().equals(alpha))
        .anyMatch(pair -> PairStatus.of(pair, current) == PairStatus.LEFT);
  }

  private static void checkAttestationQuorum(
      GenesisEvent.GenesisAccepted accepted, Pins pins, Consumer<String> wrong) {
    SortedSet<PublicKey> attested = new TreeSet<>();
    accepted.attestations().forEach(a -> attested.add(a.attestation().governor()));
    attested.retainAll(pins.governors());
    if (!Quorum.isGovernanceQuorum(attested.size(), pins.governors().size())) {
      wrong.accept(
          lenientFormat(
              "the genesis was accepted with attestations from only %s of the %s governors in the"
                  + " pin file",
              attested.size(), pins.governors().size()));
    }
  }

  private static boolean isSameGeneration(Pins pins, GenesisPairId pair) {
    return pair.network() == pins.network() && pair.generation() == pins.generation();
  }

  /**
   * Compares the journal with the home's files, after all events have been read. {@code others} are
   * the other checks of this verification. They supply the blocks and upgrade certificates that the
   * journal refers to.
   */
  void compareWithHome(List<SemanticCheck> others, Findings findings) {
    List<BlockClaim> claims = others.stream().flatMap(c -> c.referencedBlocks().stream()).toList();
    runReportingDamage(
        findings,
        () -> {
          if (isPreMainnetArchive()) {
            findings.addUnchecked(
                new EventId(Streams.NODE, 1),
                "an archive has no signing state; that stays in the node's home");
          } else {
            signing.compareWithFiles(findings);
          }
        });
    // Such a cluster's machine may have been added after any of the validator's upgrades.
    List<GenesisPairId> joinable =
        others.stream()
            .flatMap(check -> check.certificates().stream())
            .filter(any -> isShared)
            .map(upgrade -> UpgradeCertificates.successor(upgrade.terms()))
            .toList();
    genesis.compareWithHome(
        pairs.stream().map(GenesisSummary::pair).toList(),
        joinable,
        new SigningFolder(home)
            .readEntries().stream()
                .filter(SigningFolder.Attested.class::isInstance)
                .map(entry -> ((SigningFolder.Attested) entry).attestation())
                .toList(),
        findings);
    runReportingDamage(findings, () -> compareCertificates(findings));
    CertificateStore store = new CertificateStore(new ReadOnlyDisk(), home);
    Stream.concat(
            needed.values().stream()
                .filter(this::shouldHaveParameterFiles)
                .flatMap(HomeComparison::parameterFilesOf)
                .filter(parameters::contains)
                .map(home::parameters),
            others.stream().flatMap(c -> c.certificates().stream()).map(store::path))
        .filter(file -> !FileStatus.exists(file))
        .forEach(
            file ->
                findings.addDamage(
                    new StoreDamage(
                        file, 0, "the file is missing, although the journal refers to it")));
    for (GenesisSummary pair : pairs) {
      runReportingDamage(findings, () -> checkPinnedGovernors(pair, findings));
      if (new ChainDirectory(new ReadOnlyDisk(), home, pair.pair()).isDropped()) {
        findings.addUnchecked(
            governance
                .lastEventByChain()
                .getOrDefault(pair.pair().alpha(), new EventId(Streams.GENESIS, 1)),
            "the blocks of " + pair.pair() + " were dropped, so no event was compared with them");
      } else {
        runReportingDamage(findings, () -> checkStoresExist(pair.pair(), findings));
        runReportingDamage(findings, () -> compareWithBlocks(pair, claims, findings));
      }
    }
    claims.stream()
        .filter(claim -> !hasPair(claim.alpha()))
        .forEach(
            claim -> reportMissingPair(claim.at(), claim.alpha(), claim.wasStored(), findings));
    governance
        .lastEventByChain()
        .forEach(
            (chain, at) -> {
              if (!hasPair(chain)) {
                reportMissingPair(at, chain, true, findings);
              }
            });
  }

  /** A handover to mainnet moves the journal to a home without keys and signing state. */
  private boolean isPreMainnetArchive() {
    return !FileStatus.exists(home.nodeKey())
        && new SigningFolder(home).readEntries().isEmpty()
        && new CertificateStore(new ReadOnlyDisk(), home)
            .readAll().stream()
                .map(upgrade -> upgrade.terms().targetNetwork())
                .anyMatch(
                    next -> current.filter(last -> next.isLaterThan(last.network())).isPresent());
  }

  private void reportMissingPair(EventId at, Hash alpha, boolean wasStored, Findings findings) {
    if (wasStored && !isShared) {
      findings.addDamage(
          HeldChain.lostBlocksDamage(
              home.chains(), "the journal records blocks of chain " + alpha.brief()));
    } else {
      findings.addUnchecked(at, "this home does not hold chain " + alpha.brief());
    }
  }

  /** Reports the block stores that are gone, although another file shows that their chain ran. */
  private void checkStoresExist(GenesisPairId pair, Findings findings) {
    boolean hasSnapshot = new SnapshotFiles(new ReadOnlyDisk(), home).offered(pair).isPresent();
    for (ChainKind kind : ChainKind.values()) {
      boolean hasRun =
          hasSnapshot
              || FileStatus.exists(home.consensusLog(pair, kind))
              || (inherited.contains(pair.chain(kind)) && !isShared)
              || StoredBlocks.readHeight(home.blocks(pair, ChainKind.DELTA)) > 0;
      if (hasRun && !LevelCopy.isDatabase(home.blocks(pair, kind))) {
        findings.addDamage(
            HeldChain.lostBlocksDamage(home.blocks(pair, kind), "this node has run that chain"));
      }
    }
  }

  private static void runReportingDamage(Findings findings, Runnable comparison) {
    try {
      comparison.run();
    } catch (StoreDamage damage) {
      findings.addDamage(damage);
    } catch (DiskFailure failure) {
      findings.addDamage(StoreDamage.of(failure));
    }
  }

  /**
   * Compares the journal with the stored certificates, except those that the home has ruled out.
   */
  private void compareCertificates(Findings findings) {
    Disk disk = new ReadOnlyDisk();
    Optional<Trust> trust =
        pins.map(pinned -> new TrustStore(disk, home, pinned, Ed25519.verifier()).get());
    for (UpgradeCertificate certificate : new CertificateStore(disk, home).readAll()) {
      if (trust
          .flatMap(known -> known.checkAgainstPinsAndOwnHistory(certificate.history()))
          .isEmpty()) {
        governance.compare(certificate, findings);
      }
    }
  }

  private void checkPinnedGovernors(GenesisSummary pair, Findings findings) {
    pins.filter(trusted -> isSameGeneration(trusted, pair.pair()))
        .filter(trusted -> !trusted.governors().equals(pair.committee().keys(Role.GOVERNOR)))
        .ifPresent(
            trusted ->
                findings.addDamage(
                    new StoreDamage(
                        home.pins(),
                        0,
                        "the pin file lists other governors than the genesis of " + pair.pair())));
  }

  private void compareWithBlocks(GenesisSummary pair, List<BlockClaim> claims, Findings findings) {
    Hash chain = pair.pair().alpha();
    List<RecordedEvent<VoteRecorded>> votes =
        governance.all().stream()
            .filter(facts -> !facts.hasFailed())
            .flatMap(facts -> facts.votes.values().stream())
            .filter(vote -> vote.event().chain().equals(chain))
            .toList();
    List<RecordedEvent<ProposalApproved>> approvals =
        governance.all().stream()
            .flatMap(facts -> facts.approval().stream())
            .filter(a -> a.event().chain().equals(chain))
            .toList();
    SortedSet<Long> ofAlpha = new TreeSet<>();
    votes.forEach(vote -> ofAlpha.add(vote.event().cast().height()));
    approvals.forEach(approval -> ofAlpha.add(approval.event().height()));
    Path alpha = home.blocks(pair.pair(), ChainKind.ALPHA);
    StoredBlocks alphaBlocks = StoredBlocks.read(alpha, ofAlpha);
    GovernanceState state = StoredBlocks.readGovernance(alpha, pair.pair().network());
    CommitteeHistory committees = state.changes().committees(pair.committee());
    HeldChain heldAlpha = HeldChain.read(alpha, ChainKind.ALPHA, isShared);
    HeldChain heldDelta =
        HeldChain.read(home.blocks(pair.pair(), ChainKind.DELTA), ChainKind.DELTA, isShared);
    for (RecordedEvent<VoteRecorded> vote : votes) {
      // The committees above the stored blocks are unknown, and so is the vote's block.
      if (vote.event().cast().height() <= heldAlpha.height() + 1) {
        ProposalFacts.checkVoterRole(vote, committees.at(vote.event().cast().height()), findings);
      }
      checkVoteInBlock(vote, alphaBlocks, heldAlpha, findings);
    }
    changes.compareWithAlphaState(chain, state.changes(), committees, heldAlpha, findings);
    changes.compareWithDeltaCommittees(
        chain,
        state.changes(),
        StoredBlocks.readCommittees(heldDelta.store(), pair.committee()),
        heldDelta,
        findings);
    approvals.forEach(approval -> checkApprovalInBlock(approval, alphaBlocks, findings));
    for (HeldChain held : List.of(heldAlpha, heldDelta)) {
      List<BlockClaim> own =
          claims.stream()
              .filter(claim -> claim.alpha().equals(chain) && claim.kind() == held.kind())
              .toList();
      Map<Long, Hash> hashes =
          StoredBlocks.readHashes(
              held.store(), own.stream().map(BlockClaim::height).collect(Collectors.toSet()));
      own.forEach(claim -> checkReferencedBlockHash(claim, hashes, held, findings));
      compareEventTimesWithHeaders(chain, held, findings);
    }
    ChainFacts facts = new ChainFacts(governance, chain);
    facts.compare(state, heldAlpha, findings);
    Set<PublicKey> own = Set.copyOf(home.validatorKeyFiles().readPublicKeys());
    // A cluster of release 0.4.0 recovered from a restored database without a raised watermark.
    home.validatorId()
        .filter(
            id ->
                signing.isOriginalJournal()
                    && !signing.isStateAtRemoteSigner(pair.pair().chain(ChainKind.ALPHA)))
        .map(id -> signing.raisedWatermarkHeight(pair.pair().chain(ChainKind.ALPHA), id))
        .ifPresent(
            raised ->
                facts.checkOwnVotesAreJournaled(
                    state, own, raised, isShared ? findings::addUnchecked : findings::addWrong));
  }

  private void checkVoteInBlock(
      RecordedEvent<VoteRecorded> vote, StoredBlocks blocks, HeldChain alpha, Findings findings) {
    VoteRecorded cast = vote.event();
    long height = cast.cast().height();
    Optional<CommittedBlock> block = Optional.ofNullable(blocks.blocks().get(height));
    // Pruning keeps all hashes of Alpha, and every block that holds a vote.
    if (block.isEmpty()
        && (height > alpha.pruned()
            || StoredBlocks.readHashes(alpha.store(), Set.of(height)).isEmpty())) {
      alpha.reportMissingBlock(vote.at(), height, true, findings);
    } else if (block.stream()
        .flatMap(one -> one.block().transactions().stream())
        .noneMatch(t -> isTransactionOfVote(t, cast))) {
      findings.addWrong(
          vote.at(),
          "block " + cast.cast().height() + " of this chain does not contain the recorded vote");
    }
  }

  private boolean isTransactionOfVote(SignedTransaction signed, VoteRecorded vote) {
    return signed.id().equals(vote.cast().transaction())
        && signed.transaction().sender().equals(vote.voter())
        && signed
            .transaction()
            .payload()
            .equals(new Payload.CastVote(vote.proposal(), vote.cast().ballot()))
        && signed.verify(verifier);
  }

  private static void checkApprovalInBlock(
      RecordedEvent<ProposalApproved> approval, StoredBlocks blocks, Findings findings) {
    ProposalApproved approved = approval.event();
    Optional.ofNullable(blocks.blocks().get(approved.height()))
        .map(block -> block.block().header())
        .filter(
            header ->
                !header.upgrade().equals(Optional.of(approved.proposal()))
                    || !header.nextCommittee().equals(approved.stayers().hash()))
        .ifPresent(
            header ->
                findings.addWrong(
                    approval.at(),
                    "block " + approved.height() + " does not contain the recorded approval"));
  }

  private static void checkReferencedBlockHash(
      BlockClaim claim, Map<Long, Hash> hashes, HeldChain held, Findings findings) {
    Optional<Hash> block = Optional.ofNullable(hashes.get(claim.height()));
    String name = claim.kind() + " block " + claim.height();
    if (block.isEmpty()) {
      held.reportMissingBlock(claim.at(), claim.height(), claim.wasStored(), findings);
    } else if (!block.get().equals(claim.block())) {
      findings.addWrong(
          claim.at(),
          lenientFormat(
              "the event refers to %s %s, but this home has %s",
              name, claim.block().brief(), block.get().brief()));
    }
  }
}
