package org.alphadelta.cli.node;

import static com.google.common.base.Strings.lenientFormat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.client.LightClient;
import org.alphadelta.cli.client.NodeHttpClient;
import org.alphadelta.cli.client.ProvenEntry;
import org.alphadelta.cli.client.RemoteGenesis;
import org.alphadelta.cli.client.RemoteProofs;
import org.alphadelta.config.ConfigException;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.Header;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.genesis.UpgradeCertificate;
import org.alphadelta.genesis.UpgradeCertificates;
import org.alphadelta.ledger.Mappings;
import org.alphadelta.ledger.OwnSignatures;
import org.alphadelta.ledger.tree.StateKey;

/**
 * Asks untrusted nodes how far the chains are, and verifies each answer from the pin file. A node
 * cannot claim too much, because a height needs a commit certificate. It can be behind, so this
 * class also waits for a block that was made after it began to ask.
 */
final class CertifiedHeights {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final List<NodeHttpClient> nodes = new ArrayList<>();
  private final Map<ChainKind, ChainTip> tips = new EnumMap<>(ChainKind.class);
  private final Map<NodeHttpClient, RemoteProofs> proofs = new HashMap<>();
  private final long beganMillis = System.currentTimeMillis();
  private final Shell shell;

  /** Shared by all nodes, so that one honest node exposes the keys that have left. */
  private final LightClient client;

  /** The validator's keys, oldest first. */
  private final List<PublicKey> keys;

  private boolean isMember;
  private Optional<UnclosedSource> unclosed = Optional.empty();

  private final Set<Hash> newBlocks = new HashSet<>();

  /**
   * Fetches the genesis from each node and verifies it against the pin file. A node that fails,
   * here or later, is skipped with a note. The error of the last remaining node ends the command.
   */
  CertifiedHeights(List<NodeHttpClient> named, Path pins, List<PublicKey> keys, Shell shell)
      throws ConfigException {
    this.shell = shell;
    this.keys = keys;
    List<LightClient> clients = new ArrayList<>();
    List<UpgradeCertificate> upgrades = new ArrayList<>();
    nodes.addAll(named);
    for (NodeHttpClient node : named) {
      try {
        List<UpgradeCertificate> shown = RemoteGenesis.upgrades(node);
        upgrades.addAll(shown);
        LightClient verified = RemoteGenesis.certified(node, pins);
        requireOwnSide(node, verified.pair().id(), shown);
        clients.add(verified);
      } catch (OperatorError failure) {
        skip(node, failure);
      }
    }
    if (clients.stream().map(one -> one.pair().id()).distinct().count() > 1) {
      throw OperatorError.no(
          "The nodes run different generations. Name only nodes of this validator's chains.");
    }
    client = clients.getFirst();
    client.show(upgrades);
  }

  /** The certificates need not be verified here, because a node can only rule itself out. */
  private void requireOwnSide(
      NodeHttpClient node, GenesisPairId pair, List<UpgradeCertificate> shown) {
    for (UpgradeCertificate upgrade : shown) {
      GenesisPairId source = UpgradeCertificates.source(upgrade);
      boolean stays = keys.stream().anyMatch(upgrade.stayers()::contains);
      if (source.equals(pair) && !stays) {
        throw upgraded(node, pair);
      }
      if (pair.isLaterThan(source) && stays) {
        throw OperatorError.no(
            lenientFormat(
                "%s runs %s, but this validator has stayed on %s. Name a node of those chains.",
                node, pair, source));
      }
    }
  }

  /**
   * The validator would repeat the upgrade, and then sign the new chains from their first height.
   */
  private static OperatorError upgraded(NodeHttpClient node, GenesisPairId pair) {
    return OperatorError.no(
        lenientFormat(
            "%s runs %s, which has been upgraded and continues without this validator. Name a node of the new chains.",
            node, pair));
  }

  GenesisPair pair() {
    return client.pair();
  }

  List<UpgradeCertificate> upgrades() {
    return client.upgrades();
  }

  /** Returns whether a chain is one of {@link #pair}, or of an earlier generation. */
  boolean continues(ChainId own) {
    ChainId asked = pair().id().chain(own.kind());
    return asked.equals(own)
        || (asked.isLaterThan(own)
            && pair().alpha().header().predecessor().isPresent()
            && upgrades().stream()
                .map(upgrade -> UpgradeCertificates.source(upgrade).chain(own.kind()))
                .filter(own::hasPlaceOf)
                .allMatch(own::equals));
  }

  /**
   * Polls the nodes until each chain has made a block without the key, or is known to need it, or
   * until {@code patience} has passed.
   *
   * @param blocks how many new blocks to inspect if there is time. A certificate holds only a
   *     quorum, so one block does not show that the key is out of use.
   * @throws OperatorError with exit code 10 if a new block carries the key's signature
   */
  List<ChainTip> watch(Duration patience, int blocks) throws InterruptedException {
    MonotonicClock clock = MonotonicClock.system();
    long end = clock.millis() + patience.toMillis();
    while (true) {
      pollAll();
      boolean seenEnough = newBlocks.size() >= blocks;
      if (tips.values().stream()
              .allMatch(tip -> (tip.advancesWithoutKey() && seenEnough) || tip.needsKey())
          || clock.millis() >= end) {
        unclosed = askSource();
        return Stream.concat(
                tips.values().stream(), unclosed.stream().flatMap(source -> source.tips().stream()))
            .toList();
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Returns the pair that an empty home should start from, after {@link #watch}. */
  Optional<GenesisPair> startingPair() {
    return unclosed
        .map(UnclosedSource::pair)
        .or(
            () ->
                Optional.of(pair())
                    .filter(pair -> pair.alpha().header().predecessor().isPresent()));
  }

  private Optional<UnclosedSource> askSource() {
    if (upgrades().isEmpty() || tips.values().stream().allMatch(tip -> tip.height() > 0)) {
      return Optional.empty();
    }
    List<UnclosedSource> answers = new ArrayList<>();
    for (NodeHttpClient node : nodes) {
      try {
        UnclosedSource.ask(new RemoteProofs(node, client), upgrades().getLast(), keys)
            .ifPresent(answers::add);
      } catch (OperatorError failure) {
        shell.say("note: cannot tell whether the old Delta has closed: " + failure.getMessage());
      }
    }
    return answers.stream()
        .max(Comparator.comparingLong(source -> source.tips().getLast().height()));
  }

  /** Returns whether a key is a founder, or was a member during {@link #watch}. */
  boolean knowsValidator() {
    return isMember || keys.stream().anyMatch(pair().committee()::contains);
  }

  /**
   * A newly shown change discards all earlier answers, because departed keys may have given them.
   */
  private void pollAll() {
    tips.putAll(
        client.settled(
            () -> {
              ChainTip alpha = poll(ChainKind.ALPHA);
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
        : poll(ChainKind.DELTA);
  }

  private ChainTip poll(ChainKind kind) {
    Optional<ChainTip> before = Optional.ofNullable(tips.get(kind));
    List<ChainTip> answers = new ArrayList<>(before.stream().toList());
    for (NodeHttpClient node : List.copyOf(nodes)) {
      try {
        answers.add(ask(node, kind, before));
      } catch (OperatorError failure) {
        if (failure.exitCode() == ExitCode.SAFETY_STOP) {
          throw failure;
        }
        skip(node, failure);
      }
    }
    return answers.stream().reduce((a, b) -> b.height() > a.height() ? b : a).orElseThrow();
  }

  private ChainTip ask(NodeHttpClient node, ChainKind kind, Optional<ChainTip> before) {
    // A state proof brings the latest certified header, and proves any change of the committee.
    String account = new Address(pair().id().network(), keys.getFirst()).toString();

    RemoteProofs asked = proofs.computeIfAbsent(node, one -> new RemoteProofs(one, client));
    if (awaitsFirstBlock(asked, kind)) {
      boolean needed = keys.stream().anyMatch(key -> ChainTip.isNeeded(key, pair().committee()));
      return new ChainTip(pair().id().chain(kind), 0, needed, false, Optional.empty());
    }
    // Delta may need this very validator to make the change that Alpha has made.
    ProvenEntry latest =
        asked.proveEvenIfBehind(new StateKey(Mappings.program(kind), Mappings.ACCOUNT, account));
    Optional<Header> made =
        latest
            .header()
            .filter(header -> before.filter(tip -> header.height() > tip.height()).isPresent())
            .filter(header -> header.timeMillis() >= beganMillis);
    made.ifPresent(header -> requireUnsigned(node, latest, header));
    Committee next = latest.trust().committee(latest.height() + 1, latest.split());
    PublicKey key = keys.stream().filter(next::contains).findFirst().orElse(keys.getLast());
    isMember |= next.contains(key);
    Optional<PublicKey> lacking =
        next.key(new ValidatorId(keys.getFirst())).filter(named -> !keys.contains(named));
    if (lacking.isPresent()) {
      throw OperatorError.no(
          "This validator now signs with the key "
              + lacking.get().hex()
              + ". Restore that key first.");
    }
    if (latest.split().isPresent() && !next.contains(key)) {
      throw upgraded(node, pair().id());
    }
    return new ChainTip(
        latest.trust().chain(),
        latest.height(),
        ChainTip.isNeeded(key, next),
        made.isPresent(),
        asked.lastChange(latest));
  }

  /** A node cannot open a Delta that inherits its accounts before the old one has closed. */
  private boolean awaitsFirstBlock(RemoteProofs asked, ChainKind kind) {
    try {
      return asked.awaitsFirstBlock(kind);
    } catch (OperatorError failure) {
      if (kind == ChainKind.DELTA
          && NodeHttpClient.isChainNotOpen(failure)
          && !upgrades().isEmpty()
          && UnclosedSource.ask(asked, upgrades().getLast(), keys).isPresent()) {
        return true;
      }
      throw failure;
    }
  }

  private void requireUnsigned(NodeHttpClient node, ProvenEntry latest, Header header) {
    JsonNode block =
        node.get("/network/" + header.chain().kind().label() + "/block/" + header.height());
    CommitCertificate certificate =
        ProvenEntry.canonical(block.path("certificate"), CommitCertificate.CODEC, node);
    LightClient.require(latest.trust().checkHeader(header, certificate, latest.split()), node);
    newBlocks.add(header.hash());
    if (keys.contains(header.proposer())
        || !new OwnSignatures(keys::contains).in(certificate).isEmpty()) {
      throw new OperatorError(
          ExitCode.SAFETY_STOP,
          lenientFormat(
              "This validator's key has just signed block %s of %s. Stop the other process that"
                  + " uses the key, and run this command again.",
              header.height(), header.chain()));
    }
  }

  private void skip(NodeHttpClient node, OperatorError failure) {
    nodes.remove(node);
    if (nodes.isEmpty()) {
      throw failure;
    }
    shell.say("note: skipping " + node + ": " + failure.getMessage());
  }
}
