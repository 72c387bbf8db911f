package org.alphadelta.spec;

import static org.alphadelta.core.chain.ChainKind.ALPHA;
import static org.alphadelta.core.chain.ChainKind.DELTA;
import static org.alphadelta.protocol.governance.Actors.pair;
import static org.alphadelta.protocol.governance.Actors.v;
import static org.alphadelta.protocol.ledger.TestChains.VERIFIER;
import static org.alphadelta.spec.SpecNetwork.BYZANTINE;
import static org.alphadelta.spec.SpecNetwork.PAYEE;
import static org.alphadelta.spec.SpecNetwork.PAYER;
import static org.alphadelta.spec.SpecNetwork.ROTATED;
import static org.alphadelta.spec.SpecNetwork.SOURCE;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.node.runtime.UpgradeProtocol;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.signing.SafetyViolation;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.Inheritance;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.governance.ChangeRules;
import org.alphadelta.protocol.ledger.AlphaBlock;
import org.alphadelta.protocol.ledger.AlphaView;
import org.alphadelta.protocol.ledger.BlockRules;
import org.alphadelta.protocol.ledger.BlockVerdict;
import org.alphadelta.protocol.ledger.ChainHead;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.alphadelta.protocol.ledger.state.ChainState;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/**
 * Replays {@code Swap.tla} on three {@link ReplayedNode}s. It plays consensus and the Byzantine
 * validator, which tries every anchor and offers the accounts of every block.
 */
final class SwapReplay implements SpecReplay {
  private static final int NEVER = 99;
  private static final Object NONE = List.of();

  private final TestChains prelude = SpecNetwork.chains();
  private final List<ReplayedNode> nodes = new ArrayList<>();
  private final Map<ChainKind, ReplayedChain> source;
  private final Map<ChainKind, ReplayedChain> target = new EnumMap<>(ChainKind.class);
  private final List<Integer> yes;
  private final ChainKind carrier;
  private final GenesisPair successor;
  private final Hash proposal;

  /** The real heights of the specification's Alpha blocks 0 to 4. */
  private final List<Long> alphaHeights;

  /** The part of the state that changes only with a source block, and is slow to read. */
  private Map<String, Object> sourceState;

  /** Rotates a key and holds the vote, up to the block before the activation block. */
  SwapReplay(TlaValue first) {
    yes = first.numbers("yes");
    carrier = kind(first.text("carrier"));
    Pairs.include(prelude, 1, new Payload.ProposeChange(SpecNetwork.ROTATION));
    long rotation = prelude.alpha.height() + ChangeRules.DELAY_BLOCKS;
    long activation = rotation + 1 + SpecNetwork.ACTIVATION_AGE;
    alphaHeights = List.of(0L, rotation, activation - 1, activation, activation + 1);
    prelude.alphaTo(rotation);
    successor = SpecNetwork.target(prelude.alpha.committee());
    proposal =
        Pairs.propose(prelude, 2, SpecNetwork.terms(successor.committee(), activation, true));
    votersSend(new Payload.CastVote(proposal, Ballot.YES));
    votersSend(
        new Payload.AttestReadiness(proposal, successor.id().alpha(), successor.id().delta()));
    prelude.alphaTo(activation - 1);
    source = copyOfPrelude();
    sourceState = describeSource();
    Stream.of(List.of(pair(1), pair(ROTATED)), List.of(pair(2)), List.of(pair(3)))
        .forEach(
            keys ->
                nodes.add(new ReplayedNode(new ValidatorKeys(keys), copyOfPrelude(), successor)));
  }

  private void votersSend(Payload payload) {
    prelude.alphaBlock(
        yes.stream()
            .map(
                voter ->
                    TestChains.sign(prelude.alpha, pair(voter == 1 ? ROTATED : voter), payload))
            .toArray(SignedTransaction[]::new));
  }

  private Map<ChainKind, ReplayedChain> copyOfPrelude() {
    return Map.of(
        ALPHA, ReplayedChain.alphaOf(prelude), DELTA, new ReplayedChain(prelude.delta.origin()));
  }

  @Override
  public void take(TlaValue action) throws Exception {
    switch (action.text("action")) {
      case "SourceBlock" -> sourceBlock(kind(action.text("chain")), action);
      case "TargetBlock" -> targetBlock(kind(action.text("chain")), action.numbers("signers"));
      default -> take(nodes.get(action.number("node") - 1), action);
    }
  }

  private void take(ReplayedNode node, TlaValue action) throws Exception {
    switch (action.text("action")) {
      case "Sync" -> sync(node, kind(action.text("argument")));
      case "Mark" -> node.writeMark(kind(action.text("argument")));
      case "Inherit" -> node.inherit(kind(action.text("argument")), source);
      case "Step" -> step(node, action.text("argument"));
      case "Crash" -> node.crash(action.number("argument"));
      case "Close" -> {
        ChainHead delta = node.source.get(DELTA).head();
        node.swap.handle(
            new UpgradeProtocol.DeltaClosed(SOURCE.id(), delta.height(), delta.hash()));
      }
      default -> throw new IllegalArgumentException("unknown action " + action);
    }
    node.resend();
    // Neither a target chain without blocks, nor the certificate of others, may move a node.
    for (ChainKind kind : ChainKind.values()) {
      node.swap.handle(
          new UpgradeProtocol.ChainAdvanced(successor.id(), kind, 0, successor.id().hash(kind)));
    }
    if (!yes.contains(action.number("node")) && action.text("action").equals("Sync")) {
      showCertificate(node);
    }
  }

  private void sync(ReplayedNode node, ChainKind kind) {
    ReplayedChain own = node.source.get(kind);
    own.apply(
        source.get(kind).certifiedBlock(own.height() + 1).orElseThrow(),
        node.source.get(ALPHA).view());
  }

  private void step(ReplayedNode node, String to) {
    switch (to) {
      case "activated" -> showCertificate(node);
      case "alpha_stable", "completed" -> {
        ChainHead head = target.get(to.equals("completed") ? DELTA : ALPHA).head();
        node.swap.handle(
            new UpgradeProtocol.ChainAdvanced(
                successor.id(), head.kind(), head.height(), head.hash()));
      }
      default -> node.retry();
    }
  }

  private void showCertificate(ReplayedNode node) {
    ReplayedChain alpha = source.get(ALPHA);
    UpgradeCertificates.assembleFromChain(
            alpha.head(), alpha, proposal, Pairs.attestations(SOURCE, 1, 3))
        .ifPresent(proof -> node.swap.handle(new UpgradeProtocol.Activate(SOURCE.id(), proof)));
  }

  private void sourceBlock(ChainKind kind, TlaValue action) throws Exception {
    ReplayedChain chain = source.get(kind);
    Block block =
        chain.build(
            anchoredAt(action.number("anchor")),
            action.is("pays") ? List.of(transfer(SOURCE)) : List.of());
    List<VoteSignature> signatures = new ArrayList<>();
    for (int signer : action.numbers("signers")) {
      ReplayedNode node = nodes.get(signer - 1);
      signatures.add(
          node.precommit(node.source.get(kind).head(), block, node.source.get(ALPHA).view()));
    }
    chain.apply(certified(chain.head(), block, signatures), source.get(ALPHA).view());
    sourceState = describeSource();
  }

  /** Both chains are offered the transfer as it was first signed, and as it was signed again. */
  private void targetBlock(ChainKind kind, List<Integer> signers) throws Exception {
    ReplayedChain chain = new ReplayedChain(nodes.get(signers.getFirst() - 1).inherited.get(kind));
    target.put(kind, chain);
    AlphaView alpha = target.get(ALPHA).view();
    Block block = chain.build(alpha, List.of(transfer(SOURCE), transfer(successor)));
    List<VoteSignature> signatures = new ArrayList<>();
    for (int signer : signers) {
      ReplayedNode node = nodes.get(signer - 1);
      signatures.add(node.precommit(ChainHead.genesis(node.inherited.get(kind)), block, alpha));
    }
    chain.apply(certified(chain.head(), block, signatures), alpha);
  }

  private static CertifiedBlock certified(ChainHead head, Block block, List<VoteSignature> honest) {
    List<VoteSignature> all = new ArrayList<>(honest);
    if (head.committee().contains(v(BYZANTINE))) {
      all.addAll(TestChains.commit(block.header(), pair(BYZANTINE)).signatures());
    }
    return new CertifiedBlock(block, CommitCertificate.of(block.height(), 0, block.hash(), all));
  }

  private SignedTransaction transfer(GenesisPair on) {
    return TestChains.sign(on.id().chain(carrier), pair(PAYER), 0, TestChains.pay(v(PAYEE), 1));
  }

  private AlphaView anchoredAt(int anchor) {
    return new ChosenAnchor(source.get(ALPHA).view(), alphaHeights.get(anchor));
  }

  /** Makes a proposer refer to one Alpha block, whether or not the rules allow it. */
  private record ChosenAnchor(AlphaView real, long chosen) implements AlphaView {
    @Override
    public Optional<AlphaBlock> at(long height) {
      return real.at(chosen);
    }

    @Override
    public AlphaBlock newest() {
      return real.newest();
    }

    @Override
    public AlphaView snapshot() {
      return this;
    }

    @Override
    public OptionalLong nextCommitteeChangeAfter(long height) {
      return OptionalLong.empty();
    }
  }

  @Override
  public Map<String, Object> state() {
    Map<String, Object> state = new TreeMap<>(sourceState);
    state.put(
        "target",
        perChain(
            kind -> target.containsKey(kind) ? accounts(target.get(kind).head().state()) : NONE));
    state.put("node", nodes.stream().map(this::describe).toList());
    state.put("may", nodes.stream().map(SwapReplay::permissions).toList());
    return state;
  }

  private Map<String, Object> describe(ReplayedNode node) {
    return Map.of(
        "head", perChain(kind -> height(kind, node.source.get(kind).height())),
        "mark", perChain(kind -> node.mark(kind).map(last -> height(kind, last)).orElse(NEVER)),
        "step",
            node.swap
                .upgrade()
                .map(upgrade -> upgrade.step().name().toLowerCase(Locale.ROOT))
                .orElse("none"),
        "closed", node.swap.upgrade().filter(upgrade -> upgrade.sourceClosed()).isPresent(),
        "files", node.files(),
        "accounts",
            perChain(
                kind ->
                    node.inherited.containsKey(kind)
                        ? accounts(node.inherited.get(kind).state())
                        : NONE),
        "orders", node.orders.names());
  }

  private static Map<String, Object> permissions(ReplayedNode node) {
    return Map.of(
        "sign",
        perChain(node::signs),
        "mark",
        perChain(node::mayMark),
        "start",
        perChain(node.orders::hasStarted),
        "close",
        node.hasLeftBoth());
  }

  private Map<String, Object> describeSource() {
    return Map.of(
        "source",
        perChain(
            kind ->
                IntStream.rangeClosed(1, tip(kind)).mapToObj(h -> describeBlock(kind, h)).toList()),
        "anchors",
        SpecNetwork.numbers(tip(ALPHA), this::isValidAnchor),
        "served",
        perChain(
            kind ->
                ReplayedNode.heir(successor, kind, source)
                    .<Object>map(heir -> accounts(heir.state()))
                    .orElse(NONE)),
        "provable",
        perChain(kind -> SpecNetwork.numbers(tip(kind), h -> isProvable(kind, h))));
  }

  private Map<String, Object> describeBlock(ChainKind kind, int height) {
    ChainHead head = source.get(kind).head(realHeight(kind, height));
    return Map.of(
        "anchor", height(ALPHA, head.anchor().map(BlockId::height).orElse(head.height())),
        "next", SpecNetwork.keys(head.committee()::contains),
        "accounts", accounts(head.state()));
  }

  private boolean isValidAnchor(int anchor) {
    ReplayedChain delta = source.get(DELTA);
    return !delta.head().hasEnded()
        && BlockRules.validateAndExecute(
                delta.head(),
                delta.build(anchoredAt(anchor), List.of()),
                source.get(ALPHA).view(),
                VERIFIER)
            instanceof BlockVerdict.Valid;
  }

  private boolean isProvable(ChainKind kind, int height) {
    ReplayedChain alpha = source.get(ALPHA);
    SplitProof claim = source.get(kind).claimSplit(realHeight(kind, height));
    SplitProof activation =
        kind == ALPHA ? claim : alpha.splitProof().orElse(alpha.claimSplit(alphaHeights.get(1)));
    Optional<SplitProof> closing = kind == ALPHA ? Optional.empty() : Optional.of(claim);
    // A Byzantine node may also hide the rotation, to pass it off as the split.
    return Stream.of(alpha.changes(), List.<CommitteeChange>of())
        .map(
            changes ->
                new Inheritance.FromSource(
                    SOURCE.alpha().header(), SOURCE.committee(), activation, closing, changes))
        .anyMatch(proof -> proof.check(successor, VERIFIER).isEmpty());
  }

  private static Map<String, Object> accounts(ChainState state) {
    return Map.of(
        "payer", (int) state.account(v(PAYER)).balance(),
        "payee", (int) state.account(v(PAYEE)).balance(),
        "sequence", (int) state.account(v(PAYER)).nextSequence());
  }

  private int tip(ChainKind kind) {
    return height(kind, source.get(kind).height());
  }

  private int height(ChainKind kind, long real) {
    return kind == ALPHA ? alphaHeights.indexOf(real) : (int) real;
  }

  private long realHeight(ChainKind kind, int height) {
    return kind == ALPHA ? alphaHeights.get(height) : height;
  }

  private static ChainKind kind(String name) {
    return name.equals("alpha") ? ALPHA : DELTA;
  }

  private interface ChainQuery {
    Object of(ChainKind kind) throws IOException, SafetyViolation;
  }

  private static Map<String, Object> perChain(ChainQuery query) {
    try {
      return Map.of("alpha", query.of(ALPHA), "delta", query.of(DELTA));
    } catch (IOException | SafetyViolation e) {
      throw new AssertionError(e);
    }
  }
}
