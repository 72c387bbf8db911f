package org.alphadelta.chaos.operations;

import com.google.common.base.Throwables;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.alphadelta.chaos.clients.Clients;
import org.alphadelta.chaos.clients.Trading;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.Narrator;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.NotDone;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.OperationCall;
import org.alphadelta.chaos.scenario.Stage;
import org.alphadelta.core.ExitCode;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.Terminal;

/**
 * The means of an {@link Operation}. Every method blocks. A wait that runs out of patience fails
 * the operation, which violates {@code operations-succeed} unless a fault is on.
 */
public final class Operator {
  private final RunContext run;
  private final OperatorDriver driver;
  private final Clients clients;
  private final GovernanceOperations governance;
  private final Trading trading;
  private int number;

  Operator(RunContext run, OperatorDriver driver, Clients clients, Narrator narrator) {
    this.run = run;
    this.driver = driver;
    this.clients = clients;
    this.governance = new GovernanceOperations(run, driver, clients, narrator);
    this.trading = new Trading(run, driver);
  }

  /** Carries out the operation with this number, counted from 1. */
  void perform(int next) {
    number = next;
    OperationCall operation = operation();
    trading.payroll().finishOrdersUnlessContinuing(operation);
    // All other operations need the peers of their node.
    if (!operation.runsUntilSettle() && !operation.is("stop", "start")) {
      trading.reconnectIfLagging(operation.node());
      operation.newcomers().forEach(trading::reconnectIfLagging);
    }
    try {
      ((Operation) operation.type()).perform(this, operation.arguments());
    } catch (Exception e) {
      Throwables.throwIfUnchecked(e);
      throw new IllegalStateException(e);
    }
  }

  /** Returns the number of the present operation, from 1. */
  int number() {
    return number;
  }

  OperationCall operation() {
    return run.scenario().operations().get(number - 1);
  }

  /** Returns the random choices of the present operation. */
  Draws draws() {
    return new Draws(run.scenario().seed()).of(number);
  }

  RunContext run() {
    return run;
  }

  OperatorDriver driver() {
    return driver;
  }

  Clients clients() {
    return clients;
  }

  GovernanceOperations governance() {
    return governance;
  }

  Trading trading() {
    return trading;
  }

  NodeHome home(String node) {
    return run.homes().node(node);
  }

  Maintenance maintenance(String node) {
    return new Maintenance(run, driver, home(node));
  }

  /** Returns the committee and the running nodes, as the chains show them now. */
  public Stage stage() {
    return driver.stage();
  }

  /** Returns the home, ports and status of a node, or of a machine of a cluster that responds. */
  public LiveMember node(String node) {
    return driver.respondingMachine(requireKnownNode(node)).member();
  }

  /** Returns the terminal for lines of shell, and for adn commands without a home. */
  public Terminal terminal() {
    return run.terminal();
  }

  /**
   * Types an adn command once, with the node's {@code --home}. Each word {@code %s} stands for the
   * next value. Any exit code is returned. For a command without the option {@code --home}, use
   * {@link #terminal}.
   */
  public Terminal.Outcome type(String node, String line, Object... values) {
    return driver.type(driver.respondingMachine(requireKnownNode(node)), line, values);
  }

  /**
   * Types a command until it succeeds, and returns its output. Exit code 2 means that the command
   * is wrong, and makes the verdict unknown.
   */
  public String insist(String node, String line, Object... values) {
    List<String> outputs = new ArrayList<>();
    driver.retryUntilSuccess(
        "'" + line + "' to succeed on " + node,
        () -> {
          Terminal.Outcome outcome = type(node, line, values);
          if (outcome.exitCode() == ExitCode.USAGE) {
            throw NotDone.mistake(outcome.complaint());
          }
          outputs.add(outcome.out());
          return outcome;
        });
    return outputs.getLast();
  }

  /**
   * Stops all machines of a node in good order, does some work, and starts them again. A node that
   * the scenario has stopped stays down.
   */
  public void whileStopped(String node, Runnable work) {
    List<NodeHome> machines =
        stage().stopped().contains(node) ? List.of() : driver.machines(requireKnownNode(node));
    machines.reversed().forEach(driver::stop);
    work.run();
    machines.forEach(driver::start);
    driver.awaitNewBlocksOn(machines.isEmpty() ? List.of() : List.of(node));
  }

  /** Waits for something that a node must do. {@code what} completes "waiting for". */
  public void await(String node, String what, BooleanSupplier condition) {
    driver.await(requireKnownNode(node), what, condition);
  }

  /**
   * Hands a promise of a node, or of one of its machines, to the checker. If it does not hold, the
   * run is invalid. The method returns in either case.
   *
   * @param promise a short name, such as "config.kept"
   * @param detail what is wrong if it does not hold. It completes "The check config.kept failed on
   *     v1:".
   */
  public void check(String node, String promise, boolean holds, String detail) {
    requireKnownNode(run.scenario().nodeOf(node));
    driver.record(new Event.Inspected(node, promise, holds, detail));
  }

  private String requireKnownNode(String node) {
    if (!stage().places().containsKey(node)) {
      throw new IllegalArgumentException(
          "'" + node + "' is none of the nodes " + stage().places().keySet());
    }
    return node;
  }
}
