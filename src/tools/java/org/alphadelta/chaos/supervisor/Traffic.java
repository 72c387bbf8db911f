package org.alphadelta.chaos.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.alphadelta.chaos.fault.FaultPlan;
import org.alphadelta.chaos.fault.MessageKeys;
import org.alphadelta.chaos.fault.Route;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.history.Transmission;
import org.alphadelta.chaos.nodes.Link;
import org.alphadelta.chaos.nodes.Nodes;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.wire.GoodbyeReason;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.PeerMessage;
import org.alphadelta.protocol.wire.TunnelMessage;
import org.alphadelta.protocol.wire.WireMessage;

/**
 * Records the messages that the relays read, and applies the network faults to them. Handshakes and
 * bytes that are not a valid frame pass undisturbed and unrecorded.
 *
 * <p>The connection inside a tunnel is relayed on its last hop, so that its messages are recorded
 * and disturbed like those of a direct link. Only a run with sentries has tunnels.
 */
final class Traffic implements Link.Listener {
  private static final Set<GoodbyeReason> COMPLAINTS =
      Set.of(GoodbyeReason.MALFORMED, GoodbyeReason.MISBEHAVED);

  private final RunContext run;
  private final FaultPlan plan;
  private final HeightBarrier barrier;
  private final Nodes nodes;

  private final MessageKeys keys = new MessageKeys();
  private final List<Runnable> early = new ArrayList<>();
  private final HeadStart headStart;
  private boolean flowing;
  private boolean over;
  private long count;

  Traffic(RunContext run, FaultPlan plan, HeightBarrier barrier, Nodes nodes) {
    this.run = run;
    this.plan = plan;
    this.barrier = barrier;
    this.nodes = nodes;
    this.headStart = new HeadStart(run, plan.ruleSchedule());
  }

  /** Lets messages flow. Until now, the nodes could only connect. */
  void startForwarding() {
    flowing = true;
    early.forEach(Runnable::run);
    early.clear();
  }

  /** Drops all further frames without a record. */
  void dropFurtherFrames() {
    over = true;
  }

  @Override
  public Executor executor() {
    return run.loop();
  }

  @Override
  public void onFrame(Link link, Link.Frame frame) {
    WireMessage message = frame.message().orElse(null);
    if (over) {
      link.releaseBufferQuota(frame);
    } else if (message instanceof TunnelMessage tunnel) {
      onTunnelMessage(tunnel, link, frame);
    } else if (message instanceof PeerMessage.KeyProof
        || message instanceof PeerMessage.Recognition) {
      forwardUnrecorded(link, frame); // they complete the handshake
    } else if (message instanceof PeerMessage && !flowing && link.pair().isEmpty()) {
      forwardUnrecorded(link, frame); // a founder may poll its peers before it opens its chains
    } else if (message instanceof PeerMessage && !flowing) {
      early.add(() -> onFrame(link, frame));
    } else if (message instanceof PeerMessage content) {
      recordAndRoute(transmission(link, content), link, frame);
    } else if (message instanceof Hello hello) {
      nodes.get(link.from()).onResponsive();
      headStart.deliverOrDelay(link, hello, () -> forwardUnrecorded(link, frame));
    } else {
      forwardUnrecorded(link, frame);
    }
  }

  private Transmission transmission(Link link, PeerMessage content) {
    PairName pair =
        link.pair()
            .flatMap(id -> run.homes().findChain(id.alpha()))
            .map(ChainName::pair)
            .orElse(PairName.SOURCE);
    return new Transmission(link.from(), link.to(), pair, content);
  }

  private void onTunnelMessage(TunnelMessage message, Link link, Link.Frame frame) {
    if (run.scenario().deployment().sentries().isEmpty()) {
      link.releaseBufferQuota(frame);
    } else if (message instanceof TunnelMessage.TunnelData
        && plan.mayAffect(transmission(link, message))) {
      recordAndRoute(transmission(link, message), link, frame);
    } else {
      if (message instanceof TunnelMessage.TunnelOpen open
          && link.isOpen()
          && run.homes().roster().find(link.to()).orElseThrow().keys().contains(open.target())) {
        run.homes().relays().relayTunnel(link, open.id(), this);
      }
      forwardUnrecorded(link, frame);
    }
  }

  private static void forwardUnrecorded(Link link, Link.Frame frame) {
    link.write(frame);
    link.releaseBufferQuota(frame);
  }

  private void recordAndRoute(Transmission message, Link link, Link.Frame frame) {
    reportSenderPosition(message);
    Event.MessageSent sent = new Event.MessageSent(count++, message);
    run.record(sent);
    if (message.message() instanceof PeerMessage.Goodbye goodbye
        && COMPLAINTS.contains(goodbye.reason())) {
      String text = run.homes().roster().replaceKeysWithNames(goodbye.text());
      run.record(
          new Event.PeerDisconnected(message.from(), message.to(), goodbye.reason() + ": " + text));
    }
    Route route = plan.applyNetworkFaults(message, keys.nextRandomnessKey(message));
    if (route.lostTo().isPresent()) {
      run.record(new Event.MessageLost(sent, route.lostTo()));
      if (route.corrupted()) {
        link.injectDamagedTlsRecord();
      }
      link.releaseBufferQuota(frame);
      return;
    }
    AtomicInteger copies = new AtomicInteger(route.delaysMillis().size());
    Runnable delivery =
        () -> {
          deliver(sent, link, frame);
          if (copies.decrementAndGet() == 0) {
            link.releaseBufferQuota(frame);
          }
        };
    route
        .delaysMillis()
        .forEach(delay -> runAfter(delay, () -> barrier.deliverOrHold(message, delivery)));
  }

  /** Learns from a node's own proposals and votes where it is, sooner than its blocks can tell. */
  private void reportSenderPosition(Transmission message) {
    Roster roster = run.homes().roster();
    Optional<Position> position = message.position().filter(at -> roster.isSignedBySender(message));
    if (position.isPresent()) {
      ChainName chain = message.chain().orElseThrow();
      nodes.get(message.from()).onSigned(chain, position.get());
      if (roster.isHonest(message.from())) {
        plan.onHeightReached(chain, position.get().height());
      }
    }
  }

  /** The receiver's response reaches the loop later, so its record follows that of the delivery. */
  private void deliver(Event.MessageSent sent, Link link, Link.Frame frame) {
    if (over) {
      return;
    }
    boolean cut = nodes.get(link.from()).isCutOff() || nodes.get(link.to()).isCutOff();
    if (!cut && link.isOpen() && nodes.get(link.to()).isRunning()) {
      link.write(frame);
      run.record(new Event.MessageDelivered(sent));
    } else {
      run.record(new Event.MessageLost(sent, Optional.empty()));
    }
  }

  private void runAfter(long millis, Runnable action) {
    if (millis <= 0) {
      action.run();
    } else {
      run.loop().schedule(millis, action);
    }
  }
}
