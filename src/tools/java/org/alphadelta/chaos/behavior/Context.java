package org.alphadelta.chaos.behavior;

import java.time.Duration;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.Arguments;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.chaos.scenario.Extensions;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.OperatorError;
import org.alphadelta.protocol.wire.PeerMessage;

/** What a behaviour knows and can do. Each rule of a Byzantine node has its own context. */
public final class Context {
  private final Adversary adversary;
  private final Rule rule;
  private final Behavior behavior;
  private final Draws draws;
  private final Map<ChainName, Chain> chains = new EnumMap<>(ChainName.class);

  /** A timer that sets itself again without a delay would stop virtual time. */
  private boolean inTimer;

  Context(Adversary adversary, Rule rule, Behavior behavior) {
    this.adversary = adversary;
    this.rule = rule;
    this.behavior = behavior;
    this.draws = new Draws(adversary.scenario().seed()).of(rule.id());
  }

  /** Returns this node's name in the scenario. */
  public String self() {
    return host().name();
  }

  /** Returns the values that the rule gives to the behaviour's parameters. */
  public Arguments arguments() {
    return rule.arguments();
  }

  /**
   * Returns the rule's random numbers. They have no state, so say what each is for: {@code
   * draws().of(height).among(peers)} picks the same peer at every call for one height.
   */
  public Draws draws() {
    return draws.of("behaviour");
  }

  public Rule rule() {
    return rule;
  }

  public Scenario scenario() {
    return adversary.scenario();
  }

  public Roster roster() {
    return host().roster();
  }

  /** Returns the node without any bookkeeping. Call {@link #fired} after an attack through it. */
  public Host host() {
    return adversary.host();
  }

  /** Returns the milliseconds since the run began. The time is virtual in the simulator. */
  public long nowMillis() {
    return host().scheduler().nowMillis();
  }

  /** Returns the running chains that the rule affects, Alpha first. */
  public List<Chain> chains() {
    return Arrays.stream(ChainName.values())
        .filter(name -> rule.window().chain().orElse(name) == name)
        .flatMap(name -> chain(name).stream())
        .filter(chain -> chain.height() > 0)
        .toList();
  }

  /** Returns the newest pair on which the rule affects a running chain. */
  public PairName pair() {
    return chains().isEmpty() ? PairName.SOURCE : chains().getLast().name().pair();
  }

  /** Returns any chain, or empty if the node does not know its genesis yet. */
  public Optional<Chain> chain(ChainName name) {
    return adversary
        .findAndRefreshChainMemory(name)
        .map(memory -> chains.computeIfAbsent(name, any -> new Chain(this, name, memory)));
  }

  /** Sends an additional message of any kind. For consensus, {@link Chain#send} is shorter. */
  public void send(String peer, PairName pair, PeerMessage message) {
    if (host().peers(pair).contains(peer)) {
      Transmission added = new Transmission(self(), peer, pair, message);
      fired("adds " + Wording.describe(added), added);
      adversary.sendAdditional(added);
    } else {
      roster().requirePeerName(peer);
    }
  }

  /** Runs an action later, unless the calm period has begun or the node has stopped by then. */
  public void after(Duration time, Runnable action) {
    host()
        .scheduler()
        .schedule(
            Math.max(inTimer ? 1 : 0, time.toMillis()),
            () -> {
              if (adversary.mayAttack(rule())) {
                inTimer = true;
                runBehaviorCode("a timer", action);
                inTimer = false;
              }
            });
  }

  /**
   * Records an attack that is not a message of this node, such as one through a socket.
   *
   * @param action what the node did, in a few words, such as "opens 100 connections"
   */
  public void fired(String action) {
    host().record(new Event.RuleFired(rule.id(), self(), action, Optional.empty()));
  }

  /** Like {@link #fired(String)}, for an attack that concerns a message. */
  public void fired(String action, Transmission subject) {
    host().record(new Event.RuleFired(rule.id(), self(), action, Optional.of(subject)));
  }

  Behavior behavior() {
    return behavior;
  }

  /** Returns whether the rule's chance lets it act on the occasion that the draws stand for. */
  boolean passesChance(Draws occasion) {
    return draws.of(occasion.state()).chance(rule.chance());
  }

  /** Runs the behaviour's code, and turns its failure into one clear message. */
  void runBehaviorCode(String place, Runnable code) {
    try {
      code.run();
    } catch (OperatorError e) {
      throw e;
    } catch (Exception | Error e) {
      throw Extensions.failure(
          "behaviour", behavior.getClass(), "in " + place + " on " + self(), e);
    }
  }
}
