package org.alphadelta.chaos.nodes;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.chaos.fault.HostFault;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ClusterFault;
import org.alphadelta.chaos.scenario.Scenario;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.harness.simulator.Simulation;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.wire.FrameKind;
import org.alphadelta.wire.GenesisMessage;
import org.alphadelta.wire.GoodbyeReason;
import org.alphadelta.wire.HandshakeMessage;
import org.alphadelta.wire.Hello;
import org.alphadelta.wire.PeerMessage;
import org.alphadelta.wire.PeerMessage.Recognition;
import org.alphadelta.wire.Scope;
import org.alphadelta.wire.TunnelMessage;
import org.alphadelta.wire.WireMessage;

/**
 * Judges how the honest nodes of a simulated life treat each other. Retries hide a lost answer or a
 * needless dial from the blocks, but the relays see them. Nothing is judged during a fault or soon
 * after it, but a move of a cluster's seat is no fault. Only the loop's thread may call this class.
 */
final class WireAudit {
  /** This operation is a fault like any rule. One kind runs two processes with one node key. */
  private static final String FAIL_OVER = "fail-over";

  private static final long TICK_MILLIS = 500;
  private static final long PATIENCE_MILLIS = 4_000;

  /** A node remembers for this long that a link was slow or silent. */
  private static final long MEMORY_MILLIS = 60_000;

  private static final int MIN_CASES = 20;
  private static final int MAX_NEEDLESS_DIALS = 5;
  private static final Set<FrameKind> ANSWERED = Set.of(FrameKind.PING, FrameKind.BLOCKS_REQUEST);

  /** The frames that one end of a connection has sent. */
  private static final class Sent {
    final long sinceMillis;
    final Map<FrameKind, WireMessage> last = new EnumMap<>(FrameKind.class);
    final Map<FrameKind, Long> lastMillis = new EnumMap<>(FrameKind.class);
    final Map<FrameKind, Long> unansweredMillis = new EnumMap<>(FrameKind.class);
    final Map<ChainKind, Long> heights = new EnumMap<>(ChainKind.class);
    final Map<Object, Long> itemMillis = new HashMap<>();
    int needlessDials;

    Sent(long sinceMillis) {
      this.sinceMillis = sinceMillis;
    }

    boolean recognizes() {
      return last.containsValue(new Recognition(Recognition.Verdict.MEMBER));
    }
  }

  private final RunContext run;
  private final Nodes nodes;
  private final Map<Link, Sent> links = new LinkedHashMap<>();
  private final Map<List<Object>, Long> dialedMillis = new HashMap<>();
  private final Set<String> faults = new HashSet<>();
  private final Map<Long, Event.ClientRequested> requests = new HashMap<>();

  /** The transactions that each node has received from a client or an observer. */
  private final SetMultimap<String, Hash> entered = HashMultimap.create();

  private final Multiset<String> cases = LinkedHashMultiset.create();

  /** For each promise, the node of each case in which it was broken. */
  private final ListMultimap<String, String> breaches = ArrayListMultimap.create();

  private final Set<String> judged = new TreeSet<>();
  private final Map<String, String> flaws = new TreeMap<>();
  private long disturbedMillis = -MEMORY_MILLIS;
  private List<Link> lastLinks = List.of();
  private boolean judging;

  WireAudit(RunContext run, Nodes nodes) {
    this.run = run;
    this.nodes = nodes;
    run.subscribe(this::follow);
  }

  private boolean applies() {
    Scenario scenario = run.scenario();
    return Simulation.isActive()
        && scenario.isLife()
        && scenario.deployment().relays()
        && scenario.deployment().settings().isEmpty();
  }

  void begin() {
    judging = applies();
    tick();
  }

  void end() {
    lastLinks =
        links.keySet().stream()
            .filter(link -> isSettled(link) && isJudged(link) && !link.isTunnel())
            .toList();
    judging = false;
  }

  /** Records an inspection for each node that was judged. */
  void report() {
    if (lastLinks.size() > 2
        && lastLinks.stream()
            .noneMatch(link -> nodes.get(link.from()).isRunning() || hasGoodbye(link))) {
      flaws.putIfAbsent(
          lastLinks.getFirst().from(), "it stopped without a goodbye, like all others");
    }
    for (String promise : cases.elementSet()) {
      int all = cases.count(promise);
      int broken = breaches.get(promise).size();
      if (all >= MIN_CASES && 2 * broken > all) {
        flaws.putIfAbsent(
            breaches.get(promise).getLast(),
            "in %s of %s cases, honest nodes like this one failed to %s"
                .formatted(broken, all, promise));
      }
    }
    for (String node : Sets.union(judged, flaws.keySet())) {
      run.record(
          new Event.Inspected(
              node, "peers.conduct", !flaws.containsKey(node), flaws.getOrDefault(node, "")));
    }
  }

  private void follow(Event event) {
    if (event instanceof Event.RuleStarted(String id)
        && run.scenario().faults().stream()
            .anyMatch(
                rule -> rule.id().equals(id) && !rule.does().equals(HostFault.SEAT_MOVE.label()))) {
      faults.add(id);
    } else if (event instanceof Event.RuleEnded(String id) && faults.remove(id)) {
      disturb(0);
    } else if (event instanceof Event.OperationStarted(int number)
        && run.scenario()
            .life()
            .get(number - 1)
            .fault()
            .filter(fault -> fault != ClusterFault.MOVE)
            .isPresent()) {
      faults.add(FAIL_OVER);
    } else if (event instanceof Event.OperationEnded && faults.remove(FAIL_OVER)) {
      disturb(0);
    } else if (judging && event instanceof Event.ClientRequested request) {
      requests.put(request.id(), request);
      entered.put(request.node(), request.transaction().id());
    } else if (event instanceof Event.ClientInformed informed) {
      Optional.ofNullable(requests.remove(informed.id()))
          .filter(any -> informed.reply() == Event.ClientInformed.Reply.ACCEPTED)
          .ifPresent(request -> run.loop().after(TICK_MILLIS, () -> expectGossip(request)));
    }
  }

  /** A frame that is held up may outlast its fault. */
  void delayed(long millis) {
    if (millis > TICK_MILLIS / 10) {
      disturb(millis);
    }
  }

  private void disturb(long millis) {
    disturbedMillis = Math.max(disturbedMillis, now() + millis);
  }

  void read(Link link, WireMessage message) {
    if (!applies() || !link.isOpen()) {
      return;
    }
    Sent own = sent(link);
    Sent other = sent(link.back());
    FrameKind kind = message.frameKind();
    judge(link, message, own, other);
    own.last.put(kind, message);
    own.lastMillis.put(kind, now());
    if (ANSWERED.contains(kind)) {
      own.unansweredMillis.putIfAbsent(kind, now());
    }
    Long asked =
        other.unansweredMillis.remove(
            kind == FrameKind.PONG ? FrameKind.PING : kind.question().orElse(FrameKind.HELLO));
    if (asked != null) {
      usually(link, "send a " + kind + " at once", now() - asked < TICK_MILLIS / 2);
    }
  }

  private void judge(Link link, WireMessage message, Sent own, Sent other) {
    switch (message) {
      case Hello hello when link.isFromDialer() -> {
        Long before = dialedMillis.put(List.of(link.from(), link.to(), hello.wanted()), now());
        usually(link, "pause between dials", before == null || now() - before > TICK_MILLIS / 3);
        for (Link older : twins(link)) {
          if (isCalmFor(MEMORY_MILLIS / 3) && !older.isTunnel()) {
            always(
                link,
                "stop dialing a connected peer",
                ++sent(older).needlessDials < MAX_NEEDLESS_DIALS);
          }
        }
      }
      case PeerMessage.Goodbye goodbye when isCalmFor(MEMORY_MILLIS) ->
          always(
              link,
              "keep a prompt peer",
              !Set.of(GoodbyeReason.SILENT, GoodbyeReason.TOO_SLOW).contains(goodbye.reason()));
      case PeerMessage.Ping ping ->
          usually(link, "pause between pings", age(own, FrameKind.PING) > TICK_MILLIS * 3 / 2);
      case PeerMessage.Pong pong ->
          usually(
              link, "echo a ping", other.last.containsValue(new PeerMessage.Ping(pong.nonce())));
      case PeerMessage.ChainStatus status -> {
        own.heights.merge(status.chain(), status.height(), Math::max);
        once(link, "a height", List.of(status.chain(), status.height()));
      }
      case PeerMessage.BlocksRequest request -> {
        usually(
            link,
            "ask only for announced blocks",
            request.from() <= other.heights.getOrDefault(request.chain(), 0L));
        usually(
            link,
            "ask only for blocks that it lacks",
            request.from() > own.heights.getOrDefault(request.chain(), 0L));
      }
      case PeerMessage.TransactionGossip gossip -> {
        for (SignedTransaction signed : gossip.transactions()) {
          if (!isAmongMembers(link)) {
            entered.put(link.to(), signed.id());
          } else if (!own.itemMillis.containsKey(signed.id())) {
            usually(
                link,
                "leave a member's transaction to that member",
                entered.containsEntry(link.from(), signed.id())
                    || from(link.from(), link.pair())
                        .noneMatch(
                            any ->
                                isAmongMembers(any)
                                    && sent(any.back()).itemMillis.containsKey(signed.id())));
          }
          once(link, "a transaction", signed.id());
        }
      }
      case GenesisMessage.Endpoints gossip ->
          gossip.endpoints().forEach(signed -> once(link, "an address", signed));
      case TunnelMessage.Routes routes ->
          always(link, "announce only changed routes", !routes.equals(routes(link)));
      case TunnelMessage.TunnelClose close
          when isCalmFor(MEMORY_MILLIS) && run.scenario().byzantine().isEmpty() ->
          always(
              link,
              "keep a sound tunnel",
              !Set.of(TunnelMessage.Cause.VIOLATION, TunnelMessage.Cause.BACKLOG)
                  .contains(close.cause()));
      default -> {}
    }
  }

  private void once(Link link, String name, Object item) {
    Long before = sent(link).itemMillis.put(item, now());
    usually(link, "wait before it repeats " + name, before == null || now() - before > TICK_MILLIS);
  }

  /** A member sends its client's transfer to all members, and an observer to at least one peer. */
  private void expectGossip(Event.ClientRequested request) {
    Optional<GenesisPairId> pair = Optional.of(run.homes().pair(request.chain().pair()));
    Hash id = request.transaction().id();
    List<Link> all = from(request.node(), pair).toList();
    Predicate<Link> has =
        link ->
            sent(link).itemMillis.containsKey(id) || sent(link.back()).itemMillis.containsKey(id);
    for (Link link : all) {
      if (isSettled(link) && sent(link).recognizes()) {
        usually(
            link,
            "pass a client's transfer on at once",
            sent(link.back()).recognizes() ? has.test(link) : all.stream().anyMatch(has));
      }
    }
  }

  private void tick() {
    if (!judging) {
      return;
    }
    if (nodes.all().stream().anyMatch(node -> node.isCutOff() || node.isFrozen())) {
      disturb(0);
    }
    links.keySet().removeIf(link -> !link.isOpen() && !link.back().isOpen());
    links.keySet().stream().filter(this::isSettled).toList().forEach(this::judgeState);
    run.loop().after(TICK_MILLIS, this::tick);
  }

  private void judgeState(Link link) {
    Sent own = sent(link);
    Sent other = sent(link.back());
    other.unansweredMillis.values().removeIf(asked -> !isCalmFor(now() - asked + TICK_MILLIS));
    other.unansweredMillis.forEach(
        (kind, asked) -> always(link, "answer a " + kind, now() - asked < PATIENCE_MILLIS));
    always(link, "close a second connection", twins(link).isEmpty());
    usually(link, "announce its height", age(own, FrameKind.CHAIN_STATUS) < PATIENCE_MILLIS);
    usually(
        link,
        "share addresses",
        own.last.containsKey(FrameKind.ENDPOINTS) || other.last.containsKey(FrameKind.ENDPOINTS));
    if (own.recognizes()) {
      usually(link, "time its link to a member", age(own, FrameKind.PING) <= 3 * TICK_MILLIS);
    }
    if (isAmongMembers(link) && isCalmFor(MEMORY_MILLIS / 3)) {
      List<PublicKey> keys = run.homes().roster().find(link.to()).orElseThrow().keys();
      usually(link, "stop seeking a connected member", !routes(link).wanted().containsAll(keys));
    }
    if (age(own, FrameKind.VOTE) < TICK_MILLIS && age(other, FrameKind.VOTE) < TICK_MILLIS) {
      usually(link, "tell a member that it is recognized", own.recognizes());
    }
    if (from(link.from(), link.pair())
        .map(this::sent)
        .anyMatch(
            any ->
                any.last.containsKey(FrameKind.UPGRADE_SCHEDULED)
                    && age(any, FrameKind.UPGRADE_SCHEDULED) > TICK_MILLIS)) {
      always(link, "announce its upgrade", own.last.containsKey(FrameKind.UPGRADE_SCHEDULED));
    }
  }

  private TunnelMessage.Routes routes(Link link) {
    return (TunnelMessage.Routes)
        sent(link).last.getOrDefault(FrameKind.ROUTES, TunnelMessage.Routes.NONE);
  }

  private Stream<Link> from(String node, Optional<GenesisPairId> pair) {
    return links.keySet().stream()
        .filter(link -> link.from().equals(node) && link.pair().equals(pair));
  }

  private List<Link> twins(Link link) {
    return from(link.from(), link.pair())
        .filter(other -> !other.equals(link) && other.to().equals(link.to()) && isSettled(other))
        .toList();
  }

  /** Returns whether a connection has had full access to some chains for a while. */
  private boolean isSettled(Link link) {
    Sent listener = sent(link.isFromDialer() ? link.back() : link);
    return link.isOpen()
        && link.back().isOpen()
        && listener.last.containsValue(new HandshakeMessage.Welcome(Scope.FULL))
        && age(listener, FrameKind.WELCOME) > PATIENCE_MILLIS / 2
        && !hasGoodbye(link)
        && nodes.get(link.from()).isRunning()
        && nodes.get(link.to()).isRunning();
  }

  private boolean isAmongMembers(Link link) {
    return sent(link).recognizes() && sent(link.back()).recognizes();
  }

  private boolean hasGoodbye(Link link) {
    return sent(link).last.containsKey(FrameKind.GOODBYE)
        || sent(link.back()).last.containsKey(FrameKind.GOODBYE);
  }

  private void always(Link link, String promise, boolean kept) {
    if (!kept && isJudged(link)) {
      flaws.putIfAbsent(
          link.from(), "at %s ms, with %s, it failed to %s".formatted(now(), link.to(), promise));
    }
  }

  /** Counts a case of a promise that a race or a change of the committee may break now and then. */
  private void usually(Link link, String promise, boolean kept) {
    if (isJudged(link)) {
      judged.add(link.from());
      cases.add(promise);
      if (!kept) {
        breaches.put(promise, link.from());
      }
    }
  }

  /** A liar may be the relay of a tunnel. */
  private boolean isJudged(Link link) {
    return judging
        && isCalmFor(PATIENCE_MILLIS)
        && run.homes().roster().isHonest(link.from())
        && run.homes().roster().isHonest(link.to())
        && (!link.isTunnel() || run.scenario().byzantine().isEmpty());
  }

  private boolean isCalmFor(long millis) {
    return faults.isEmpty() && now() - disturbedMillis >= millis;
  }

  private long age(Sent sent, FrameKind kind) {
    return now() - sent.lastMillis.getOrDefault(kind, sent.sinceMillis);
  }

  private Sent sent(Link link) {
    return links.computeIfAbsent(link, first -> new Sent(now()));
  }

  private long now() {
    return run.loop().nowMillis();
  }
}
