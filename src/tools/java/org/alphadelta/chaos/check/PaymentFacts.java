package org.alphadelta.chaos.check;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.BlockId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.ledger.state.Receipt;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;

/** The payers' commands in a scenario, and the transfers that the blocks really hold. */
public final class PaymentFacts {
  /**
   * A transfer in a final block. It {@code counts} unless that block is after the split, or after
   * the one from which a restart has begun.
   */
  public record Transfer(Hash id, ChainName chain, long height, boolean counts, Terms terms) {}

  /** All that ties a transfer to an order. {@code key} is the nonce of an idempotency key. */
  public record Terms(
      ChainKind chain, PublicKey sender, PublicKey recipient, long credits, Optional<Bytes> key) {
    static Terms of(PaymentOrder order) {
      return new Terms(
          order.chain(),
          order.sender(),
          order.recipient(),
          order.credits(),
          order.key().map(Receipt::nonceOf));
    }
  }

  /**
   * One run of {@code adn tx transfer --wait} with its repeats, or one order on admin ports.
   *
   * @param pair the newest chains of its node when it started
   * @param earlier the newest transfer with equal terms that was final by then
   */
  public record Command(
      long id,
      String node,
      long startMillis,
      Terms terms,
      PairName pair,
      Optional<Transfer> earlier) {}

  /**
   * An idempotent order that a machine has accepted as this transaction.
   *
   * @param pair the chains whose genesis the order names
   * @param opened the newest chains that the machine had opened
   */
  public record Order(
      Command command, String node, PairName pair, PairName opened, Hash transaction) {}

  private final Map<Long, Command> commands = new LinkedHashMap<>();
  private final List<Order> orders = new ArrayList<>();

  /** The exit codes after which each command was typed again. */
  private final SetMultimap<Long, Integer> repeats = HashMultimap.create();

  private final Map<Long, Event.PaymentEnded> ends = new HashMap<>();
  private final Map<Hash, Transfer> transfers = new LinkedHashMap<>();
  private final Map<Terms, Transfer> newest = new HashMap<>();
  private final Set<Hash> counted = new HashSet<>();
  private final Set<Command> lagged = new HashSet<>();
  private final Set<Command> killed = new HashSet<>();

  void onEvent(Event event, RunFacts run) {
    switch (event) {
      case Event.PaymentStarted(long id, String node, PaymentOrder order) -> {
        Terms terms = Terms.of(order);
        commands.put(
            id,
            new Command(
                id,
                node,
                run.millis(),
                terms,
                newestPairOf(node, run),
                Optional.ofNullable(newest.get(terms))));
      }
      case Event.PaymentRepeated e -> repeats.put(e.id(), e.exitCode());
      case Event.OrderAccepted(long id, String node, PairName pair, Hash transaction) ->
          orders.add(
              new Order(
                  Objects.requireNonNull(commands.get(id)),
                  node,
                  pair,
                  newestPairOf(node, run),
                  transaction));
      case Event.PaymentEnded end -> ends.put(end.id(), end);
      case Event.NodeStopped stop
          when (stop.cause() == Event.StopCause.KILLED
              || stop.cause() == Event.StopCause.POWER_LOSS) ->
          runningCommands().filter(one -> one.node().equals(stop.node())).forEach(killed::add);
      case Event.OperationEnded e -> {
        // By now, the operation's commands have sent their transfers.
        runningCommands()
            .filter(one -> nodeLacksEarlierEqualTransfer(one, run))
            .forEach(lagged::add);
      }
      default -> {}
    }
  }

  private static PairName newestPairOf(String node, RunFacts run) {
    return run.chains().stream()
        .filter(chain -> chain.wasOpenedBy(node))
        .map(chain -> chain.name().pair())
        .max(Comparator.naturalOrder())
        .orElse(PairName.SOURCE);
  }

  private static boolean nodeLacksEarlierEqualTransfer(Command command, RunFacts run) {
    return command
        .earlier()
        .filter(equal -> run.chain(equal.chain()).stored(command.node()) < equal.height())
        .isPresent();
  }

  void onBlock(FinalBlock block, RunFacts run) {
    boolean counts = survivesUpgradeOrRelaunch(block.chain(), block.height(), run);
    for (SignedTransaction signed : block.copy().block().transactions()) {
      if (signed.transaction().payload() instanceof Payload.TransferPublic paid) {
        Terms terms =
            new Terms(
                block.chain().kind(),
                signed.transaction().sender(),
                paid.recipient(),
                paid.amount(),
                paid.idempotent() ? Optional.of(paid.nonce()) : Optional.empty());
        Transfer transfer = new Transfer(signed.id(), block.chain(), block.height(), counts, terms);
        transfers.put(transfer.id(), transfer);
        if (counts) {
          newest.put(terms, transfer);
          counted.add(transfer.id());
        }
      }
    }
  }

  private static boolean survivesUpgradeOrRelaunch(ChainName chain, long height, RunFacts run) {
    return height
        <= run.findRelaunchBlock(chain)
            .map(BlockId::height)
            .orElse(run.chain(chain).upgradeSplitHeight().orElse(Long.MAX_VALUE));
  }

  /** Call this after a new genesis, which may leave out blocks that only lost nodes had. */
  void discountTransfersLostInRelaunch(RunFacts run) {
    transfers.replaceAll(
        (id, one) ->
            new Transfer(
                id,
                one.chain(),
                one.height(),
                survivesUpgradeOrRelaunch(one.chain(), one.height(), run),
                one.terms()));
  }

  private Stream<Command> runningCommands() {
    return commands().filter(one -> !ends.containsKey(one.id()));
  }

  public Stream<Command> commands() {
    return commands.values().stream();
  }

  public Stream<Order> acceptedOrders() {
    return orders.stream();
  }

  /** Returns the transfer that has paid an order. It may be a successor of the accepted one. */
  public Optional<Transfer> findTransfer(Order order) {
    return Optional.ofNullable(newest.get(order.command().terms()));
  }

  /** Returns whether the command was typed again after a run with this exit code. */
  public boolean wasRepeatedAfter(Command command, int exitCode) {
    return repeats.containsEntry(command.id(), exitCode);
  }

  public Stream<Transfer> transfers() {
    return transfers.values().stream();
  }

  /** Returns the transfer with this id, if it counts. */
  public Optional<Transfer> findSurvivingTransfer(Hash id) {
    return Optional.ofNullable(transfers.get(id)).filter(Transfer::counts);
  }

  /** Returns whether a transfer was final, but a restart has begun from an earlier block. */
  public boolean isLostInRelaunch(Hash id) {
    return counted.contains(id) && findSurvivingTransfer(id).isEmpty();
  }

  public boolean isLostInRelaunch(Command command) {
    return findEnd(command)
        .flatMap(Event.PaymentEnded::transaction)
        .filter(this::isLostInRelaunch)
        .isPresent();
  }

  public boolean exitedWith(Command command, int exitCode) {
    return findEnd(command).filter(end -> end.exitCode() == exitCode).isPresent();
  }

  /** Returns the transfer that a successful command has named, if it counts and fits the order. */
  public Optional<Transfer> findPaidTransfer(Command command) {
    return findEnd(command)
        .flatMap(Event.PaymentEnded::transaction)
        .flatMap(this::findSurvivingTransfer)
        .filter(transfer -> transfer.terms().equals(command.terms()));
  }

  private Optional<Event.PaymentEnded> findEnd(Command command) {
    return Optional.ofNullable(ends.get(command.id()));
  }

  /** Returns whether the command sent its transfer to a node that lacked an equal, earlier one. */
  public boolean wasNodeLagging(Command command) {
    return lagged.contains(command);
  }

  /** Returns whether the command's node was killed while it ran. */
  public boolean wasNodeKilled(Command command) {
    return killed.contains(command);
  }
}
