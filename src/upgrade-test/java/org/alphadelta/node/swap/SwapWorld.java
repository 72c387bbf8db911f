package org.alphadelta.node.swap;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.ChainParameters;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.node.runtime.MirroredHome;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.GenesisAccount;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.BallotCount;
import org.alphadelta.protocol.governance.Proposal;
import org.alphadelta.protocol.governance.ProposalStatus;
import org.alphadelta.protocol.governance.ProposalTerms;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.DiskFile;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;

/**
 * One approved upgrade with real signatures from fixed seeds. On testnet g0, v1 to v4 are governors
 * and v5 is a public validator. v1, v2, v3 and v5 voted Yes and become the target's governors, with
 * v6 as a public validator. v7 is in neither committee.
 */
final class SwapWorld {
  static final long HEIGHT = 40;
  static final long MIN_ALPHA_BLOCKS = 3;

  private static final ChainParameters CHAIN =
      new ChainParameters(400, 25, 12, 5, 1000, 0, 10, 0, 0, 0);

  private final List<KeyPair> keys = new ArrayList<>();
  private final Map<Question, Boolean> verdicts = new ConcurrentHashMap<>();
  final Committee founders;
  final GenesisPair source;
  final GenesisPair target;
  final Proposal proposal;
  final UpgradeCertificate certificate;

  SwapWorld() {
    this(NetworkId.TESTNET, List.of(1, 2, 3, 5));
  }

  /**
   * Creates an approved upgrade to the given network.
   *
   * @param yes the validators that voted Yes
   */
  SwapWorld(NetworkId targetNetwork, List<Integer> yes) {
    for (int i = 1; i <= 7; i++) {
      byte[] seed = new byte[KeyPair.SEED_LENGTH];
      seed[0] = (byte) i;
      keys.add(KeyPair.ofSeed(Bytes.of(seed)));
    }
    keys.sort(Comparator.comparing(KeyPair::publicKey));
    founders = committee(List.of(1, 2, 3, 4), List.of(5));
    source = pair(NetworkId.TESTNET, 0, founders, Optional.empty());
    target =
        pair(
            targetNetwork,
            targetNetwork == NetworkId.TESTNET ? 1 : 0,
            committee(List.of(1, 2, 3, 5), List.of(6)),
            Optional.of(source.alpha().hash()));
    proposal = proposal(terms(target, MIN_ALPHA_BLOCKS));
    certificate = certificate(proposal, yes);
  }

  KeyPair key(int validator) {
    return keys.get(validator - 1);
  }

  GenesisPairId sourceId() {
    return source.id();
  }

  GenesisPairId targetId() {
    return target.id();
  }

  Pins pins() {
    return new Pins(NetworkId.TESTNET, 0, founders.keys(Role.GOVERNOR));
  }

  NodeEnvironment machine(Disk disk, Path home, Optional<Signer> validator) {
    return machine(disk, home, validator.stream().toArray(Signer[]::new));
  }

  /** Starts a process whose signer has these keys, oldest first. */
  NodeEnvironment machine(Disk disk, Path home, Signer... keys) {
    NodeEnvironment node =
        new NodeEnvironment(
            disk, new HomeLayout(home), this::verify, Optional.<Signer>empty(), pins());
    if (keys.length == 0) {
      return node;
    }
    node = Pairs.withKeys(node, keys);
    return disk instanceof FileDisk ? Pairs.ofNewKey(node) : MirroredHome.withSigner(node);
  }

  /**
   * Verifies a signature and caches the result, because thousands of runs read the same
   * certificate.
   */
  private boolean verify(PublicKey key, Bytes message, Signature signature) {
    return verdicts.computeIfAbsent(
        new Question(key, message, signature),
        q -> Ed25519.verifier().verify(q.key(), q.message(), q.signature()));
  }

  private record Question(PublicKey key, Bytes message, Signature signature) {}

  NodeEnvironment machine(Disk disk, Path home, int validator) {
    return machine(disk, home, Optional.of(key(validator)));
  }

  /** Sets up a home that runs the source chain as this validator and has both parameter files. */
  void settle(NodeEnvironment environment) {
    new ChainDirectory(environment.disk(), environment.home(), sourceId()).createIfAbsent(source);
    new ChainPointer(environment.disk(), environment.home()).pointAt(sourceId());
    for (ChainKind kind : ChainKind.values()) {
      write(
          environment.disk(),
          environment.home().consensusLog(sourceId(), kind),
          "agreement on " + kind);
    }
    Pairs.serving(environment, sourceId());
    pin(environment, target.alpha().parameters());
    pin(environment, target.delta().parameters());
  }

  void pin(NodeEnvironment environment, GenesisParameters parameters) {
    new ParameterStore(environment.disk(), environment.home()).write(parameters.canonical());
  }

  static void write(Disk disk, Path path, String text) {
    try (DiskFile file = disk.create(path)) {
      file.write(0, Bytes.utf8(text));
      file.sync();
    }
    disk.syncDirectory(path.getParent());
  }

  ProposalTerms terms(GenesisPair pair, long deltaMinAlphaBlocks) {
    return new ProposalTerms(
        NetworkId.TESTNET,
        pair.id().network(),
        pair.id().generation(),
        HEIGHT,
        pair.alpha().hash(),
        pair.alpha().parameters().cid(),
        pair.delta().hash(),
        pair.delta().parameters().cid(),
        deltaMinAlphaBlocks,
        3,
        1,
        false,
        pair.alpha().header(),
        pair.delta().header(),
        pair.committee(),
        Optional.empty());
  }

  Proposal proposal(ProposalTerms terms) {
    return new Proposal(
        terms.id(sourceChain(), key(1).publicKey(), 0),
        terms,
        key(1).publicKey(),
        0,
        1,
        26,
        BallotCount.NONE,
        BallotCount.NONE,
        ProposalStatus.OPEN);
  }

  UpgradeCertificate certificate(Proposal approved, List<Integer> yes) {
    TreeSet<PublicKey> leaving = new TreeSet<>();
    yes.forEach(v -> leaving.add(key(v).publicKey()));
    Header header =
        new Header(
            sourceChain(),
            HEIGHT,
            Instant.parse("2026-01-31T03:12:00Z").toEpochMilli(),
            Sha256.plain(Bytes.utf8("block before H")),
            Sha256.plain(Bytes.utf8("transactions of H")),
            Sha256.plain(Bytes.utf8("state after H")),
            founders.hash(),
            founders.without(leaving).hash(),
            key(1).publicKey(),
            Optional.of(approved.id()),
            Optional.empty(),
            Optional.empty(),
            0,
            Sha256.plain(Bytes.utf8("blocks before H")));
    List<VoteSignature> signatures =
        List.of(1, 2, 3, 4).stream().map(v -> precommit(header, key(v))).toList();
    return UpgradeCertificates.assemble(
        source.alpha().header(),
        founders,
        List.of(),
        List.of(1, 2, 3, 4).stream().map(v -> attestation(source, v)).toList(),
        approved,
        yes.stream().map(v -> yes(approved, v)).toList(),
        header,
        CommitCertificate.of(HEIGHT, 0, header.hash(), signatures));
  }

  SignedAttestation attestation(GenesisPair pair, int validator) {
    Attestation attestation = new Attestation(pair.id(), key(validator).publicKey());
    return new SignedAttestation(attestation, key(validator).sign(attestation.signingBytes()));
  }

  /**
   * Returns another valid pair for the target's network and generation, with one different balance.
   */
  GenesisPair otherTarget() {
    GenesisParameters alpha = target.alpha().parameters();
    List<GenesisAccount> accounts = new ArrayList<>(alpha.accounts());
    accounts.set(0, new GenesisAccount(accounts.get(0).owner(), accounts.get(0).balance() + 1));
    GenesisParameters richer =
        GenesisParameters.of(
            alpha.network(),
            alpha.generation(),
            alpha.kind(),
            alpha.chain(),
            alpha.deltaMinAlphaBlocks(),
            alpha.committee(),
            accounts);
    return GenesisGenerator.generatePair(
        richer, target.delta().parameters(), Optional.of(source.alpha().hash()));
  }

  ChainId sourceChain() {
    return source.id().chain(ChainKind.ALPHA);
  }

  static Hash hash(String text) {
    return Sha256.plain(Bytes.utf8(text));
  }

  private SignedTransaction yes(Proposal approved, int voter) {
    return SignedTransaction.sign(
        new Transaction(
            sourceChain(),
            key(voter).publicKey(),
            1,
            new Payload.CastVote(approved.id(), Ballot.YES)),
        key(voter));
  }

  private static VoteSignature precommit(Header header, KeyPair key) {
    Vote vote =
        new Vote(
            VoteType.PRECOMMIT, header.height(), 0, Optional.of(header.hash()), key.publicKey());
    return new VoteSignature(key.publicKey(), key.sign(vote.signingBytes(header.chain())));
  }

  private Committee committee(List<Integer> governors, List<Integer> publics) {
    List<Member> members = new ArrayList<>();
    governors.forEach(v -> members.add(new Member(key(v).publicKey(), Role.GOVERNOR)));
    publics.forEach(v -> members.add(new Member(key(v).publicKey(), Role.PUBLIC)));
    return Committee.of(members);
  }

  private GenesisPair pair(
      NetworkId network, int generation, Committee members, Optional<Hash> predecessor) {
    return GenesisGenerator.generatePair(
        parameters(network, generation, ChainKind.ALPHA, members),
        parameters(network, generation, ChainKind.DELTA, members),
        predecessor);
  }

  private GenesisParameters parameters(
      NetworkId network, int generation, ChainKind kind, Committee members) {
    return GenesisParameters.of(
        network,
        generation,
        kind,
        CHAIN,
        MIN_ALPHA_BLOCKS,
        members,
        List.of(
            new GenesisAccount(key(1).publicKey(), 1_000_000),
            new GenesisAccount(key(2).publicKey(), 1_000_000)));
  }
}
