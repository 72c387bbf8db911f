package org.alphadelta.operator.recovery;

import static com.google.common.base.Strings.lenientFormat;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.operator.access.OperatorShell;
import org.alphadelta.operator.client.LightClient;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.operator.client.ProvenEntry;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.operator.client.RemoteProofs;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.protocol.governance.Progression;
import org.alphadelta.protocol.ledger.BlockAge;
import org.alphadelta.protocol.ledger.BlockExecutor;
import org.alphadelta.protocol.ledger.OwnSignatures;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.storage.signing.Recovery;
import tools.jackson.databind.JsonNode;

/**
 * Asks untrusted nodes how far the chains are, and verifies each answer from the pin file. A node
 * cannot claim too much, because a height needs a commit certificate. It can be behind, so this
 * class also waits for a block that was made after it began to ask.
 */
final class CertifiedHeights {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /** A certificate holds only a quorum, so one block does not show that the key is out of use. */
  private static final int WATCHED_BLOCKS = 12;

  /** A chain that needs the key is watched for this many of its block intervals, at least. */
  private static final int WATCHED_INTERVALS = 3;

  private final List<NodeHttpClient> nodes = new ArrayList<>();
  private final Map<ChainKind, ChainTip> tips = new EnumMap<>(ChainKind.class);
  private final Map<NodeHttpClient, RemoteProofs> proofs = new HashMap<>();
  private final long beganMillis = System.currentTimeMillis();
  private final long newFromMillis = nowPlusMaxDriftMillis();
  private final OperatorShell shell;

  /** Shared by all nodes, so that one honest node exposes the keys that have left. */
  private final LightClient client;

  /** The validator's keys, oldest first. */
  private final List<PublicKey> keys;

  private boolean isMember;

  /** The chains of which a node has shown a block at or above the split. */
  private final Set<ChainKind> split = EnumSet.noneOf(ChainKind.class);

  /**
   * Whether the last poll has shown a block from the future. No timestamp then proves a block new.
   */
  private boolean isUndated;

  private Optional<UnclosedSource> unclosed = Optional.empty();

  private final Set<Hash> newBlocks = new HashSet<>();

  /**
   * Fetches the genesis from each node, verifies it against the pin file, and chooses the pair to
   * recover. A node that fails, here or later, is skipped with a note. The error of the last
   * remaining node ends the command.
   *
   * @param stored what the owner of the signing state has kept
   */
  CertifiedHeights(
      List<NodeHttpClient> named,
      RemoteGenesis.Root root,
      List<PublicKey> keys,
      RemoteGenesis.Own stored,
      OperatorShell shell) {
    this.shell = shell;
    this.keys = keys;
    Map<NodeHttpClient, LightClient> clients = new LinkedHashMap<>();
    List<UpgradeCertificate> upgrades = new ArrayList<>(stored.certificates());
    nodes.addAll(named);
    for (NodeHttpClient node : named) {
      try {
        upgrades.addAll(RemoteGenesis.fetchUpgradeCertificates(node));
        clients.put(node, RemoteGenesis.verifyByHashOrAttestations(node, root, stored));
      } catch (OperatorError failure) {
        dropNodeOrFailIfLast(node, failure);
      }
    }
    clients.forEach(
        (node, one) -> {
          one.addCertificates(upgrades);
          if (one.findOutgoingUpgrade()
              .filter(upgrade -> !isMemberOf(upgrade.stayers()) && !mayOutlastSplit(upgrade))
              .isPresent()) {
            dropNodeOrFailIfLast(node, upgradedChainError(node, one.pair().id()));
          }
        });
    client = chooseNewest(nodes.stream().map(node -> requireNonNull(clients.get(node))).toList());
    clients.forEach(
        (node, one) -> {
          if (nodes.contains(node) && !one.pair().id().equals(pair().id())) {
            dropNodeOrFailIfLast(
                node, OperatorError.no("It runs the earlier chains " + one.pair().id() + "."));
          }
        });
  }

  /**
   * A validator that is a member of old and new chains has a choice, and the newest nodes make it.
   */
  private LightClient chooseNewest(List<LightClient> clients) {
    LightClient newest =
        Collections.max(
            clients, Comparator.comparing(one -> one.pair().id(), GenesisPairId.BY_SUCCESSION));
    if (!isMemberOf(newest.pair().committee())
        && clients.stream().anyMatch(one -> !one.pair().id().equals(newest.pair().id()))) {
      throw OperatorError.no(
          "The nodes run different generations. Name only nodes of this validator's chains.");
    }
    return newest;
  }

  private boolean isMemberOf(Committee committee) {
    return keys.stream().anyMatch(committee::contains)
        || committee.key(new ValidatorId(keys.getFirst())).isPresent();
  }

  /**
   * Returns whether this validator's node may have to run an upgrade's source chains, although they
   * continue without it. That is so only on the way to mainnet: a Yes voter runs them until the
   * closing block, and a former validator stays there like any observer.
   */
  private boolean mayOutlastSplit(UpgradeCertificate upgrade) {
    return Progression.isNeverUpgraded(upgrade.terms().targetNetwork())
        && (isMemberOf(upgrade.committee()) || !isMemberOf(upgrade.terms().successor()));
  }

  /**
   * Returns the upgrade of {@link #pair}, if this validator has voted Yes for it. It leads to
   * mainnet, because the constructor accepts no node on the source chains of any other.
   */
  Optional<UpgradeCertificate> findPendingHandover() {
    return client
        .findOutgoingUpgrade()
        .filter(upgrade -> isMemberOf(upgrade.committee()) && !isMemberOf(upgrade.stayers()));
  }

  private static OperatorError upgradedChainError(NodeHttpClient node, GenesisPairId pair) {
    return OperatorError.no(
        lenientFormat(
            "%s runs %s, which has been upgraded and continues without this validator. Name a node of the new chains.",
            node, pair));
  }

  /**
   * Returns the earliest time, in milliseconds since the Unix epoch, of a block that was surely
   * made after now. A dishonest proposer can date its block ahead.
   */
  static long nowPlusMaxDriftMillis() {
    return System.currentTimeMillis() + BlockExecutor.MAX_DRIFT_MILLIS;
  }

  /**
   * Returns what {@link #pollTipsUntilConclusive} has proven, with the chosen watermarks. New
   * blocks above a split say nothing about the new chains, and neither do Delta's, which closes
   * later than Alpha.
   */
  Recovery toRecovery(Map<ChainId, Position> watermarks) {
    boolean precedesUpgrade =
        requireNonNull(tips.get(ChainKind.ALPHA)).advancesWithoutKey()
            && split.isEmpty()
            && client.findOutgoingUpgrade().isEmpty();
    return precedesUpgrade
        ? Recovery.beforeAnyUpgrade(watermarks)
        : new Recovery(watermarks, isUndated ? Recovery.UNDATED : newFromMillis);
  }

  /** Returns a node that runs {@link #pair}. */
  NodeHttpClient firstUsableNode() {
    return nodes.getFirst();
  }

  GenesisPair pair() {
    return client.pair();
  }

  List<UpgradeCertificate> upgrades() {
    return client.upgrades();
  }

  /**
   * Returns the split of the source Alpha, if {@link #pollTipsUntilConclusive} has found its Delta
   * still open.
   */
  Optional<CommitteeChange> alphaSplitIfDeltaOpen() {
    return unclosed.map(UnclosedSource::alphaSplit);
  }

  /** Returns whether a chain is one of {@link #pair}, or of an earlier generation. */
  boolean isSameOrSuccessorOf(ChainId own) {
    ChainId asked = pair().id().chain(own.kind());
    return asked.equals(own)
        || (asked.isLaterThan(own)
            && pair().alpha().header().predecessor().isPresent()
            && upgrades().stream()
                .map(upgrade -> UpgradeCertificates.source(upgrade).chain(own.kind()))
                .filter(own::equalsIgnoringGenesis)
                .allMatch(own::equals));
  }

  /**
   * Polls the nodes until each chain has made enough blocks without the key, or until {@code
   * patience} has passed. A chain that needs the key is watched too, because it makes blocks only
   * if another process has that key.
   *
   * @throws OperatorError with exit code 10 if a new block carries the key's signature
   */
  List<ChainTip> pollTipsUntilConclusive(Duration patience) throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.millis() + patience.toMillis();
    long began = clock.millis();
    while (true) {
      refreshBothTips();
      boolean seenEnough = newBlocks.size() >= WATCHED_BLOCKS;
      boolean isSettled =
          tips.values().stream()
              .allMatch(tip -> (tip.advancesWithoutKey() && seenEnough) || tip.needsKey());
      long earliest =
          began
              + Math.max(BlockExecutor.MAX_DRIFT_MILLIS, WATCHED_INTERVALS * blockIntervalMillis());
      if (clock.millis() >= (isSettled ? Math.min(earliest, end) : end)) {
        return findPendingHandover().map(this::concludeBeforeHandover).orElseGet(this::conclude);
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private List<ChainTip> conclude() {
    unclosed = findSourceWithOpenDelta();
    return Stream.concat(tips.values().stream(), unclosed.stream().map(UnclosedSource::delta))
        .toList();
  }

  /**
   * Mainnet starts only after the closing block, so no node can be asked about it yet. Nothing
   * proves that the nodes are not hiding that block, so mainnet's chains have no safe watermark.
   */
  private List<ChainTip> concludeBeforeHandover(UpgradeCertificate handover) {
    if (split.contains(ChainKind.DELTA)) {
      throw upgradedChainError(firstUsableNode(), pair().id());
    }
    ChainTip delta = requireNonNull(tips.get(ChainKind.DELTA));
    unclosed = Optional.of(new UnclosedSource(pair(), UnclosedSource.splitOf(handover), delta));
    GenesisPairId mainnet = UpgradeCertificates.successor(handover.terms());
    return List.of(
        delta,
        tipBeforeFirstBlock(mainnet.chain(ChainKind.ALPHA), handover.terms().successor()),
        tipBeforeFirstBlock(mainnet.chain(ChainKind.DELTA), handover.terms().successor()));
  }

  private ChainTip tipBeforeFirstBlock(ChainId chain, Committee founders) {
    boolean needed = keys.stream().anyMatch(key -> ChainTip.isNeededForQuorum(key, founders));
    return new ChainTip(chain, 0, needed, false, Optional.empty());
  }

  /** Returns the block interval that Alpha's newest proven committee has. */
  private long blockIntervalMillis() {
    return requireNonNull(tips.get(ChainKind.ALPHA))
        .lastChange()
        .flatMap(change -> change.next().parameters())
        .orElse(pair().alpha().parameters().chain())
        .blockIntervalMillis();
  }

  /**
   * Returns the pair that an empty home should start from, after {@link #pollTipsUntilConclusive}.
   */
  Optional<GenesisPair> genesisForEmptyHome() {
    return unclosed
        .map(UnclosedSource::pair)
        .or(
            () ->
                Optional.of(pair())
                    .filter(pair -> pair.alpha().header().predecessor().isPresent()));
  }

  private Optional<UnclosedSource> findSourceWithOpenDelta() {
    if (upgrades().isEmpty() || tips.values().stream().allMatch(tip -> tip.height() > 0)) {
      return Optional.empty();
    }
    List<UnclosedSource> answers = new ArrayList<>();
    for (NodeHttpClient node : nodes) {
      try {
        UnclosedSource.fetch(new RemoteProofs(node, client), upgrades().getLast(), keys)
            .ifPresent(answers::add);
      } catch (OperatorError failure) {
        shell.printNote(
            "note: cannot tell whether the old Delta has closed: " + failure.getMessage());
      }
    }
    return answers.stream().max(Comparator.comparingLong(source -> source.delta().height()));
  }

  /**
   * Returns whether a key is a founder, or was a member during {@link #pollTipsUntilConclusive}.
   */
  boolean wasSeenInCommittee() {
    return isMember || isMemberOf(pair().committee());
  }

  /**
   * A newly shown change discards all earlier answers, because departed keys may have given them.
   */
  private void refreshBothTips() {
    tips.putAll(
        client.repeatUntilNoNewHistory(
            () -> {
              isUndated = false;
              ChainTip alpha = pollHighestTip(ChainKind.ALPHA);
              ChainTip delta = pollDelta(alpha);
              tips.clear();
              return Map.of(ChainKind.ALPHA, alpha, ChainKind.DELTA, delta);
            }));
  }

  /** Delta has no block before Alpha reaches its gate, and until then the same committee. */
  private ChainTip pollDelta(ChainTip alpha) {
    return alpha.height() < pair().delta().header().deltaMinAlphaBlocks()
        ? new ChainTip(
            pair().id().chain(ChainKind.DELTA),
            0,
            alpha.needsKey(),
            alpha.advancesWithoutKey(),
            Optional.empty())
        : pollHighestTip(ChainKind.DELTA);
  }

  private ChainTip pollHighestTip(ChainKind kind) {
    Optional<ChainTip> before = Optional.ofNullable(tips.get(kind));
    List<ChainTip> answers = new ArrayList<>(before.stream().toList());
    for (NodeHttpClient node : List.copyOf(nodes)) {
      try {
        answers.add(fetchTipRequiringKeyUnused(node, kind, before));
      } catch (OperatorError failure) {
        if (failure.exitCode() == ExitCode.SAFETY_STOP) {
          throw failure;
        }
        dropNodeOrFailIfLast(node, failure);
      }
    }
    return answers.stream().reduce((a, b) -> b.height() > a.height() ? b : a).orElseThrow();
  }

  private ChainTip fetchTipRequiringKeyUnused(
      NodeHttpClient node, ChainKind kind, Optional<ChainTip> before) {
    RemoteProofs asked = proofs.computeIfAbsent(node, one -> new RemoteProofs(one, client));
    if (isInheritingChainWithoutBlocks(asked, kind)) {
      return tipBeforeFirstBlock(pair().id().chain(kind), pair().committee());
    }
    // Delta may need this very validator to make the change that Alpha has made.
    ProvenEntry latest = asked.fetchProvenAccountAllowingLag(kind, keys.getFirst());
    Optional<Header> made =
        latest
            .header()
            .filter(header -> before.filter(tip -> header.height() > tip.height()).isPresent())
            .filter(header -> header.timeMillis() >= beganMillis);
    made.ifPresent(header -> requireNoOwnSignature(node, latest, header));
    isUndated |=
        latest
            .header()
            .filter(
                header -> BlockAge.of(System.currentTimeMillis() - header.timeMillis()).isEmpty())
            .isPresent();
    Committee next = latest.trust().committee(latest.height() + 1, latest.split());
    PublicKey key = keys.stream().filter(next::contains).findFirst().orElse(keys.getLast());
    isMember |= next.contains(key);
    Optional<PublicKey> lacking =
        next.key(new ValidatorId(keys.getFirst())).filter(named -> !keys.contains(named));
    if (lacking.isPresent()) {
      throw OperatorError.no(
          "This validator now signs with the key "
              + lacking.get().hex()
              + ". Restore that key first. If another operator has replaced you, run this node without a validator key.");
    }
    if (latest.split().isPresent() || latest.header().flatMap(Header::upgrade).isPresent()) {
      split.add(kind);
    }
    if (latest.split().isPresent()
        && !next.contains(key)
        && client.findOutgoingUpgrade().filter(this::mayOutlastSplit).isEmpty()) {
      throw upgradedChainError(node, pair().id());
    }
    return new ChainTip(
        latest.trust().chain(),
        latest.height(),
        ChainTip.isNeededForQuorum(key, next),
        made.filter(header -> header.timeMillis() >= newFromMillis && !isUndated).isPresent(),
        asked.findLastCommitteeChange(latest));
  }

  /** A node cannot open a Delta that inherits its accounts before the old one has closed. */
  private boolean isInheritingChainWithoutBlocks(RemoteProofs asked, ChainKind kind) {
    try {
      return asked.isInheritingChainWithoutBlocks(kind);
    } catch (OperatorError failure) {
      if (kind == ChainKind.DELTA
          && failure.hasCode("chain-not-open")
          && !upgrades().isEmpty()
          && UnclosedSource.fetch(asked, upgrades().getLast(), keys).isPresent()) {
        return true;
      }
      throw failure;
    }
  }

  private void requireNoOwnSignature(NodeHttpClient node, ProvenEntry latest, Header header) {
    JsonNode block =
        node.get("/network/" + header.chain().kind().label() + "/block/" + header.height());
    CommitCertificate certificate =
        ProvenEntry.decodeCanonicalField(block.path("certificate"), CommitCertificate.CODEC, node);
    LightClient.throwIfRejected(
        latest.trust().checkHeader(header, certificate, latest.split()), node);
    newBlocks.add(header.hash());
    if (keys.contains(header.proposer())
        || !new OwnSignatures(keys::contains).findIn(certificate).isEmpty()) {
      throw OperatorError.safetyStop(
          lenientFormat(
              "This validator's key has just signed block %s of %s. Stop the other process that"
                  + " uses the key, and run this command again.",
              header.height(), header.chain()));
    }
  }

  private void dropNodeOrFailIfLast(NodeHttpClient node, OperatorError failure) {
    nodes.remove(node);
    if (nodes.isEmpty()) {
      throw failure;
    }
    shell.printNote("note: skipping " + node + ": " + failure.getMessage());
  }
}
