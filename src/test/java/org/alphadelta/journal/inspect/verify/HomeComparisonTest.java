package org.alphadelta.journal.inspect.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.codec.Canonical;
import org.alphadelta.harness.Directories;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.Findings;
import org.alphadelta.node.bootstrap.Generations;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisEvent.GenesisAccepted;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.CastBallot;
import org.alphadelta.protocol.governance.GovernanceState;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.governor.GovernorEvent;
import org.alphadelta.protocol.governance.governor.GovernorEvent.ProposalRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.StatusRecorded;
import org.alphadelta.protocol.governance.governor.GovernorEvent.VoteRecorded;
import org.alphadelta.protocol.governance.governor.RatifierEvent.ProposalApproved;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.LevelBlockStore;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileTree;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.TrustStore;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Forges single events in the journal of a home that approved an upgrade. The blocks, the
 * certificate and the pin file must each expose the forgery.
 */
class HomeComparisonTest {
  private static final GenesisPair SOURCE = Pairs.testnet(4);
  private static final GenesisPair TARGET = Pairs.successor(SOURCE, 3, 1000);
  private static final Hash CHAIN = SOURCE.alpha().hash();
  private static final int ACTIVATION = 40;
  private static final List<Integer> YES = List.of(1, 2, 3);

  private static final TestChains chains = Pairs.chains(SOURCE);
  @TempDir private static Path original;
  private static Hash id;

  private HomeLayout home;

  @BeforeEach
  void copyTheHome(@TempDir Path folder) throws IOException {
    home = new HomeLayout(folder.resolve("home"));
    Directories.copy(original, home.root());
  }

  @BeforeAll
  static void aHomeWithAnApprovedUpgrade() {
    HomeLayout home = new HomeLayout(original);
    ProposalTerms terms =
        Records.with(Pairs.terms(SOURCE, TARGET, ACTIVATION), "readinessRequired", false);
    id = chains.upgrade(terms, YES);
    new ChainDirectory(new FileDisk(), home, SOURCE.id()).createIfAbsent(SOURCE);
    new ChainPointer(new FileDisk(), home).pointAt(SOURCE.id());
    try (LevelBlockStore alpha = LevelBlockStore.open(home.blocks(SOURCE.id(), ChainKind.ALPHA));
        LevelBlockStore delta = LevelBlockStore.open(home.blocks(SOURCE.id(), ChainKind.DELTA))) {
      chains.storeAlpha(alpha);
      delta.initialize(chains.delta.origin());
    }
  }

  private GenesisAccepted accepted(int governors) {
    return new GenesisAccepted(SOURCE.id(), governors, Pairs.attestations(SOURCE, 1, governors));
  }

  private List<GovernorEvent> governor() {
    GovernanceState state = chains.alpha.state().governance();
    Proposal proposal = state.proposal(id).orElseThrow();
    List<GovernorEvent> events = new ArrayList<>();
    events.add(
        new ProposalRecorded(
            CHAIN,
            proposal
                .withStatus(ProposalStatus.OPEN)
                .withCounts(BallotCount.NONE, BallotCount.NONE)));
    state
        .votes()
        .forEach(
            (key, cast) ->
                events.add(
                    new VoteRecorded(CHAIN, key.proposal(), key.voter(), Role.GOVERNOR, cast)));
    events.add(new StatusRecorded(CHAIN, id, ACTIVATION, ProposalStatus.APPROVED));
    return events;
  }

  private ProposalApproved approved() {
    return new ProposalApproved(
        CHAIN,
        id,
        ACTIVATION,
        chains.alpha.hash(),
        new BallotCount(YES.size(), 0, 0),
        BallotCount.NONE,
        chains.alpha.committee(),
        Optional.empty());
  }

  /** Returns the findings for a journal with these events. */
  private List<String> found(
      GenesisAccepted accepted, List<GovernorEvent> governor, ProposalApproved approved) {
    List<String> found = new ArrayList<>();
    RecordedGovernance governance = new RecordedGovernance(true);
    HomeComparison comparison =
        new HomeComparison(home, Optional.of(Pairs.pins(SOURCE)), TestChains.VERIFIER, governance);
    List<HashLinked<Canonical>> journal =
        new ArrayList<>(Histories.linked("genesis", List.of(accepted)));
    journal.addAll(Histories.linked("governor", governor));
    journal.addAll(Histories.linked("ratifier", List.of(approved)));
    for (HashLinked<Canonical> next : journal) {
      comparison.checkEvent(next.record(), next.event(), found::add);
      governance.onEvent(next.record(), next.event());
    }
    Findings findings = new Findings();
    comparison.compareWithHome(List.of(), findings);
    findings
        .all()
        .forEach(one -> found.add(one.kind() == Finding.Kind.UNCHECKED ? "unchecked" : one.what()));
    return found;
  }

  private List<GovernorEvent> withFirstVote(UnaryOperator<CastBallot> change) {
    List<GovernorEvent> events = governor();
    VoteRecorded vote = (VoteRecorded) events.get(1);
    events.set(1, Records.with(vote, "cast", change.apply(vote.cast())));
    return events;
  }

  @Test
  void acceptsAGenuineJournal() {
    assertThat(found(accepted(3), governor(), approved())).isEmpty();
  }

  @Test
  void reportsALostStoreOrPair() {
    new FileTree(new FileDisk(), home.chain(SOURCE.id(), ChainKind.ALPHA)).delete();
    assertThat(found(accepted(3), governor(), approved()))
        .isNotEmpty()
        .allMatch(what -> what.contains("blocks are missing"));

    new FileTree(new FileDisk(), home.pair(SOURCE.id())).delete();
    assertThat(found(accepted(3), governor(), approved()))
        .anyMatch(what -> what.contains("blocks are missing"));
  }

  @Test
  void reportsTheLostStoreOfAChainThatNoEventMentions() {
    new FileDisk().create(home.consensusLog(SOURCE.id(), ChainKind.DELTA)).close();
    new FileTree(new FileDisk(), home.blocks(SOURCE.id(), ChainKind.DELTA)).delete();

    assertThat(found(accepted(3), governor(), approved()))
        .singleElement()
        .asString()
        .contains("blocks are missing");
  }

  @Test
  void saysThatItCannotCheckDroppedBlocks() {
    new ChainDirectory(new FileDisk(), home, SOURCE.id()).markDropped();
    new FileTree(new FileDisk(), home.chain(SOURCE.id(), ChainKind.ALPHA)).delete();

    assertThat(found(accepted(3), governor(), approved())).containsExactly("unchecked");
  }

  @Test
  void needsTheFilesOfAnOpenProposalOnlyUntilItsChainIsLeft() {
    List<GovernorEvent> asleep = new ArrayList<>(governor());
    asleep.removeLast();
    ProposalTerms terms = ((ProposalRecorded) asleep.getFirst()).proposal().terms();
    asleep.add(new GovernorEvent.ParametersPinned(CHAIN, terms.alphaParams(), 1));
    assertThat(found(accepted(3), asleep, approved()))
        .anyMatch(what -> what.contains("the file is missing"));

    new CertificateStore(new FileDisk(), home)
        .save(Pairs.certificate(SOURCE, TARGET, ACTIVATION, YES));
    new ChainDirectory(new FileDisk(), home, TARGET.id()).createIfAbsent(TARGET);
    new ChainPointer(new FileDisk(), home).pointAt(TARGET.id());
    assertThat(found(accepted(3), asleep, approved())).containsOnly("unchecked");
  }

  @Test
  void reportsAVoteThatNoBlockContains() {
    List<GovernorEvent> forged = withFirstVote(cast -> Records.with(cast, "transaction", CHAIN));
    assertThat(found(accepted(3), forged, approved()))
        .anyMatch(what -> what.contains("does not contain the recorded vote"));
  }

  @Test
  void reportsAnApprovalThatItsBlockDoesNotContain() {
    ProposalApproved forged = Records.with(approved(), "stayers", Actors.committee(4, 0));
    assertThat(found(accepted(3), governor(), forged))
        .singleElement()
        .asString()
        .contains("block " + ACTIVATION, "recorded approval");
  }

  @Test
  void reportsAVoteThatTheCertificateContradicts() {
    new CertificateStore(new FileDisk(), home)
        .save(Pairs.certificate(SOURCE, TARGET, ACTIVATION, YES));
    assertThat(found(accepted(3), governor(), approved())).isEmpty();
    List<GovernorEvent> forged = withFirstVote(cast -> Records.with(cast, "ballot", Ballot.NO));
    assertThat(found(accepted(3), forged, approved()))
        .anyMatch(what -> what.contains("contradicts the signed votes"));
  }

  @Test
  void aRivalCertificateOfRetiredKeysDoesNotDiscreditTheJournal() {
    UpgradeCertificate real = Pairs.certificate(SOURCE, TARGET, ACTIVATION, YES);
    new CertificateStore(new FileDisk(), home).save(real);
    new CertificateStore(new FileDisk(), home).save(Generations.resigned(real, 1));
    assertThat(found(accepted(3), governor(), approved())).isNotEmpty();
    new TrustStore(new FileDisk(), home, Pins.of(SOURCE), TestChains.VERIFIER)
        .updateAndSave(known -> known.withOwnHistory(real.history()));
    assertThat(found(accepted(3), governor(), approved())).isEmpty();
  }

  @Test
  void reportsAGenesisAttestedByTooFewPinnedGovernors() {
    assertThat(found(accepted(2), governor(), approved()))
        .singleElement()
        .asString()
        .contains("only 2 of the 4 governors in the pin file");
  }
}
