package org.alphadelta.node.runtime;

import static com.google.common.base.Preconditions.checkState;

import akka.actor.typed.ActorRef;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.SimStore;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.chain.RulesVersion;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.chain.ChainSettings;
import org.alphadelta.node.chain.mempool.OpenRelays;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.chain.pair.ChainPair;
import org.alphadelta.node.chain.pair.PairWiring;
import org.alphadelta.node.chain.pair.ValidatorWiring;
import org.alphadelta.node.p2p.mesh.Peers;
import org.alphadelta.protocol.consensus.round.Timeouts;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.FollowPolicy;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.GovernanceSnapshot;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.governance.ValidatorChange;
import org.alphadelta.protocol.ledger.GovernanceSnapshots;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.chain.records.Retention;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.alphadelta.storage.signing.SigningOrigin;

/** Test fixtures for genesis pairs, attestations, homes and governance snapshots. */
public final class Pairs {
  public static final Duration MEMPOOL_LIFETIME = Duration.ofHours(2);

  /** Voting 5, notice 20, freeze 2, horizon 100, pause 3, fee 1. */
  private static final ChainParameters NUMBERS =
      new ChainParameters(400, 5, 20, 2, 100, 3, 1, 0, 0, 0);

  /** Unused accounts that make a parameter file too large for an unrequested frame. */
  private static final List<GenesisAccount> OTHERS =
      IntStream.range(0, 2_000)
          .mapToObj(i -> Sha256.plain(Bytes.utf8("account " + i)))
          .map(hash -> new GenesisAccount(new PublicKey(hash.bytes()), 1))
          .toList();

  private Pairs() {}

  public static GenesisPair testnet(Committee committee, long balance) {
    return pair(0, committee, balance, Optional.empty());
  }

  /** Returns the generation 0 pair of a network. */
  public static GenesisPair first(NetworkId network, Committee committee) {
    return pair(network, 0, committee, 1000, List.of(), Optional.empty());
  }

  /** Returns a pair with parameter files of 76 KB. */
  public static GenesisPair large(Committee committee, long balance) {
    return pair(NetworkId.TESTNET, 0, committee, balance, OTHERS, Optional.empty());
  }

  public static GenesisPair pair(
      int generation, Committee committee, long balance, Optional<Hash> predecessor) {
    return pair(NetworkId.TESTNET, generation, committee, balance, List.of(), predecessor);
  }

  private static GenesisPair pair(
      NetworkId network,
      int generation,
      Committee committee,
      long balance,
      List<GenesisAccount> others,
      Optional<Hash> predecessor) {
    List<GenesisAccount> accounts = new ArrayList<>(others);
    committee.keys().forEach(k -> accounts.add(new GenesisAccount(k, balance)));
    return GenesisGenerator.generatePair(
        GenesisParameters.of(network, generation, ChainKind.ALPHA, NUMBERS, 3, committee, accounts),
        GenesisParameters.of(network, generation, ChainKind.DELTA, NUMBERS, 3, committee, accounts),
        predecessor);
  }

  public static Pins pins(GenesisPair pair) {
    return new Pins(
        pair.id().network(), pair.id().generation(), pair.committee().keys(Role.GOVERNOR));
  }

  public static SignedAttestation attestation(GenesisPair pair, int validator) {
    return attestation(pair, Actors.pair(validator));
  }

  public static SignedAttestation attestation(GenesisPair pair, KeyPair governor) {
    return attestation(pair.id(), governor);
  }

  public static SignedAttestation attestation(GenesisPairId pair, KeyPair governor) {
    Attestation attestation = new Attestation(pair, governor.publicKey());
    return new SignedAttestation(attestation, governor.sign(attestation.signingBytes()));
  }

  /** Returns the attestations of validators {@code first} to {@code last}. */
  public static List<SignedAttestation> attestations(GenesisPair pair, int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(i -> attestation(pair, i)).toList();
  }

  public static NodeEnvironment machine(Path home, Pins pins, Optional<Signer> validator) {
    return ofNewKey(
        new NodeEnvironment(
            new FileDisk(), new HomeLayout(home), TestChains.VERIFIER, validator, pins));
  }

  /**
   * Puts plain keys behind the signer of their home, as a start does. Unless the home has a past,
   * the key counts as new, as after {@code adn init}.
   */
  public static NodeEnvironment ofNewKey(NodeEnvironment node) {
    return ofNewKey(node, node.disk(), node.home());
  }

  /** Like {@link #ofNewKey(NodeEnvironment)}, with the signer's own view of the home. */
  public static NodeEnvironment ofNewKey(NodeEnvironment node, Disk disk, HomeLayout home) {
    if (node.keys().isEmpty() || SignerChannels.of(node.keys()).isPresent()) {
      return node;
    }
    List<Signer> plain = node.keys().get().all();
    var state = new HomeSigning(disk, home, plain.stream().map(Signer::publicKey).toList());
    if (!state.readHistory().knowsAllSignatures()) {
      new SigningOrigin(disk, home, state.validator()).declareNeverSigned();
    }
    HomeSigner signer = new HomeSigner(state);
    ValidatorKeys keys = new ValidatorKeys(plain.stream().map(signer::guard).toList());
    keys.markAllRemoteKeysKnown();
    return Records.with(node, "keys", Optional.of(keys));
  }

  /** Returns the node with these keys, oldest first, and without a signer. */
  public static NodeEnvironment withKeys(NodeEnvironment node, Signer... keys) {
    return Records.with(node, "keys", Optional.of(new ValidatorKeys(List.of(keys))));
  }

  /** Gives the node's validator, if it has one, the signing states of a pair. */
  public static NodeEnvironment serving(NodeEnvironment node, GenesisPairId pair) {
    node.signStates().ifPresent(states -> checkState(states.tryCreate(pair, false)));
    return node;
  }

  /** Returns chain settings that use the system clocks. */
  public static ChainSettings settings(PublicKey nodeKey) {
    return settings(nodeKey, 1_000, InstantSource.system(), MonotonicClock.system());
  }

  public static ChainSettings settings(
      PublicKey nodeKey, int poolSize, InstantSource wallClock, MonotonicClock clock) {
    return new ChainSettings(
        Timeouts.STANDARD,
        poolSize,
        MEMPOOL_LIFETIME,
        Retention.STANDARD,
        nodeKey,
        wallClock,
        clock,
        new MemberHeights(MonotonicClock.system()),
        new ServingLimit(5 << 20),
        false);
  }

  public static ProposalTerms terms(GenesisPair source, GenesisPair target, long activation) {
    return terms(source, target, activation, target.alpha().header(), target.delta().header());
  }

  /**
   * Returns proposal terms that promise these headers, even if the parameters yield other headers.
   */
  public static ProposalTerms terms(
      GenesisPair source,
      GenesisPair target,
      long activation,
      GenesisHeader alpha,
      GenesisHeader delta) {
    return new ProposalTerms(
        source.id().network(),
        target.id().network(),
        target.id().generation(),
        activation,
        alpha.hash(),
        target.alpha().parameters().cid(),
        delta.hash(),
        target.delta().parameters().cid(),
        target.alpha().parameters().deltaMinAlphaBlocks(),
        1,
        0,
        true,
        alpha,
        delta,
        target.committee(),
        Optional.empty());
  }

  public static TestChains chains(GenesisPair pair) {
    TestChains chains =
        new TestChains(
            List.of(GenesisGenerator.origin(pair.alpha()), GenesisGenerator.origin(pair.delta())));
    chains.alphaTo(4);
    return chains;
  }

  /** Returns the certificate of an upgrade on which these validators voted Yes. */
  public static UpgradeCertificate certificate(
      GenesisPair source, GenesisPair target, int activation, List<Integer> yes) {
    TestChains chains = chains(source);
    ProposalTerms terms =
        Records.with(terms(source, target, activation), "readinessRequired", false);
    Hash id = chains.upgrade(terms, yes);
    Payload vote = new Payload.CastVote(id, Ballot.YES);
    List<SignedTransaction> votes =
        chains.alphaBlocks.stream()
            .flatMap(block -> block.block().transactions().stream())
            .filter(signed -> signed.transaction().payload().equals(vote))
            .toList();
    CertifiedBlock activated = chains.alphaBlocks.get(activation - 1);
    return UpgradeCertificates.assemble(
        source.alpha().header(),
        source.committee(),
        List.of(),
        attestations(source, 1, source.committee().keys(Role.GOVERNOR).size()),
        chains.alpha.state().governance().proposal(id).orElseThrow(),
        votes,
        activated.block().header(),
        activated.certificate());
  }

  public static GovernanceSnapshot snapshot(GenesisPair pair, TestChains chains) {
    SimStore store = new SimStore();
    chains.storeAlpha(store);
    return new GovernanceSnapshots(pair.id()).at(chains.alpha, store);
  }

  /** Returns the first testnet pair of this many governors, who have 1000 credits each. */
  public static GenesisPair testnet(int governors) {
    return testnet(Actors.committee(governors, 0), 1000);
  }

  /** Returns the next testnet generation, in which each governor has this balance. */
  public static GenesisPair successor(GenesisPair source, int governors, long balance) {
    return pair(
        source.id().generation() + 1,
        Actors.committee(governors, 0),
        balance,
        Optional.of(source.alpha().hash()));
  }

  /** Returns the environment of a node that pins this pair and has no validator key. */
  public static NodeEnvironment observer(Path home, GenesisPair pinned) {
    return machine(home, pins(pinned), Optional.empty());
  }

  /** Returns the signing state of validator 1 on a real disk. */
  public static FileSignState signState(Path home, ChainId chain) {
    return new FileSignState(
        new FileDisk(), new HomeLayout(home), chain, new ValidatorId(Actors.v(1)));
  }

  /** Returns an attestation of this governor with the signature of another attestation. */
  public static SignedAttestation forged(GenesisPair pair, int governor) {
    return new SignedAttestation(
        attestation(pair, governor).attestation(), attestation(pair, governor + 1).signature());
  }

  /** Adds an Alpha block with one transaction of a numbered validator. */
  public static void include(TestChains chains, int sender, Payload payload) {
    chains.alphaBlock(TestChains.sign(chains.alpha, Actors.pair(sender), payload));
  }

  /** Adds an Alpha block with this proposal and returns the proposal's id. */
  public static Hash propose(TestChains chains, int proposer, ProposalTerms terms) {
    include(chains, proposer, new Payload.SubmitProposal(terms));
    return chains.alpha.state().governance().openProposalOf(Actors.v(proposer)).orElseThrow().id();
  }

  /** Returns the id of a pair with the true Alpha and a Delta that does not exist. */
  public static GenesisPairId withFalseDelta(GenesisPair pair, String variant) {
    return Records.with(pair.id(), "delta", Sha256.plain(Bytes.utf8(variant)));
  }

  /** Returns the response with which a holder of the pair sends these attestations. */
  public static GenesisMessage.Attestations offer(
      GenesisPair pair, List<SignedAttestation> attestations) {
    return new GenesisMessage.Attestations(
        attestations, List.of(pair.alpha().header(), pair.delta().header()));
  }

  /** Returns the response of a holder of the pair to a request for a parameter file. */
  public static GenesisMessage.ParametersResponse file(
      GenesisPair pair, GenesisMessage.ParametersRequest request) {
    return new GenesisMessage.ParametersResponse(
        request.cid(),
        Stream.of(pair.alpha(), pair.delta())
            .filter(genesis -> genesis.header().parameters().equals(request.cid().digest()))
            .map(genesis -> genesis.parameters().canonical())
            .findFirst()
            .orElse(Bytes.EMPTY));
  }

  /**
   * Returns the follow policy of a node that runs {@code pair} and follows no upgrade by itself.
   */
  public static FollowPolicy staying(GenesisPair pair) {
    return new FollowPolicy(
        new FollowRule(false, Optional.empty(), any -> true, false),
        Optional.empty(),
        pins(pair),
        Optional.of(pair.id()));
  }

  /** Returns the change to the first version of the rules that this build lacks. */
  public static ValidatorChange toUnknownRules(ChainParameters before) {
    return new ValidatorChange.SetParameters(before, unknownRules(before), Optional.empty());
  }

  /** Returns a like pair whose genesis names a version of the rules that this build lacks. */
  public static GenesisPair underUnknownRules(GenesisPair pair) {
    ChainParameters unknown = unknownRules(pair.alpha().parameters().chain());
    return GenesisGenerator.generatePair(
        Records.with(pair.alpha().parameters(), "chain", unknown),
        Records.with(pair.delta().parameters(), "chain", unknown),
        pair.alpha().header().predecessor());
  }

  private static ChainParameters unknownRules(ChainParameters known) {
    return Records.with(known, "rulesVersion", RulesVersion.newest() + 1);
  }

  /** Wires a pair to no actors of a validator. */
  public static PairWiring wiring(
      ActorRef<ChainPair.Notification> node, ActorRef<Peers.Command> peers) {
    return new PairWiring(
        node,
        peers,
        new OpenRelays(),
        new ValidatorWiring(Map.of(), (snapshot, to) -> {}, Optional.empty()));
  }
}
