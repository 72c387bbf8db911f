package org.alphadelta.chaos.attack;

import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.flood.FloodBurst;
import org.alphadelta.chaos.flood.FloodKind;
import org.alphadelta.chaos.flood.FloodKind.Trait;
import org.alphadelta.chaos.flood.FloodTarget;
import org.alphadelta.chaos.flood.Victim;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Mode;
import org.alphadelta.chaos.scenario.PairName;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.protocol.genesis.GenesisPair;

/**
 * Runs the attackers of {@code adn chaos flood} on connections of their own while the rule is on.
 * It aims only at the run's honest nodes, and fires only once they have provably handled something.
 */
final class Flood extends Attack {
  private static final String TO = "to";

  private final AttackerStatePoll state = new AttackerStatePoll();
  private final Map<ChainKind, Long> heights = new ConcurrentHashMap<>();
  private final Set<FloodBurst.Defence> recorded = new HashSet<>();
  private Optional<Running> running = Optional.empty();
  private long handled;

  /** A flood that has begun, or whose messages are still being signed. */
  private record Running(PairName pair, CompletableFuture<FloodBurst> burst) {}

  Flood() {
    super(
        Rule.FLOOD,
        "Floods the honest nodes with one kind of hostile traffic, on connections of its own.",
        "The nodes stay within their budgets, close abusive connections, keep deciding, and keep answering.",
        Set.of(Mode.REAL));
  }

  @Override
  public List<CatalogEntry.Kind> kinds() {
    return Stream.of(FloodKind.values())
        .map(
            kind ->
                new CatalogEntry.Kind(
                    kind.label(),
                    kind.description(),
                    modesOf(kind),
                    kind.has(Trait.NEEDS_VALIDATOR) ? Set.of(Need.MEMBER) : Set.of()))
        .toList();
  }

  private static Set<Mode> modesOf(FloodKind kind) {
    if (kind.has(Trait.COMMAND_ONLY)) {
      return Set.of();
    }
    return kind.has(Trait.SIMULATED) ? CatalogEntry.ON_NODES : Set.of(Mode.REAL);
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.required(
                Rule.KIND,
                Parameter.Type.WORD,
                "The kind of flood, as for 'adn chaos flood --kind'.")
            .oneOf(Stream.of(FloodKind.values()).map(FloodKind::label).toList()),
        Parameter.optional(
            TO,
            Parameter.Type.NODES,
            "The attacked nodes. The default is all honest nodes except the joiners."));
  }

  @Override
  public void tick(Context context) {
    if (!(context.host() instanceof ProcessHost host) || context.chains().isEmpty()) {
      return;
    }
    PairName pair = context.pair();
    for (ChainKind chain : ChainKind.values()) {
      context
          .chain(ChainName.of(pair, chain))
          .ifPresent(known -> heights.put(chain, Math.max(1, known.height())));
    }
    if (running.filter(flood -> flood.pair() != pair).isPresent()) {
      end(context);
    }
    FloodKind kind = FloodKind.of(context.rule()).orElseThrow();
    if (kind.has(Trait.NEEDS_VALIDATOR)) {
      state.refreshInBackground(context);
    }
    if (running.isEmpty()) {
      running = Optional.of(new Running(pair, startBurst(kind, context, host, pair)));
    }
    recordProgressAndDefences(context);
  }

  private CompletableFuture<FloodBurst> startBurst(
      FloodKind kind, Context context, ProcessHost host, PairName pair) {
    GenesisPair genesis = host.genesis(pair).orElseThrow();
    PublicKey self = host.signer().publicKey();
    PublicKey other =
        genesis.committee().keys().stream()
            .filter(key -> !key.equals(self))
            .findFirst()
            .orElse(self);
    FloodTarget target =
        new FloodTarget(
            genesis, host.signer(), other, state::awaitNextSequence, context.draws().state());
    List<ProcessHost.Contact> aimedAt =
        host.contacts().stream().filter(contact -> isVictim(contact.name(), context)).toList();
    return CompletableFuture.supplyAsync(
        () ->
            FloodBurst.start(
                kind,
                target,
                aimedAt.stream().map(Flood::resolveVictim).toList(),
                chain -> heights.getOrDefault(chain, 1L)),
        signing -> Thread.ofPlatform().daemon().name("flood-start").start(signing));
  }

  private static boolean isVictim(String node, Context context) {
    List<String> named = context.arguments().list(TO);
    return named.isEmpty()
        ? context
                .roster()
                .find(node)
                .filter(one -> one.byzantine() || one.part() == Roster.Part.JOINER)
                .isEmpty()
            && context.scenario().joiners().stream().noneMatch(joiner -> joiner.name().equals(node))
        : named.contains(node);
  }

  /** Blocks while it resolves a host name. */
  private static Victim resolveVictim(ProcessHost.Contact contact) {
    return new Victim(
        contact.name(),
        new InetSocketAddress(contact.p2p().host(), contact.p2p().port()),
        contact.rest().map(url -> new InetSocketAddress(url.getHost(), url.getPort())),
        Optional.empty());
  }

  private void recordProgressAndDefences(Context context) {
    Optional<FloodBurst> burst =
        running.map(Running::burst).filter(CompletableFuture::isDone).map(CompletableFuture::join);
    long now = burst.map(FloodBurst::countHandledByVictims).orElse(handled);
    if (now > handled) {
      context.fired("floods with " + (now - handled) + " more messages or connections");
      handled = now;
    }
    burst.stream()
        .flatMap(flood -> flood.defenceOutcomes().stream())
        .filter(recorded::add)
        .forEach(seen -> recordDefenceOutcome(context, seen.node(), seen.held(), seen.detail()));
  }

  @Override
  public void end(Context context) {
    running.ifPresent(
        flood -> {
          CompletableFuture<Void> unused = flood.burst().thenAccept(FloodBurst::close);
        });
    recordProgressAndDefences(context);
    running = Optional.empty();
    handled = 0;
  }
}
