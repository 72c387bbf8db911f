package org.alphadelta.spec;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.spec.SpecNetwork.SOURCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.alphadelta.Records;
import org.alphadelta.chaos.engine.FaultyDisk;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.journal.ChainSwapEvent;
import org.alphadelta.journal.Occasion;
import org.alphadelta.node.chain.pair.ReplayedPair;
import org.alphadelta.node.root.ReplayedOrders;
import org.alphadelta.node.runtime.MirroredHome;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.node.swap.ReplayedSwap;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.ChainSigning;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.SourceAccounts;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockStore;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.ChainOrigin;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.signer.ChainChannel;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.ParameterStore;
import org.alphadelta.storage.signing.AttestationSlot;
import org.alphadelta.storage.signing.FileSignState;

/**
 * An honest validator of {@code Swap.tla}. Its rules, signing states and swap files are the node's
 * own, on a disk in memory. This class only passes messages between them, in place of the actors.
 */
final class ReplayedNode {
  private static final HomeLayout HOME = new HomeLayout(Path.of("/home/v"));
  private static final UpgradeProtocol.Retry RETRY = new UpgradeProtocol.Retry(Occasion.TIME);
  private static final int MAX_DISK_OPERATIONS = 200;

  final Map<ChainKind, ReplayedChain> source;
  final Map<ChainKind, ChainOrigin> inherited = new EnumMap<>(ChainKind.class);
  private final List<ChainSwapEvent> journal = new ArrayList<>();
  private final ValidatorKeys keys;
  private final GenesisPair target;
  private FaultyDisk disk = new FaultyDisk();

  // A crash loses these.
  ReplayedOrders orders;
  ReplayedSwap swap;
  private ReplayedPair pair;
  private NodeEnvironment environment;
  private final Map<ChainId, ChainSigning> owners = new HashMap<>();

  ReplayedNode(ValidatorKeys keys, Map<ChainKind, ReplayedChain> source, GenesisPair target) {
    this.keys = keys;
    this.source = source;
    this.target = target;
    new ChainDirectory(disk, HOME, SOURCE.id()).createIfAbsent(SOURCE);
    new ChainPointer(disk, HOME).pointAt(SOURCE.id());
    Pairs.serving(startSigner(), SOURCE.id());
    for (ChainKind kind : ChainKind.values()) {
      new ParameterStore(disk, HOME).write(target.of(kind).parameters().canonical());
    }
    start();
  }

  private void start() {
    owners.clear();
    orders = new ReplayedOrders();
    environment = startSigner();
    pair = new ReplayedPair(environment.keys().orElseThrow(), kind -> source.get(kind).head());
    swap = new ReplayedSwap(environment, journal, this::receive);
  }

  private NodeEnvironment startSigner() {
    NodeEnvironment keyless =
        new NodeEnvironment(disk, HOME, TestChains.VERIFIER, Optional.empty(), Pairs.pins(SOURCE));
    return MirroredHome.withSigner(Records.with(keyless, "keys", Optional.of(keys)));
  }

  private void receive(UpgradeProtocol.Notification order) {
    orders.receive(order);
    if (order instanceof UpgradeProtocol.RetireSource retire) {
      pair.leaveAlpha(retire.height());
    }
  }

  /** Kills the node at the first disk operation that leaves this many files, and restarts it. */
  void crash(int files) {
    FaultyDisk before = disk.afterKill();
    disk = before.copy();
    for (int operation = 1; files().size() < files; operation++) {
      assertThat(operation).isLessThan(MAX_DISK_OPERATIONS);
      disk = before.copy().scheduleFault(operation, FaultyDisk.Fault.CRASH_AFTER);
      assertThatThrownBy(
              () -> {
                start();
                retry();
              })
          .isInstanceOf(FaultyDisk.Crash.class);
      disk = disk.afterKill();
    }
    start();
  }

  void retry() {
    swap.handle(RETRY);
  }

  /** Passes on the confirmations that the actors keep resending. Nothing on disk changes. */
  void resend() throws IOException {
    if (inherited.containsKey(DELTA)) {
      pair.closedElsewhere();
    }
    for (ChainKind kind : ChainKind.values()) {
      if (!pair.limits(kind).isEmpty() && mark(kind).isPresent()) {
        pair.marked(kind);
        if (kind == ALPHA) {
          orders.alphaLastHeightStored(SOURCE.id());
        }
      }
    }
  }

  void writeMark(ChainKind kind) throws IOException, SafetyViolation {
    for (long limit : pair.limits(kind)) {
      owner(source.get(kind).head()).forbidSigningAbove(limit);
    }
  }

  boolean mayMark(ChainKind kind) throws IOException {
    return mark(kind).isEmpty() && !pair.limits(kind).isEmpty();
  }

  boolean hasLeftBoth() {
    return pair.isClosed();
  }

  Optional<Long> mark(ChainKind kind) throws IOException {
    return signState(SOURCE.id().chain(kind)).load().orElseThrow().lastHeight();
  }

  /** Returns whether the node would sign the next height of a source chain. */
  boolean signs(ChainKind kind) throws IOException, SafetyViolation {
    ChainHead head = source.get(kind).head();
    return pair.startsNextHeight(kind)
        && owner(head).keyFor(head.nextHeight(), head.committee()).isPresent();
  }

  /** Validates the block after {@code head}, and signs it through the signing state. */
  VoteSignature precommit(ChainHead head, Block block, AlphaView alpha)
      throws IOException, SafetyViolation {
    assertThat(BlockRules.validateAndExecute(head, block, alpha, TestChains.VERIFIER))
        .isInstanceOf(BlockVerdict.Valid.class);
    ChainSigning owner = owner(head);
    PublicKey key = owner.keyFor(block.height(), head.committee()).orElseThrow();
    Vote vote = new Vote(VoteType.PRECOMMIT, block.height(), 0, Optional.of(block.hash()), key);
    SignRequest request = SignRequest.of(vote, Optional.of(polka(head, block)), List.of());
    owner.startHeight(block.height(), List.of());
    owner.sign(SignRequest.of(prevote(block, key), Optional.empty(), List.of()));
    owner.sign(request);
    // The first poll may only recall the state, and a refusal is reported once it is repeated.
    return Stream.generate(owner::pollReplies)
        .limit(4)
        .flatMap(news -> news.stream().flatMap(memory -> memory.messages().stream()))
        .filter(request.message()::hasSameContent)
        .map(signed -> new VoteSignature(key, signed.signature()))
        .findFirst()
        .orElseThrow(
            () ->
                new AssertionError(
                    SignerChannels.of(environment.keys()).flatMap(SignerChannels::refusal)));
  }

  private static Vote prevote(Block block, PublicKey key) {
    return new Vote(VoteType.PREVOTE, block.height(), 0, Optional.of(block.hash()), key);
  }

  /** The specification leaves out prevotes, so all members have cast theirs. */
  private static PolkaCertificate polka(ChainHead head, Block block) {
    List<VoteSignature> prevotes = new ArrayList<>();
    for (PublicKey key : head.committee().keys()) {
      Bytes signed = prevote(block, key).signingBytes(head.chain());
      prevotes.add(new VoteSignature(key, Actors.pair(key).sign(signed)));
    }
    return PolkaCertificate.of(block.height(), 0, block.hash(), prevotes);
  }

  /**
   * Takes the accounts from the node's own chains if they have come far enough, or from a peer's.
   */
  void inherit(ChainKind kind, Map<ChainKind, ReplayedChain> peer) {
    inherited.put(
        kind, heir(target, kind, source).or(() -> heir(target, kind, peer)).orElseThrow());
  }

  /** Returns a target chain with the accounts from these source chains, once they have split. */
  static Optional<ChainOrigin> heir(
      GenesisPair target, ChainKind kind, Map<ChainKind, ReplayedChain> chains) {
    var stores =
        new SourceAccounts.Stores(
            SOURCE.alpha(), chains.get(ALPHA), Optional.of(chains.get(DELTA)));
    return SourceAccounts.readAndVerify(target, kind, stores, TestChains.VERIFIER)
        .map(found -> GenesisGenerator.origin(target.of(kind), found.tree()));
  }

  /** Returns the specification's names of the target's files that exist. */
  List<String> files() {
    GenesisPairId id = target.id();
    PublicKey key = keys.keyIn(target.committee()).orElseThrow();
    return Stream.of(
            Map.entry(
                "attestation",
                new AttestationSlot(disk, HOME, id.network(), id.generation(), key)
                    .read()
                    .isPresent()),
            Map.entry(
                "signing states",
                disk.exists(signState(id.chain(ALPHA)).path())
                    && disk.exists(signState(id.chain(DELTA)).path())),
            Map.entry("genesis", disk.exists(HOME.genesis(id))),
            Map.entry("pointer", new ChainPointer(disk, HOME).read().equals(Optional.of(id))))
        .filter(Map.Entry::getValue)
        .map(Map.Entry::getKey)
        .toList();
  }

  private ChainSigning owner(ChainHead head) {
    ChainChannel.Blocks blocks =
        new ChainChannel.Blocks() {
          @Override
          public <T> Optional<T> read(ChainId chain, Function<BlockStore, Optional<T>> reading) {
            return chain.equals(SOURCE.id().chain(chain.kind()))
                ? reading.apply(source.get(chain.kind()))
                : Optional.empty();
          }
        };
    return owners.computeIfAbsent(
        head.chain(),
        id ->
            new ChainSigning(
                id,
                environment.keys().orElseThrow(),
                environment.signStates().orElseThrow().open(id),
                SignerChannels.of(environment.keys()).orElseThrow().open(head.origin(), blocks),
                false));
  }

  private FileSignState signState(ChainId chain) {
    return new FileSignState(disk, HOME, chain, keys.identity());
  }
}
