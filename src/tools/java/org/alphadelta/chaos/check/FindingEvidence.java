package org.alphadelta.chaos.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Entry;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.history.Result;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.core.Durations;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;

/**
 * Writes the evidence of findings, from what the history has shown so far. It judges nothing.
 *
 * <p>{@link #collectEvidenceLines} adds to every violation what follows from the finding itself, so
 * that most properties need not ask for anything. The other methods are for facts that only one
 * property knows to be relevant. A line that begins with spaces belongs to the line before it.
 */
public final class FindingEvidence {
  private static final int MAX_ITEMS = 6;
  private static final int MAX_CUTS = 2;

  /** The form of {@link Hash#brief}, by which sentences name transactions and blocks. */
  private static final Pattern BRIEF_ID = Pattern.compile("\\b[0-9a-f]{8}\\b");

  private record Timed<T>(long millis, T value) {
    String formatMoment() {
      return Durations.formatExact(millis);
    }
  }

  /** The first sighting of a signature. {@code how} is a phrase such as "sent by". */
  private record Seen(ChainName chain, OwnMessage message, String how, String node) {}

  private final RunFacts run;

  /** The events that are rare, or small, so that all of them can be kept. */
  private final List<Entry> events = new ArrayList<>();

  private final Map<OwnMessage, Timed<Seen>> signatures = new LinkedHashMap<>();
  private final Map<Hash, Timed<Event.BlockStored>> firstCopies = new LinkedHashMap<>();
  private Optional<Event.BlockStored> newestCopy = Optional.empty();

  FindingEvidence(RunFacts run) {
    this.run = run;
  }

  public void onEntry(Entry entry, RunFacts.News news) {
    Event event = entry.event();
    for (Sighting one : news.sightings()) {
      signatures.computeIfAbsent(
          one.message(), first -> new Timed<>(entry.millis(), withSourceOfSignature(one, event)));
    }
    switch (event) {
      case Event.BlockStored e -> {
        newestCopy = Optional.of(e);
        firstCopies.putIfAbsent(e.block().block().hash(), new Timed<>(entry.millis(), e));
      }
      case Event.ClientRequested e -> events.add(entry);
      case Event.ClientInformed e -> events.add(entry);
      case Event.ClientAnswered e -> events.add(entry);
      case Event.PaymentStarted e -> events.add(entry);
      case Event.PaymentRepeated e -> events.add(entry);
      case Event.PaymentEnded e -> events.add(entry);
      case Event.DepositCredited e -> events.add(entry);
      case Event.NodeStarted e -> events.add(entry);
      case Event.NodeStopped e -> events.add(entry);
      case Event.WritesLost e -> events.add(entry);
      default -> {}
    }
  }

  private static Seen withSourceOfSignature(Sighting sighting, Event event) {
    ChainName chain = sighting.chain();
    OwnMessage message = sighting.message();
    return switch (event) {
      case Event.MessageSent e ->
          new Seen(chain, message, "in a message from", e.transmission().from());
      case Event.BlockStored e -> new Seen(chain, message, "in a certificate stored by", e.node());
      case Event.ChainOpened e -> new Seen(chain, message, "in the signing state of", e.node());
      case Event.EvidenceRecorded e ->
          new Seen(chain, message, "in evidence recorded by", e.node());
      case Event.SignerSigned e -> new Seen(chain, message, "at the signer of", e.node());
      case Event.SignerMisused e -> new Seen(chain, message, "at the signer of", e.node());
      default -> new Seen(chain, message, "in", "the history");
    };
  }

  /**
   * Returns the transactions and blocks that a finding's sentence names, the conflicting signatures
   * of its culprits, and how its nodes last went down before it. It is called for the result,
   * because whole nodes report a block after they have announced it.
   */
  List<String> collectEvidenceLines(Result.Finding finding) {
    List<String> lines = new ArrayList<>();
    finding.culprits().stream()
        .limit(MAX_ITEMS)
        .forEach(culprit -> lines.addAll(describeDoubleSignature(culprit, finding)));
    for (String id :
        BRIEF_ID.matcher(finding.sentence()).results().map(MatchResult::group).toList()) {
      findTransaction(id).ifPresent(found -> lines.addAll(describeTransactionTimeline(found)));
      firstCopies.keySet().stream()
          .filter(block -> block.brief().equals(id))
          .forEach(block -> lines.addAll(describeBlock(block)));
    }
    finding.nodes().stream()
        .limit(MAX_ITEMS)
        .forEach(node -> lines.addAll(describeOutages(node, finding.entry())));
    return lines;
  }

  /**
   * Returns two signatures for one step, at the finding's height if the culprit has such a pair.
   */
  private List<String> describeDoubleSignature(String culprit, Result.Finding finding) {
    Map<List<Object>, List<Timed<Seen>>> steps = new LinkedHashMap<>();
    for (Timed<Seen> one : signatures.values()) {
      OwnMessage message = one.value().message();
      if (run.nameOf(message.author()).equals(culprit)) {
        List<Timed<Seen>> step =
            steps.computeIfAbsent(
                List.of(one.value().chain(), message.author(), message.position()),
                first -> new ArrayList<>());
        if (step.stream().noneMatch(known -> known.value().message().hasSameContent(message))) {
          step.add(one);
        }
      }
    }
    List<List<Timed<Seen>>> conflicts =
        steps.values().stream().filter(step -> step.size() > 1).toList();
    return Stream.concat(
            conflicts.reversed().stream()
                .filter(step -> isAtHeightOf(step.getFirst().value(), finding)),
            conflicts.stream())
        .limit(1)
        .flatMap(step -> step.stream().limit(2))
        .flatMap(one -> describeSignature(one).stream())
        .toList();
  }

  private static boolean isAtHeightOf(Seen seen, Result.Finding finding) {
    return finding.chain().equals(Optional.of(seen.chain()))
        && finding.height().equals(OptionalLong.of(seen.message().position().height()));
  }

  private List<String> describeSignature(Timed<Seen> timed) {
    Seen seen = timed.value();
    return List.of(
        "%s signed %s, first seen at %s %s %s"
            .formatted(
                run.nameOf(seen.message().author()),
                FindingPhrases.describeMessage(seen.chain(), seen.message()),
                timed.formatMoment(),
                seen.how(),
                seen.node()),
        "  signature " + seen.message().signature().bytes().hex());
  }

  /**
   * Returns a signature, and all that is known to have been signed in its round and the one before.
   */
  List<String> describeSignaturesAroundRound(Sighting sighting) {
    List<String> lines = new ArrayList<>();
    Optional.ofNullable(signatures.get(sighting.message()))
        .ifPresent(one -> lines.addAll(describeSignature(one)));
    int round = sighting.message().position().round();
    Map<String, List<String>> signers = new LinkedHashMap<>();
    for (Timed<Seen> one : signatures.values()) {
      OwnMessage message = one.value().message();
      Position at = message.position();
      if (one.value().chain() == sighting.chain()
          && at.height() == sighting.height()
          && (at.round() == round || at.round() == round - 1)) {
        signers
            .computeIfAbsent(
                "Round %s, %s for %s"
                    .formatted(at.round(), at.step(), FindingPhrases.describeValue(message)),
                first -> new ArrayList<>())
            .add(run.nameOf(message.author()));
      }
    }
    lines.addAll(
        shorten(
            signers.entrySet().stream()
                .map(one -> one.getKey() + ": " + String.join(", ", one.getValue()))));
    return lines;
  }

  /** Returns the signatures that a node has recorded as evidence. */
  public List<String> describeAccusation(Event.EvidenceRecorded recorded) {
    return Signatures.containedIn(recorded.evidence()).stream()
        .map(
            message ->
                signatures.getOrDefault(
                    message,
                    new Timed<>(
                        run.millis(),
                        new Seen(
                            recorded.chain(),
                            message,
                            "in evidence recorded by",
                            recorded.node()))))
        .flatMap(one -> describeSignature(one).stream())
        .toList();
  }

  /** Returns the first stored copy of a block, with the signers of its certificate. */
  List<String> describeBlock(Hash block) {
    return Optional.ofNullable(firstCopies.get(block))
        .map(this::describeStoredBlock)
        .orElse(List.of());
  }

  /**
   * Returns the copy that a node has just stored, whose certificate may be its own, or else the
   * final block.
   */
  public List<String> describeBlockStoredBy(String node, ChainName chain, long height) {
    return newestCopy
        .filter(
            copy ->
                copy.node().equals(node)
                    && copy.chain() == chain
                    && copy.block().block().height() == height)
        .map(copy -> describeStoredBlock(new Timed<>(run.millis(), copy)))
        .orElseGet(() -> describeBlockAt(chain, height));
  }

  /** Returns the final block at a height, with its transactions. */
  public List<String> describeBlockAt(ChainName chain, long height) {
    List<String> lines = new ArrayList<>();
    if (run.has(chain)) {
      run.chain(chain)
          .block(height)
          .ifPresent(
              copy -> {
                lines.addAll(describeBlock(copy.block().hash()));
                lines.addAll(
                    shorten(
                        copy.block().transactions().stream()
                            .map(one -> "  " + describeTransactionFields(one))));
              });
    }
    return lines;
  }

  private List<String> describeStoredBlock(Timed<Event.BlockStored> timed) {
    Event.BlockStored stored = timed.value();
    Block block = stored.block().block();
    String certificate =
        stored
            .block()
            .certificate()
            .map(
                own ->
                    "certified in round %s by %s"
                        .formatted(
                            own.round(),
                            FindingPhrases.formatList(
                                own.signatures().stream()
                                    .map(one -> run.nameOf(one.validator()))
                                    .sorted()
                                    .toList())))
            .orElse("without a certificate");
    return List.of(
        "Block %s at %s: proposed by %s, parent %s, %s"
            .formatted(
                block.hash().brief(),
                FindingPhrases.describeHeight(stored.chain(), block.height()),
                run.nameOf(block.header().proposer()),
                block.header().previous().brief(),
                FindingPhrases.formatCount(block.transactions().size(), "transaction")),
        "  %s stored it at %s, %s".formatted(stored.node(), timed.formatMoment(), certificate));
  }

  /**
   * Returns an account as it was found and as it should be, with the last block that has changed
   * it.
   */
  public List<String> describeAccountMismatch(Event.BalanceServed found) {
    Books books = run.books(found.chain()).orElseThrow();
    List<String> lines = new ArrayList<>();
    lines.add(
        "Found: "
            + found.credits()
            + " credits"
            + (found.nextSequence().isPresent()
                ? ", next sequence " + found.nextSequence().getAsLong()
                : ""));
    lines.add("Expected: " + describeHolding(books.account(found.owner(), found.height())));
    for (long height = found.height(); height > 0; height--) {
      List<String> own =
          run.chain(found.chain()).block(height).stream()
              .flatMap(copy -> copy.block().transactions().stream())
              .filter(one -> touchesAccount(one.transaction(), found.owner()))
              .map(one -> "  " + describeTransactionFields(one))
              .toList();
      if (!own.isEmpty()) {
        lines.add(
            "It had %s before height %s, which holds:"
                .formatted(describeHolding(books.account(found.owner(), height - 1)), height));
        lines.addAll(shorten(own.stream()));
        break;
      }
    }
    return lines;
  }

  private static String describeHolding(Books.Holding holding) {
    return holding.credits() + " credits, next sequence " + holding.nextSequence();
  }

  private static boolean touchesAccount(Transaction sent, PublicKey owner) {
    return sent.sender().equals(owner)
        || (sent.payload() instanceof Payload.TransferPublic transfer
            && transfer.recipient().equals(owner));
  }

  private Optional<SignedTransaction> findTransaction(String briefId) {
    return Stream.concat(
            findEvents(Event.ClientRequested.class).map(one -> one.value().transaction()),
            firstCopies.values().stream()
                .flatMap(copy -> copy.value().block().block().transactions().stream()))
        .filter(one -> one.id().brief().equals(briefId))
        .findFirst();
  }

  /** Returns the terms of a transaction, and in the order of time what became of it. */
  private List<String> describeTransactionTimeline(SignedTransaction signed) {
    Hash id = signed.id();
    List<Timed<String>> story = new ArrayList<>();
    Map<Long, String> asked = new HashMap<>();
    for (Entry one : events) {
      Consumer<String> tell = clause -> story.add(new Timed<>(one.millis(), clause));
      switch (one.event()) {
        case Event.ClientRequested e when e.transaction().id().equals(id) -> {
          asked.put(e.id(), e.node());
          tell.accept(
              "a client sent it to %s for %s"
                  .formatted(e.node(), FindingPhrases.describeChain(e.chain())));
        }
        case Event.ClientInformed e when asked.containsKey(e.id()) ->
            tell.accept(
                "%s answered '%s'%s"
                    .formatted(
                        asked.get(e.id()),
                        (e.reply().label() + " " + e.reason()).strip(),
                        e.height().isPresent() ? " at height " + e.height().getAsLong() : ""));
        case Event.ClientAnswered e when asked.containsKey(e.id()) && e.finalAt().isPresent() ->
            tell.accept(
                asked.get(e.id()) + " reported it final at height " + e.finalAt().getAsLong());
        case Event.PaymentEnded e when e.transaction().equals(Optional.of(id)) ->
            tell.accept("payment " + e.id() + " named it, and exited with " + e.exitCode());
        case Event.DepositCredited e when e.transaction().equals(id) ->
            tell.accept(
                "the exchange credited " + e.credits() + " credits from the feed of " + e.node());
        default -> {}
      }
    }
    for (Timed<Event.BlockStored> copy : firstCopies.values()) {
      Block block = copy.value().block().block();
      if (block.transactions().stream().anyMatch(one -> one.id().equals(id))) {
        story.add(
            new Timed<>(
                copy.millis(),
                copy.value().node()
                    + " stored it in the block at "
                    + FindingPhrases.describeHeight(copy.value().chain(), block.height())));
      }
    }
    story.sort(Comparator.comparingLong(Timed::millis));
    List<String> lines = new ArrayList<>(List.of(describeTransactionFields(signed)));
    lines.addAll(
        shorten(story.stream().map(one -> "  at " + one.formatMoment() + ", " + one.value())));
    return lines;
  }

  private String describeTransactionFields(SignedTransaction signed) {
    Transaction sent = signed.transaction();
    if (!(sent.payload() instanceof Payload.TransferPublic transfer)) {
      return "Transaction %s: %s from %s, sequence %s"
          .formatted(
              sent.id().brief(),
              sent.payload().getClass().getSimpleName(),
              run.nameOf(sent.sender()),
              sent.sequence());
    }
    return "Transfer %s: %s credits from %s to %s, sequence %s, %s, memo of %s%s%s"
        .formatted(
            sent.id().brief(),
            transfer.amount(),
            run.nameOf(sent.sender()),
            run.nameOf(transfer.recipient()),
            sent.sequence(),
            describeFee(sent, transfer),
            FindingPhrases.formatCount(transfer.memo().length(), "byte"),
            transfer.lastValidHeight() == 0
                ? ""
                : ", valid up to height " + transfer.lastValidHeight(),
            transfer.idempotent() ? ", idempotent" : "");
  }

  /** The fee is that of the transfer's block, or of the next block if none holds it. */
  private String describeFee(Transaction sent, Payload.TransferPublic transfer) {
    String limit = transfer.maxFee() == Long.MAX_VALUE ? "no limit" : "limit " + transfer.maxFee();
    return run.chains().stream()
        .filter(chain -> chain.id().equals(sent.chain()))
        .flatMap(chain -> run.books(chain.name()).stream())
        .findFirst()
        .map(
            books -> {
              long block = books.heightOf(sent.id()).orElse(books.height() + 1);
              return "fee " + books.fee(transfer, block - 1, block) + " (" + limit + ")";
            })
        .orElse("for an unknown chain");
  }

  /** Returns the order of a payer's command, and the transaction that it has named. */
  public List<String> describePayment(long id) {
    List<String> lines = new ArrayList<>();
    findEvents(Event.PaymentStarted.class)
        .filter(one -> one.value().id() == id)
        .forEach(
            one -> {
              PaymentOrder order = one.value().order();
              lines.add(
                  "Payment %s began at %s: %s credits from %s to %s on %s%s"
                      .formatted(
                          id,
                          one.formatMoment(),
                          order.credits(),
                          run.nameOf(order.sender()),
                          run.nameOf(order.recipient()),
                          order.chain().label(),
                          order.key().map(key -> ", with the key " + key).orElse("")));
            });
    findEvents(Event.PaymentRepeated.class)
        .filter(one -> one.value().id() == id)
        .forEach(
            one ->
                lines.add(
                    "  at %s, after exit code %s, it was typed again through %s"
                        .formatted(
                            one.formatMoment(), one.value().exitCode(), one.value().node())));
    findEvents(Event.PaymentEnded.class)
        .filter(one -> one.value().id() == id)
        .forEach(
            one -> {
              Optional<String> named = one.value().transaction().map(Hash::brief);
              lines.add(
                  "  at %s, it exited with %s and named %s"
                      .formatted(
                          one.formatMoment(),
                          one.value().exitCode(),
                          named.orElse("no transaction")));
              named
                  .flatMap(this::findTransaction)
                  .ifPresent(found -> lines.addAll(describeTransactionTimeline(found)));
            });
    return lines;
  }

  /**
   * Returns the last unplanned stop of a node's machines, and what their last power cuts have lost.
   */
  private List<String> describeOutages(String node, long lastEntry) {
    Predicate<String> isOwn =
        machine -> machine.equals(node) || run.scenario().nodeOf(machine).equals(node);
    List<String> lines = new ArrayList<>();
    findEvents(Event.NodeStopped.class, lastEntry)
        .filter(
            one -> isOwn.test(one.value().node()) && one.value().cause() != Event.StopCause.PLANNED)
        .reduce((earlier, later) -> later)
        .ifPresent(stop -> lines.add(describeStop(stop)));
    List<Timed<Event.WritesLost>> cuts =
        findEvents(Event.WritesLost.class, lastEntry)
            .filter(one -> isOwn.test(one.value().node()))
            .toList();
    for (Timed<Event.WritesLost> cut :
        cuts.subList(Math.max(0, cuts.size() - MAX_CUTS), cuts.size())) {
      lines.add(
          "The power cut of %s%s at %s lost these unsynced writes:"
              .formatted(
                  cut.value().signer() ? "the signer of " : "",
                  cut.value().node(),
                  cut.formatMoment()));
      cut.value().writes().forEach(write -> lines.add("  " + write.path() + ": " + write.loss()));
    }
    return lines;
  }

  private String describeStop(Timed<Event.NodeStopped> stop) {
    String node = stop.value().node();
    return "%s last went down at %s (%s)%s"
        .formatted(
            node,
            stop.formatMoment(),
            stop.value().cause().label(),
            findEvents(Event.NodeStarted.class)
                .filter(one -> one.value().node().equals(node) && one.millis() >= stop.millis())
                .findFirst()
                .map(start -> ", and started again at " + start.formatMoment())
                .orElse(""));
  }

  private <T extends Event> Stream<Timed<T>> findEvents(Class<T> type) {
    return findEvents(type, Long.MAX_VALUE);
  }

  private <T extends Event> Stream<Timed<T>> findEvents(Class<T> type, long lastEntry) {
    return events.stream()
        .filter(one -> one.index() <= lastEntry && type.isInstance(one.event()))
        .map(one -> new Timed<>(one.millis(), type.cast(one.event())));
  }

  private static List<String> shorten(Stream<String> lines) {
    List<String> all = lines.toList();
    return all.size() <= MAX_ITEMS + 1
        ? all
        : Stream.concat(
                all.stream().limit(MAX_ITEMS),
                Stream.of("  and " + (all.size() - MAX_ITEMS) + " more"))
            .toList();
  }
}
