package org.alphadelta.chaos.nodes.agent;

import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.chaos.behavior.Behaviors;
import org.alphadelta.chaos.behavior.Host;
import org.alphadelta.chaos.behavior.Interceptor;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.chaos.scenario.ScenarioDraft;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.alphadelta.protocol.wire.PeerMessage;

/**
 * The behaviours of a validator in a user's own network. The node is honest until it has caught up
 * and votes, and the scenario's heights count from there. No relay watches this network, so the
 * node also records the consensus messages that it sends and receives.
 *
 * <p>The node never learns gossiped addresses, and so dials only its configured peers. If the
 * network upgrades, the node is honest on the new chains.
 */
final class Guest implements Interceptor, RuleSchedule.Listener {
  private final Host host;
  private final Scenario scenario;
  private final Behaviors behaviors;
  private final RecordingSigner signer;

  /** The newest block of each chain that this node has announced. */
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);

  private Optional<ScheduledAdversary> adversary = Optional.empty();
  private boolean ended;
  private boolean calm;
  private long messages;

  Guest(Host host, Scenario scenario, Behaviors behaviors, RecordingSigner signer) {
    this.host = host;
    this.scenario = scenario;
    this.behaviors = behaviors;
    this.signer = signer;
  }

  void onEvent(Event event) {
    ended |= event instanceof Event.RunEnded;
    adversary.ifPresent(running -> running.onEvent(event));
  }

  @Override
  public void onOutgoing(Transmission outgoing) {
    if (outgoing.pair() == PairName.TARGET) {
      host.transmit(outgoing);
      return;
    }
    if (outgoing.message() instanceof PeerMessage.ChainStatus status) {
      onBlockStored(status.chain(), status.height());
    }
    if (adversary.isEmpty() && !ended && outgoing.chain().equals(Optional.of(ChainName.ALPHA))) {
      outgoing.position().ifPresent(position -> startAdversary(position.height()));
    }
    adversary.ifPresentOrElse(
        running -> running.onOutgoing(outgoing), () -> host.transmit(outgoing));
    recordCalmOnce();
  }

  @Override
  public void onIncoming(Transmission incoming) {
    if (incoming.message() instanceof GenesisMessage.Endpoints) {
      return;
    }
    recordIfConsensusOrStatus(incoming);
    adversary
        .filter(running -> incoming.pair() == PairName.SOURCE)
        .ifPresentOrElse(running -> running.onIncoming(incoming), () -> host.deliver(incoming));
  }

  private void onBlockStored(ChainKind kind, long height) {
    heights.merge(ChainName.of(PairName.SOURCE, kind), height, Math::max);
    signer.onHeightReached(
        host.genesis(PairName.SOURCE).orElseThrow().id().chain(kind), height + 1);
  }

  /** Peers answer only a node that has caught up, and a node signs only after their answers. */
  private void startAdversary(long alphaHeight) {
    onBlockStored(ChainKind.ALPHA, alphaHeight - 1);
    onBlockStored(ChainKind.DELTA, 0);
    Map<ChainName, Long> before = new EnumMap<>(heights);
    before.put(ChainName.ALPHA, alphaHeight);
    before.forEach(
        (chain, height) ->
            host.record(new Event.ChainOpened(host.name(), chain, height, Optional.empty())));
    ScenarioDraft.Move later =
        (chain, height) -> Math.max(1, height) + before.getOrDefault(chain, 0L);
    Scenario moved = ScenarioDraft.of(scenario, d -> d.moveHeights(later));
    ScheduledAdversary started = new ScheduledAdversary(host, moved, behaviors, this);
    adversary = Optional.of(started);
    started.start();
    scenario
        .calm()
        .ifPresent(
            latest -> host.scheduler().schedule(latest.atLatest().toMillis(), this::beginCalm));
  }

  private void beginCalm() {
    onEvent(new Event.CalmStarted());
    recordCalmOnce();
  }

  private void recordCalmOnce() {
    if (!calm && adversary.filter(ScheduledAdversary::isCalm).isPresent()) {
      calm = true;
      host.record(new Event.CalmStarted());
    }
  }

  /** Records a message that has arrived or has been put on the wire. */
  void recordIfConsensusOrStatus(Transmission message) {
    if (adversary.isPresent()
        && message.pair() == PairName.SOURCE
        && host.roster().find(message.from()).isPresent()
        && host.roster().find(message.to()).isPresent()
        && (message.round().isPresent() || message.message() instanceof PeerMessage.ChainStatus)) {
      host.record(new Event.MessageSent(messages++, message));
    }
  }

  @Override
  public void onRuleStarted(Rule rule) {
    host.record(new Event.RuleStarted(rule.id()));
  }

  @Override
  public void onRuleEnded(Rule rule) {
    host.record(new Event.RuleEnded(rule.id()));
  }
}
