package org.alphadelta.chaos.check.payments;

import java.util.List;
import org.alphadelta.chaos.check.Debt;
import org.alphadelta.chaos.check.NamedProperty;
import org.alphadelta.chaos.check.PaymentFacts.Order;
import org.alphadelta.chaos.check.PropertyFindings;
import org.alphadelta.chaos.check.RunFacts;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisParameters;

/**
 * Demands the payment of each idempotent order that got status 202. The orders of a scenario have
 * no last valid height, and fit every fee and balance, so only the loss of a disk or of the
 * accounts excuses a machine that runs the newest chains.
 */
public final class OrdersPaid extends NamedProperty {
  public OrdersPaid() {
    super(
        Kind.LIVENESS,
        "orders-paid",
        "An idempotent order that an admin port has accepted is paid, if its machine keeps its disk and runs the newest chains, and all upgrades have kept the network and inherited the accounts.");
  }

  /** Returns whether an order for one genesis is paid on its direct successor. */
  public static boolean carriesOrders(GenesisParameters old, GenesisParameters next) {
    return next.inherits()
        && next.relaunchSourceBlock().isEmpty()
        && next.network() == old.network();
  }

  /** Returns whether every upgrade between two pairs carries orders. */
  static boolean carriesOrders(PairName from, PairName to, RunFacts run) {
    return from == to
        || to.previous()
            .filter(old -> carriesOrders(genesis(old, run), genesis(to, run)))
            .filter(old -> carriesOrders(from, old, run))
            .isPresent();
  }

  private static GenesisParameters genesis(PairName pair, RunFacts run) {
    return run.chain(ChainName.of(pair, ChainKind.ALPHA)).genesis().parameters();
  }

  @Override
  public void onEvent(Event event, RunFacts run, PropertyFindings findings) {
    if (event instanceof Event.OrderAccepted) {
      findings.checked();
    }
  }

  @Override
  public List<Debt> listDebts(RunFacts run) {
    return run.payments()
        .acceptedOrders()
        .filter(order -> run.payments().findTransfer(order).isEmpty() && isOwed(order, run))
        .map(OrdersPaid::toDebt)
        .toList();
  }

  private static Debt toDebt(Order order) {
    return new Debt(
        order.node(),
        order.command().startMillis(),
        "accepted payment %s as transaction %s, but no block that counts has paid it"
            .formatted(order.command().id(), order.transaction().brief()));
  }

  private static boolean isOwed(Order order, RunFacts run) {
    PairName newest = run.operations().stage().pair();
    return run.custody().keepsSynced(order.node(), order.command().startMillis())
        && run.operations().pairOf(order.node()) == newest
        && run.has(ChainName.of(newest, ChainKind.ALPHA))
        && carriesOrders(order.pair(), newest, run);
  }
}
