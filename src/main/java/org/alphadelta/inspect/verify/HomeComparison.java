package org.alphadelta.inspect.verify;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.CommitteeHistory;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.ValidatorKeyFiles;
import org.alphadelta.genesis.GenesisEvent;
import org.alphadelta.genesis.Pins;
import org.alphadelta.genesis.Trust;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.governance.GovernanceState;
import org.alphadelta.governance.GovernorEvent;
import org.alphadelta.governance.GovernorEvent.ParametersPinned;
import org.alphadelta.governance.GovernorEvent.VoteRecorded;
import org.alphadelta.governance.ProposalStatus;
import org.alphadelta.governance.RatifierEvent.ProposalApproved;
import org.alphadelta.inspect.read.RecordedGovernance;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.store.chain.StoredBlocks;
import org.alphadelta.store.disk.Disk;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.disk.ReadOnlyDisk;
import org.alphadelta.store.disk.StoreDamage;
import org.alphadelta.store.genesis.CertificateStore;
import org.alphadelta.store.genesis.GenesisFiles;
import org.alphadelta.store.genesis.GenesisSummary;
import org.alphadelta.store.genesis.TrustStore;
import org.alphadelta.store.signing.SigningFolder;

/**
 * Compares a journal with the other files of its home. The accepted genesis must be signed
 * (attested) by the validators that the operator lists as trusted in {@code pins.json}. Events
 * about this validator's signing states and its own genesis signatures must match the files in
 * {@code signing/}. Votes and proposal outcomes must match the stored blocks, the chain state and
 * the upgrade certificates.
 */
final class HomeComparison implements SemanticCheck {
  private final HomeLayout home;
  private final Optional<Pins> pins;
  private final SignatureVerifier verifier;
  private final SigningEvents signing;
  private final GenesisEvents genesis = new GenesisEvents();
  private final ChangeCheck changes = new ChangeCheck();
  private final RecordedGovernance governance = new RecordedGovernance();

  private final SortedSet<Cid> parameters = new TreeSet<>();

  /** The parameter files of the open and approved proposals. A node deletes those of the others. */
  private final Map<Hash, List<Cid>> needed = new LinkedHashMap<>();

  /** The chain pairs in this home, each with the journal's events about its Alpha chain. */
  private final Map<GenesisSummary, ChainFacts> pairs = new LinkedHashMap<>();

  HomeComparison(HomeLayout home, Optional<Pins> pins, SignatureVerifier verifier) {
    this.home = home;
    this.pins = pins;
    this.verifier = verifier;
    this.signing = new SigningEvents(home);
    GenesisFiles.read(new ReadOnlyDisk(), home)
        .pairs()
        .forEach(pair -> pairs.put(pair, new ChainFacts(pair.pair().alpha())));
  }

  @Override
  public void see(JournalRecord record, Canonical event, Consumer<String> wrong) {
    governance.see(record, event);
    signing.see(record, event);
    genesis.see(record, event);
    changes.see(record, event, reportedByTheVerifier -> {});
    pairs.values().forEach(facts -> facts.see(record, event));
    if (event instanceof ParametersPinned pinned) {
      parameters.add(pinned.cid());
    }
    if (event instanceof GovernorEvent.ProposalRecorded recorded) {
      needed.put(recorded.proposal().id(), recorded.proposal().terms().parameterFiles());
    }
    if (event instanceof GovernorEvent.StatusRecorded end
        && end.status() != ProposalStatus.APPROVED) {
      release(end.proposal());
    }
    if (event instanceof GenesisEvent.GenesisImported imported) {
      requireAdmitted(imported.pair(), wrong);
    }
    if (event instanceof GenesisEvent.GenesisAccepted accepted) {
      requireAdmitted(accepted.pair(), wrong);
      pins.filter(trusted -> isOf(trusted, accepted.pair()))
          .ifPresent(trusted -> accepted(accepted, trusted, wrong));
    }
  }

  private void requireAdmitted(GenesisPairId pair, Consumer<String> wrong) {
    if (pins.isPresent() && !pins.get().admits(pair)) {
      wrong.accept("the node accepted " + pair + ", but the pin file names another genesis");
    }
  }

  private void release(Hash proposal) {
    for (Cid cid : Objects.requireNonNullElse(needed.remove(proposal), List.<Cid>of())) {
      if (needed.values().stream().noneMatch(files -> files.contains(cid))) {
        parameters.remove(cid);
      }
    }
  }

  private static void accepted(
      GenesisEvent.GenesisAccepted accepted, Pins pins, Consumer<String> wrong) {
    SortedSet<PublicKey> attested = new TreeSet<>();
    accepted.attestations().forEach(a -> attested.add(a.attestation().governor()));
    attested.retainAll(pins.governors());
    if (!Quorum.governance(attested.size(), pins.governors().size())) {
      wrong.accept(
          lenientFormat(
              "the genesis was accepted with attestations from only %s of the %s governors in the"
                  + " pin file",
              attested.size(), pins.governors().size()));
    }
  }

  private static boolean isOf(Pins pins, GenesisPairId pair) {
    return pair.network() == pins.network() && pair.generation() == pins.generation();
  }

  /**
   * Compares the journal with the home's files, after all events have been read. {@code others} are
   * the other checks of this verification. They supply the blocks and upgrade certificates that the
   * journal refers to.
   */
  void end(List<SemanticCheck> others, Objections objections) {
    List<BlockClaim> claims = others.stream().flatMap(c -> c.blocks().stream()).toList();
    guarded(objections, () -> signing.compare(objections));
    genesis.compare(
        pairs.keySet().stream().map(GenesisSummary::pair).toList(),
        new SigningFolder(home)
            .entries().stream()
                .filter(SigningFolder.Attested.class::isInstance)
                .map(entry -> ((SigningFolder.Attested) entry).attestation())
                .toList(),
        objections);
    guarded(objections, () -> certificates(objections));
    CertificateStore store = new CertificateStore(new ReadOnlyDisk(), home);
    Stream.concat(
            parameters.stream()
                .filter(cid -> needed.values().stream().anyMatch(files -> files.contains(cid)))
                .map(home::parameters),
            others.stream().flatMap(c -> c.certificates().stream()).map(store::path))
        .filter(file -> !Files.exists(file))
        .forEach(
            file ->
                objections.damaged(
                    new StoreDamage(
                        file, 0, "the file is missing, although the journal refers to it")));
    for (GenesisSummary pair : pairs.keySet()) {
      guarded(objections, () -> pins(pair, objections));
      guarded(objections, () -> blocks(pair, claims, objections));
    }
  }

  private static void guarded(Objections objections, Runnable comparison) {
    try {
      comparison.run();
    } catch (StoreDamage damage) {
      objections.damaged(damage);
    } catch (DiskFailure failure) {
      objections.damaged(StoreDamage.of(failure));
    }
  }

  /**
   * Compares the journal with the stored certificates, except those that the home has ruled out.
   */
  private void certificates(Objections objections) {
    Disk disk = new ReadOnlyDisk();
    Optional<Trust> trust =
        pins.map(pinned -> new TrustStore(disk, home, pinned, Ed25519.verifier()).get());
    for (UpgradeCertificate certificate : new CertificateStore(disk, home).all()) {
      if (trust.flatMap(known -> known.rulesOut(certificate.history())).isEmpty()) {
        governance.against(certificate).forEach(o -> objections.wrong(o.event(), o.what()));
      }
    }
  }

  private void pins(GenesisSummary pair, Objections objections) {
    pins.filter(trusted -> isOf(trusted, pair.pair()))
        .filter(trusted -> !trusted.governors().equals(pair.committee().keys(Role.GOVERNOR)))
        .ifPresent(
            trusted ->
                objections.damaged(
                    new StoreDamage(
                        home.pins(),
                        0,
                        "the pin file lists other governors than the genesis of " + pair.pair())));
  }

  private void blocks(GenesisSummary pair, List<BlockClaim> claims, Objections objections) {
    Hash chain = pair.pair().alpha();
    List<RecordedGovernance.Told<VoteRecorded>> votes =
        governance.votes().getOrDefault(chain, List.of());
    List<RecordedGovernance.Told<ProposalApproved>> approvals =
        governance.approvals().stream().filter(a -> a.event().chain().equals(chain)).toList();
    SortedSet<Long> ofAlpha = new TreeSet<>();
    votes.forEach(vote -> ofAlpha.add(vote.event().cast().height()));
    approvals.forEach(approval -> ofAlpha.add(approval.event().height()));
    Path alpha = home.blocks(pair.pair(), ChainKind.ALPHA);
    StoredBlocks alphaBlocks = StoredBlocks.read(alpha, ofAlpha);
    GovernanceState state = StoredBlocks.governance(alpha, pair.pair().network());
    CommitteeHistory committees = state.changes().committees(pair.committee());
    long height = StoredBlocks.height(alpha);
    for (RecordedGovernance.Told<VoteRecorded> vote : votes) {
      // The committees above the stored blocks are unknown, and so is the vote's block.
      if (vote.event().cast().height() <= height + 1) {
        voter(vote, committees, objections);
      }
      vote(vote, alphaBlocks, objections);
    }
    changes.compare(chain, state.changes(), committees, height, objections);
    changes.compareDelta(
        chain,
        state.changes(),
        StoredBlocks.committees(home.blocks(pair.pair(), ChainKind.DELTA), pair.committee()),
        objections);
    approvals.forEach(approval -> approval(approval, alphaBlocks, objections));
    for (ChainKind kind : ChainKind.values()) {
      List<BlockClaim> own =
          claims.stream()
              .filter(claim -> claim.alpha().equals(chain) && claim.kind() == kind)
              .toList();
      Map<Long, Hash> hashes =
          StoredBlocks.hashes(
              home.blocks(pair.pair(), kind),
              own.stream().map(BlockClaim::height).collect(Collectors.toSet()));
      own.forEach(claim -> claim(claim, hashes, objections));
    }
    ChainFacts facts = Objects.requireNonNull(pairs.get(pair));
    facts.compare(state, height, objections);
    Set<PublicKey> own = Set.copyOf(new ValidatorKeyFiles(home.validatorKey()).publicKeys());
    home.validatorId()
        .filter(id -> signing.isFirst() && !signing.isAtSigner(pair.pair().chain(ChainKind.ALPHA)))
        .map(id -> signing.raised(pair.pair().chain(ChainKind.ALPHA), id))
        .ifPresent(raised -> facts.compareOwn(state, own, raised, objections));
  }

  private static void voter(
      RecordedGovernance.Told<VoteRecorded> vote,
      CommitteeHistory committees,
      Objections objections) {
    VoteRecorded cast = vote.event();
    if (!committees.at(cast.cast().height()).role(cast.voter()).equals(Optional.of(cast.role()))) {
      objections.wrong(
          vote.at(),
          "voter " + cast.voter() + " is not a " + cast.role() + " member of the committee");
    }
  }

  private void vote(
      RecordedGovernance.Told<VoteRecorded> vote, StoredBlocks blocks, Objections objections) {
    VoteRecorded cast = vote.event();
    Optional<CertifiedBlock> block = Optional.ofNullable(blocks.blocks().get(cast.cast().height()));
    if (block.isEmpty()) {
      objections.unknown(
          vote.at(),
          "the vote cannot be checked, because this home has no block " + cast.cast().height());
    } else if (block.get().block().transactions().stream().noneMatch(t -> casts(t, cast))) {
      objections.wrong(
          vote.at(),
          "block " + cast.cast().height() + " of this chain does not contain the recorded vote");
    }
  }

  private boolean casts(SignedTransaction signed, VoteRecorded vote) {
    return signed.id().equals(vote.cast().transaction())
        && signed.transaction().sender().equals(vote.voter())
        && signed
            .transaction()
            .payload()
            .equals(new Payload.CastVote(vote.proposal(), vote.cast().ballot()))
        && signed.verify(verifier);
  }

  private static void approval(
      RecordedGovernance.Told<ProposalApproved> approval,
      StoredBlocks blocks,
      Objections objections) {
    ProposalApproved approved = approval.event();
    Optional.ofNullable(blocks.blocks().get(approved.height()))
        .map(block -> block.block().header())
        .filter(
            header ->
                !header.upgrade().equals(Optional.of(approved.proposal()))
                    || !header.nextCommittee().equals(approved.stayers().hash()))
        .ifPresent(
            header ->
                objections.wrong(
                    approval.at(),
                    "block " + approved.height() + " does not contain the recorded approval"));
  }

  private static void claim(BlockClaim claim, Map<Long, Hash> hashes, Objections objections) {
    Optional<Hash> block = Optional.ofNullable(hashes.get(claim.height()));
    String name = claim.kind() + " block " + claim.height();
    if (block.isEmpty()) {
      objections.unknown(
          claim.at(), "the event cannot be checked, because this home has no " + name);
    } else if (!block.get().equals(claim.block())) {
      objections.wrong(
          claim.at(),
          lenientFormat(
              "the event refers to %s %s, but this home has %s",
              name, claim.block().brief(), block.get().brief()));
    }
  }
}
