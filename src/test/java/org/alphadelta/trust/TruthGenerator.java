package org.alphadelta.trust;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Quorum;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeProposal;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.sync.ChangePage;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** Generates the true story of a network. The node's own rules build and execute every block. */
final class TruthGenerator {
  /** The test validators above this number never join a true committee. */
  static final int LAST_KEY = 21;

  private static final ChainParameters PARAMETERS =
      new ChainParameters(400, 5, 12, 2, 100, 0, 1, 0, 0, 0);
  private static final int MAX_MEMBERS = 8;
  private static final int BLOCKS_TO_ACTIVATION = 19;

  private final NamedRandom dice;
  private final Deque<PublicKey> unused;
  private final GenesisPair pair;
  private final TestChains chains;
  private final ChainVersion alpha;
  private final ChainVersion delta;

  private TruthGenerator(
      NamedRandom dice, Deque<PublicKey> unused, GenesisPair pair, List<PairVersion> earlier) {
    this.dice = dice;
    this.unused = unused;
    this.pair = pair;
    this.alpha =
        new ChainVersion(origin(pair.alpha(), () -> earlier.getLast().alpha().stateAtSplit()));
    this.delta =
        new ChainVersion(origin(pair.delta(), () -> earlier.getLast().delta().stateAtSplit()));
    this.chains = new TestChains(List.of(alpha.origin(), delta.origin()));
  }

  /**
   * The seed itself sets the number of founders and upgrades, so that a few seeds cover them all.
   */
  static NetworkStory generate(int seed) {
    NamedRandom dice = new NamedRandom(seed, "truth");
    Deque<PublicKey> unused =
        new ArrayDeque<>(IntStream.rangeClosed(1, LAST_KEY).mapToObj(Actors::v).toList());
    List<Member> founders =
        IntStream.rangeClosed(0, seed % 7)
            .mapToObj(
                i ->
                    new Member(unused.remove(), i == 0 ? Role.GOVERNOR : role(dice))
                        .withName(DisplayName.parse("v" + i)))
            .toList();
    GenesisPair pair =
        genesis(NetworkId.TESTNET, 0, Committee.of(founders), Optional.empty(), 1_000);
    List<PairVersion> all = new ArrayList<>();
    for (int upgrades = seed % 3; upgrades >= 0; upgrades--) {
      TruthGenerator run = new TruthGenerator(dice, unused, pair, all);
      run.changes(seed % 9 == 0 ? ChangePage.SIZE + dice.between(0, 1) : dice.between(0, 4));
      Optional<UpgradeCertificate> certificate = Optional.empty();
      if (upgrades > 0) {
        Committee movers = run.movers();
        pair = run.successor(movers, upgrades == 1 && dice.chance(50));
        certificate = Optional.of(run.upgrade(pair, movers));
      }
      all.add(run.finish(certificate));
    }
    return new NetworkStory(all);
  }

  /** Returns a genesis in which every member has this balance. With 0, it inherits its accounts. */
  static GenesisPair genesis(
      NetworkId network,
      int generation,
      Committee committee,
      Optional<Hash> predecessor,
      long balance) {
    List<GenesisAccount> accounts =
        committee.keys().stream()
            .filter(any -> balance > 0)
            .map(key -> new GenesisAccount(key, balance))
            .toList();
    List<GenesisParameters> both =
        Stream.of(ALPHA, DELTA)
            .map(
                kind ->
                    GenesisParameters.of(
                        network, generation, kind, PARAMETERS, 3, committee, accounts))
            .map(listed -> balance == 0 ? listed.withInheritedAccounts() : listed)
            .toList();
    return GenesisGenerator.generatePair(both.getFirst(), both.getLast(), predecessor);
  }

  static ChainOrigin origin(Genesis genesis, Supplier<ChainState> inherited) {
    return genesis.header().inheritsAccounts()
        ? GenesisGenerator.origin(genesis, inherited.get().trees().getFirst())
        : GenesisGenerator.origin(genesis);
  }

  static ProposalTerms terms(GenesisPair source, GenesisPair target, long activation) {
    return Records.with(Pairs.terms(source, target, activation), "readinessRequired", false);
  }

  private static Role role(NamedRandom dice) {
    return dice.chance(80) ? Role.GOVERNOR : Role.PUBLIC;
  }

  private void changes(int count) {
    advanceUntil(() -> alpha.height() > 3);
    for (int i = 0; i < count; i++) {
      ValidatorChange change =
          Stream.generate(this::anyChange)
              .filter(
                  one ->
                      ChangeRules.checkApplicable(
                              one, alpha.committee(), alpha.state().governance().changes())
                          .isEmpty())
              .findFirst()
              .orElseThrow();
      change.incomingApplication().ifPresent(application -> unused.remove(application.key()));
      if (pair.id().network() != NetworkId.MAINNET && !change.needsNoVotes() && dice.chance(25)) {
        // The change overtakes this proposal, whose Yes votes stay in the chain.
        propose(target(alpha.committee(), false, 7), movers());
      }
      carryOut(change);
    }
  }

  private ValidatorChange anyChange() {
    List<PublicKey> founders =
        alpha.committee().keys().stream().filter(pair.committee()::contains).toList();
    PublicKey member =
        dice.pick(founders.isEmpty() || dice.chance(20) ? alpha.committee().keys() : founders);
    return switch (dice.between(
        0, unused.isEmpty() ? 2 : alpha.committee().size() < MAX_MEMBERS ? 8 : 6)) {
      case 0 ->
          new ValidatorChange.SetRole(member, dice.pick(List.of(Role.values())), Optional.empty());
      case 1 -> new ValidatorChange.Remove(member, Optional.empty());
      case 2 -> new ValidatorChange.Leave(member);
      case 3, 4 ->
          new ValidatorChange.Replace(member, application(Optional.empty()), Optional.empty());
      case 5, 6 -> new ValidatorChange.Rotate(member, application(Optional.of(member)));
      default ->
          new ValidatorChange.Add(application(Optional.empty()), role(dice), Optional.empty());
    };
  }

  private Application application(Optional<PublicKey> rotates) {
    return Application.sign(alpha.id(), Actors.pair(unused.element()), rotates);
  }

  private void carryOut(ValidatorChange change) {
    Committee before = alpha.committee();
    SortedSet<PublicKey> governors = before.keys(Role.GOVERNOR);
    include(
        List.of(change.needsNoVotes() ? change.member().orElseThrow() : governors.first()),
        new Payload.ProposeChange(change));
    Hash id = openChange().id();
    if (!change.needsNoVotes()) {
      include(governors, new Payload.VoteOnChange(id, Ballot.YES));
    }
    if (change.needsNewcomerSyncProof()) {
      include(
          List.of(change.incomingApplication().orElseThrow().key()),
          new Payload.ConfirmSync(id, openChange().challenges().getLast()));
    }
    advanceUntil(() -> !alpha.committee().equals(before));
  }

  private ChangeProposal openChange() {
    return alpha.state().governance().changes().openChanges().getFirst();
  }

  /** Returns the Yes voters of an upgrade: everybody, or just enough governors. */
  private Committee movers() {
    Committee all = alpha.committee();
    List<PublicKey> governors = dice.shuffled(all.keys(Role.GOVERNOR));
    Set<PublicKey> remaining = new TreeSet<>(all.keys());
    governors.stream()
        .limit(Quorum.governanceThreshold(governors.size()))
        .forEach(remaining::remove);
    return dice.chance(30) ? all : all.without(remaining);
  }

  private GenesisPair successor(Committee movers, boolean handover) {
    List<Member> members = new ArrayList<>(movers.members());
    if (movers.keys(Role.GOVERNOR).size() >= 3 && !unused.isEmpty()) {
      members.add(new Member(unused.remove(), Role.GOVERNOR));
    }
    return target(Committee.of(members), handover, dice.chance(65) ? 0 : 1_000);
  }

  private GenesisPair target(Committee committee, boolean handover, long balance) {
    return genesis(
        handover ? NetworkId.MAINNET : NetworkId.TESTNET,
        handover ? 0 : pair.id().generation() + 1,
        committee,
        Optional.of(pair.id().alpha()),
        balance);
  }

  private Hash propose(GenesisPair target, Committee voters) {
    PublicKey proposer = voters.keys(Role.GOVERNOR).first();
    include(
        List.of(proposer),
        new Payload.SubmitProposal(terms(pair, target, alpha.height() + BLOCKS_TO_ACTIVATION)));
    Hash id = alpha.state().governance().openProposalOf(proposer).orElseThrow().id();
    include(voters.keys(), new Payload.CastVote(id, Ballot.YES));
    return id;
  }

  private UpgradeCertificate upgrade(GenesisPair target, Committee movers) {
    Hash id = propose(target, movers);
    advanceUntil(() -> chains.alpha.split().isPresent());
    return UpgradeCertificates.assembleFromChain(
            chains.alpha, new ChainStore(alpha), id, attestations())
        .orElseThrow();
  }

  private List<SignedAttestation> attestations() {
    return pair.committee().keys(Role.GOVERNOR).stream()
        .map(key -> Pairs.attestation(pair, Actors.pair(key)))
        .toList();
  }

  private PairVersion finish(Optional<UpgradeCertificate> certificate) {
    long end = alpha.height() + dice.between(1, 6);
    advanceUntil(() -> chains.alpha.hasEnded() || alpha.height() == end);
    while (chains.delta.anchor().orElseThrow().height() < alpha.height()) {
      deltaBlock();
    }
    return new PairVersion(pair, attestations(), alpha, delta, certificate);
  }

  private void advanceUntil(BooleanSupplier done) {
    for (int blocks = 0; !done.getAsBoolean(); blocks++) {
      assertThat(blocks).as("blocks until a proposal takes effect").isLessThan(100);
      alphaBlock(payment(chains.alpha));
    }
  }

  private void include(Collection<PublicKey> senders, Payload payload) {
    alphaBlock(
        senders.stream()
            .map(key -> TestChains.sign(chains.alpha, Actors.pair(key), payload))
            .toArray(SignedTransaction[]::new));
  }

  private void alphaBlock(SignedTransaction... transactions) {
    add(alpha, chains.alphaBlock(transactions), chains.alpha);
    if (alpha.height() >= 3 && dice.chance(20)) {
      deltaBlock();
    }
  }

  private void deltaBlock() {
    add(delta, chains.deltaBlock(payment(chains.delta)), chains.delta);
  }

  private static void add(ChainVersion chain, CertifiedBlock block, ChainHead after) {
    chain
        .steps()
        .put(after.height(), new ChainVersion.Step(block, after.committee(), after.state()));
  }

  private SignedTransaction[] payment(ChainHead head) {
    return Stream.of(dice.pick(head.committee().keys()))
        .filter(key -> dice.chance(15) && head.state().account(key).balance() > 10)
        .map(key -> TestChains.sign(head, Actors.pair(key), TestChains.pay(Keyring.BENEFICIARY, 1)))
        .toArray(SignedTransaction[]::new);
  }
}
