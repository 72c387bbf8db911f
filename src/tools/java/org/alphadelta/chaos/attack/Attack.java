package org.alphadelta.chaos.attack;

import java.util.Set;
import org.alphadelta.chaos.behavior.BuiltIn;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.protocol.wire.PeerMessage;

/** A behaviour of this package, with its entry in the catalogue. */
abstract class Attack extends BuiltIn {

  private final String name;
  private final Set<Mode> runsOn;
  private final Set<Need> needs;

  Attack(String name, String description, String mustHold, Set<Mode> runsOn, Need... needs) {
    super(description, mustHold);
    this.name = name;
    this.runsOn = runsOn;
    this.needs = Set.of(needs);
  }

  @Override
  public final String name() {
    return name;
  }

  @Override
  public final Set<Mode> runsOn() {
    return runsOn;
  }

  @Override
  public final Set<Need> needs() {
    return needs;
  }

  /** Sends a lie to one peer if it is connected, and records it in the attack's own words. */
  static void sendAndRecordLie(
      Context context, String peer, PairName pair, PeerMessage message, String action) {
    if (context.host().peers(pair).contains(peer)) {
      Transmission lie = new Transmission(context.self(), peer, pair, message);
      context.fired(action, lie);
      context.host().transmit(lie);
    }
  }

  /** Records whether an attacked node has defended itself. */
  static void recordDefenceOutcome(Context context, String node, boolean held, String detail) {
    context.host().record(new Event.DefenceTested(context.rule().id(), node, held, detail));
  }
}
