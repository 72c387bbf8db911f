package org.alphadelta.node.bootstrap;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.persistence.typed.javadsl.Effect;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.node.bootstrap.GenesisFetcher.Verified;
import org.alphadelta.node.runtime.Journaled;
import org.alphadelta.node.runtime.JournaledBehavior;
import org.alphadelta.node.runtime.LocalMessage;
import org.alphadelta.node.runtime.NodeEnvironment;
import org.alphadelta.node.runtime.Stop;
import org.alphadelta.node.runtime.Term;
import org.alphadelta.protocol.genesis.FollowRule;
import org.alphadelta.protocol.genesis.GenesisEvent;
import org.alphadelta.protocol.genesis.GenesisState;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.genesis.CachedGenesis;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.genesis.GenesisCache;

/**
 * Accepts, for a clustered validator, the genesis that its holder's machine has verified. {@link
 * GenesisFetcher} does that on a single machine. This actor lives for one term. It creates the
 * signing states, attests, and writes the validator's stream {@code genesis} and its certificates.
 *
 * <p>It never accepts the genesis of an upgrade that the validator must carry out itself, because
 * only the swap ends signing on the source chains first.
 */
public final class HolderGenesis
    extends JournaledBehavior<HolderGenesis.Offer, GenesisEvent, GenesisState> {
  /** The machine's newest verified genesis. Send it again when certificates or keys change. */
  public record Offer(Verified genesis) implements LocalMessage {}

  /** The newest pair that the validator has accepted, and the attestations to serve with it. */
  public record Accepted(GenesisPairId pair, Optional<Verified> attested) implements LocalMessage {}

  private static final Duration RETRY = Duration.ofMillis(ParameterRequests.TICK_MILLIS);

  /** The key of the timer that runs until all certificates are stored. */
  private static final String CERTIFICATES = "certificates";

  private final Term term;
  private final NodeEnvironment environment;
  private final FollowRule rule;
  private final TimerScheduler<Offer> timers;
  private final ActorRef<Accepted> node;
  private Optional<GenesisPairId> accepted = Optional.empty();

  public static Behavior<Offer> create(Term term, FollowRule rule, ActorRef<Accepted> node) {
    return Behaviors.withTimers(timers -> new HolderGenesis(term, rule, timers, node));
  }

  private HolderGenesis(
      Term term, FollowRule machine, TimerScheduler<Offer> timers, ActorRef<Accepted> node) {
    super(GenesisFetcher.initialState(), term.journaling());
    this.term = term;
    this.environment = term.environment();
    this.rule =
        new FollowRule(
            machine.follows(), machine.validator(), machine.runs(), Optional.empty(), false);
    this.timers = timers;
    this.node = node;
  }

  @Override
  protected void onRecovered(GenesisState state) {}

  @Override
  protected Effect<HashLinked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> onCommand(
      Journaled<GenesisEvent, GenesisState> journal, Offer offer) {
    timers.cancelAll();
    timers.startSingleTimer(CERTIFICATES, offer, RETRY);
    CertificateStore files = new CertificateStore(environment.disk(), environment.home());
    GenesisStore.runToleratingDiskFailure(
        () -> {
          environment.trust().get().undisputedCertificates().forEach(files::save);
          timers.cancel(CERTIFICATES);
        });
    if (accepted.equals(Optional.of(offer.genesis().pair().id()))) {
      return Effect().none();
    }
    FollowedSuccession succession = new FollowedSuccession(environment, rule);
    succession.reselectGenerationToJoin(journal.state());
    if (succession.isJoinedGeneration(offer.genesis().pair())) {
      return acceptGenesis(journal, markForCachingIfNeeded(offer.genesis()), offer);
    }
    Optional<GenesisPairId> newest = journal.state().newestAcceptedPair();
    if (newest.isPresent()) {
      node.tell(new Accepted(newest.get(), Optional.empty()));
      return Effect().none();
    }
    // The database is from before the first term, and this machine has moved on since.
    return ChainDirectory.readAllPairs(environment.disk(), environment.home()).stream()
        .filter(succession::isJoinedGeneration)
        .findFirst()
        .map(
            pair ->
                acceptGenesis(journal, new Verified(pair, List.of(), GenesisSource.CACHE), offer))
        .orElseGet(Effect()::none);
  }

  private Effect<HashLinked<GenesisEvent>, Journaled<GenesisEvent, GenesisState>> acceptGenesis(
      Journaled<GenesisEvent, GenesisState> journal, Verified genesis, Offer offer) {
    GenesisPairId id = genesis.pair().id();
    switch (new GenesisAcceptance(environment).accept(genesis, journal.state())) {
      case GenesisAcceptance.Refused(String reason) ->
          term.failed().accept(new Stop(ExitCode.SAFETY_STOP, reason));
      case GenesisAcceptance.Postponed(String reason) -> {
        LogCode.SIGNER_AWAITED.log("cannot attest the genesis yet: {}", reason);
        timers.startSingleTimer(offer, RETRY);
      }
      case GenesisAcceptance.Accepted(List<GenesisEvent> events, Verified attested) -> {
        accepted = Optional.of(id);
        return persist(
            journal, events, after -> node.tell(new Accepted(id, Optional.of(attested))));
      }
    }
    return Effect().none();
  }

  /**
   * A validator that leaves its cluster reads only the home's own cache, so that must have the
   * genesis.
   */
  private Verified markForCachingIfNeeded(Verified genesis) {
    boolean isCached =
        !environment.disk().exists(environment.home().machineLayout().laterGenesisCache())
            || (new GenesisCache(environment.disk(), environment.home(), any -> Optional.empty())
                        .readOrQuarantine()
                    instanceof GenesisCache.Valid(CachedGenesis cached)
                && cached.pair().id().equals(genesis.pair().id()));
    return new Verified(
        genesis.pair(),
        genesis.attestations(),
        isCached ? GenesisSource.CACHE : GenesisSource.PEERS);
  }
}
