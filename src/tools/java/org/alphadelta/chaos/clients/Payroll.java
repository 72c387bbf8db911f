package org.alphadelta.chaos.clients;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.fault.HostFault.Trait;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.PaymentOrder;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.nodes.Trader;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Span;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.Hash;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.api.json.RequestApi.TransferRequestJson;

/**
 * Orders exact transactions, which name all their fields, on the admin ports of a validator. {@link
 * Payouts} gives the idempotent orders.
 *
 * <p>It relies on a lone node's promise to pay what it has answered with status 202
 * (docs/design.md#outbox), and records that answer as exit code 0, so that {@code paid-once} judges
 * it. The promise ends with the validator's chains, fees and stored data. The orders therefore go
 * on only through the operations that change none of these, which are {@code wait} and {@code
 * fail-over}.
 */
public final class Payroll implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMillis(700);

  private final RunContext run;
  private final OperatorDriver driver;
  private final Cashier cashier;
  private final AdminOrders ports;
  private final List<Thread> clients = new ArrayList<>();
  private final AtomicLong orders = new AtomicLong();

  /** The transactions of the accepted payments, by the payments' numbers. */
  private final Map<Long, Hash> accepted = new ConcurrentSkipListMap<>();

  private final Set<Hash> inBlocks = ConcurrentHashMap.newKeySet();
  private volatile boolean isOrdering;
  private volatile boolean isWatching;

  Payroll(RunContext run, OperatorDriver driver, Cashier cashier) {
    this.run = run;
    this.driver = driver;
    this.cashier = cashier;
    this.ports = new AdminOrders(run, driver);
    run.subscribe(this::onEvent);
  }

  private void onEvent(Event event) {
    if (isWatching && event instanceof Event.BlockStored stored) {
      stored.block().block().transactions().forEach(signed -> inBlocks.add(signed.id()));
    }
  }

  /** Begins the orders of the operation with this number, if the node makes the promise. */
  void startPaymentsIfGuaranteed(String node, int number) {
    Stage now = driver.stage();
    if (!now.signing().contains(node)
        || !run.homes().roster().isHonest(node)
        || (now.hasSigner(node) && !run.scenario().hasSiblings(node))
        || !now.hasQuorum()
        || !now.open().isEmpty()
        || (hasPaymentLosingRule(node, number) && !run.scenario().hasSiblings(node))) {
      run.reportProgress(node + " cannot promise payments now, so it gets no exact orders");
      return;
    }
    isOrdering = true;
    isWatching = true;
    Runnable work =
        run.scenario().hasSiblings(node)
            ? () -> repeatPaymentsUntilStopped(node)
            : () -> sendPaymentsUntilStopped(run.homes().node(node));
    clients.add(run.loop().runInBackground("payroll", work));
  }

  /** The first operation that ends the orders counts too, because its rules start at once. */
  private boolean hasPaymentLosingRule(String node, int first) {
    long last =
        first
            + 1
            + run.scenario().operations().stream()
                .skip(first)
                .takeWhile(Payroll::continuesDuring)
                .count();
    for (Rule rule : run.scenario().faults()) {
      Span during = rule.during().orElse(Span.ALL);
      if (HostFault.of(rule).filter(Payroll::mayLosePayments).isPresent()
          && rule.node().map(run.scenario()::nodeOf).equals(Optional.of(node))
          && during.first() <= last
          && during.last() >= first - 1) {
        return true;
      }
    }
    return false;
  }

  /** After these, a pending payment may be gone with its record, or be dropped for its age. */
  private static boolean mayLosePayments(HostFault fault) {
    return Stream.of(Trait.DAMAGES_DISK, Trait.SHIFTS_CLOCK).anyMatch(fault::has);
  }

  /** The orders go on only during operations that change neither chains nor fees. */
  private static boolean continuesDuring(OperationCall operation) {
    return operation.is("wait", "fail-over");
  }

  /** Ends the orders unless they go on during this operation, and waits for their blocks. */
  public void finishOrdersUnlessContinuing(OperationCall operation) {
    if (continuesDuring(operation)) {
      return;
    }
    isOrdering = false;
    if (!clients.isEmpty()) {
      driver.await("the admin ports' answers", () -> clients.stream().noneMatch(Thread::isAlive));
      clients.clear();
      accepted.forEach(
          (payment, id) ->
              driver.await(
                  "a block with payment %s (%s), which an admin port has accepted"
                      .formatted(payment, id.brief()),
                  () -> inBlocks.contains(id)));
      accepted.clear();
      isWatching = false;
    }
  }

  /** Each order has its own amount, by which the checker finds its transfers. */
  private PaymentOrder createOrder(NodeHome machine) {
    return new PaymentOrder(
        ChainKind.ALPHA,
        machine.node().key(),
        Trader.STEADY.key(),
        orders.incrementAndGet(),
        Optional.empty());
  }

  /**
   * Sends each order unchanged to all machines of a cluster, twice over, whatever they answer. The
   * history has it once, so a second transfer is a violation. Status 202 speaks only for one
   * machine, so only a block ends the order.
   */
  private void repeatPaymentsUntilStopped(String node) {
    List<NodeHome> machines = new ArrayList<>(driver.machines(node));
    while (isOrdering) {
      PaymentOrder order = createOrder(machines.getFirst());
      Collections.rotate(machines, 1);
      TransferRequestJson request;
      try {
        request = toRequest(order, machines.getFirst());
      } catch (OperatorError down) {
        Waiting.until(PAUSE, PAUSE, () -> false);
        continue;
      }
      long payment = cashier.recordPaymentStarted(machines.getFirst().name(), order);
      List<Hash> ids = new ArrayList<>();
      for (int round = 0; round < 2; round++) {
        machines.forEach(machine -> tryPost(request, machine).ifPresent(ids::add));
        Waiting.until(PAUSE, PAUSE, () -> false);
      }
      Optional<Hash> paid = ids.stream().filter(inBlocks::contains).findFirst();
      if (paid.isPresent()) {
        cashier.record(new Event.PaymentEnded(payment, ExitCode.DONE, paid));
      }
    }
  }

  private Optional<Hash> tryPost(TransferRequestJson request, NodeHome machine) {
    try {
      return Optional.of(ports.post(request, machine));
    } catch (UncheckedIOException | OperatorError notAccepted) {
      return Optional.empty();
    }
  }

  private void sendPaymentsUntilStopped(NodeHome machine) {
    while (isOrdering) {
      send(createOrder(machine), machine);
      Waiting.until(PAUSE, PAUSE, () -> false);
    }
  }

  private void send(PaymentOrder order, NodeHome machine) {
    TransferRequestJson request;
    try {
      request = toRequest(order, machine);
    } catch (OperatorError down) {
      return;
    }
    long payment = cashier.recordPaymentStarted(machine.name(), order);
    try {
      Hash id = ports.post(request, machine);
      accepted.put(payment, id);
      cashier.record(new Event.PaymentEnded(payment, ExitCode.DONE, Optional.of(id)));
    } catch (UncheckedIOException down) {
      cashier.record(new Event.PaymentEnded(payment, ExitCode.UNREACHABLE, Optional.empty()));
    } catch (OperatorError failure) {
      // An interrupted request has no answer.
      if (!Thread.currentThread().isInterrupted()) {
        run.terminal().comment("Payment " + payment + ": " + failure.lines().getFirst());
        cashier.record(new Event.PaymentEnded(payment, failure.exitCode(), Optional.empty()));
      }
    }
  }

  private TransferRequestJson toRequest(PaymentOrder order, NodeHome machine) {
    ChainName chain =
        ChainName.of(driver.pairOf(run.scenario().nodeOf(machine.name())), order.chain());
    String account =
        "/network/%s/mempool/account/%s?generation=%s"
            .formatted(order.chain(), order.sender().hex(), run.homes().id(chain).generation());
    return AdminOrders.exact(
        order,
        run.homes().id(chain),
        machine.member().node().get(account).path("next_sequence").asLong(0));
  }

  @Override
  public void close() {
    isOrdering = false;
    clients.forEach(Thread::interrupt);
  }
}
