package org.alphadelta.chaos.attack;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.chaos.attack.RivalSender.How;
import org.alphadelta.chaos.behavior.Context;
import org.alphadelta.chaos.behavior.ProcessHost;
import org.alphadelta.chaos.scenario.CatalogEntry;
import org.alphadelta.chaos.scenario.CatalogEntry.Need;
import org.alphadelta.chaos.scenario.Parameter;
import org.alphadelta.core.OperatorError;

/** Runs a {@link RivalSender} while the rule is on, and judges the observer by its bystander. */
final class RivalTransfers extends Attack {
  private static final String RELAYS = "relays";
  private static final String OBSERVER = "observer";
  private static final String HOW = "how";
  private static final String QUEUE = "queue";

  /** A full quota refuses everybody until its transfers are late, which takes up to 4 s. */
  private static final Duration BYSTANDER_WAITS = Duration.ofSeconds(4);

  private Optional<Thread> running = Optional.empty();

  RivalTransfers() {
    super(
        "rival-transfers",
        "Gives sentries rivals of its own transfers, and submits their twins to an observer behind them, so that they stay there without paying.",
        "The observer accepts the transfers of other clients, and they become final.",
        CatalogEntry.ON_NODES,
        Need.MEMBER);
  }

  @Override
  public List<Parameter> parameters() {
    return List.of(
        Parameter.required(RELAYS, Parameter.Type.NODES, "The sentries that get the rivals."),
        Parameter.required(
            OBSERVER,
            Parameter.Type.NODE,
            "The observer. It must have no other peers than those sentries."),
        Parameter.optional(
                HOW,
                Parameter.Type.WORD,
                "With expiring, no rival lives long enough to pay. With claiming, the queues are also gossiped, and only their ends submitted. The default is lasting.")
            .oneOf(Stream.of(How.values()).map(How::label).toList()),
        Parameter.optional(
            QUEUE,
            Parameter.Type.NUMBER,
            "The transfers of each of five accounts. The default is 500, which fills the quota of remote clients, or 1 for lasting rivals."));
  }

  @Override
  public void tick(Context context) {
    if (running.filter(Thread::isAlive).isPresent()
        || !(context.host() instanceof ProcessHost host)
        || context.chains().isEmpty()) {
      return;
    }
    List<RivalSender.Target> relays =
        context.arguments().list(RELAYS).stream()
            .flatMap(name -> findTarget(host, name).stream())
            .toList();
    String victim = context.arguments().text(OBSERVER).orElseThrow();
    Optional<RivalSender.Target> observer = findTarget(host, victim);
    if (relays.isEmpty() || observer.isEmpty()) {
      return;
    }
    How how = How.valueOf(context.arguments().text(HOW).orElse("lasting").toUpperCase(Locale.ROOT));
    long queue =
        context
            .arguments()
            .number(QUEUE)
            .orElse(how == How.LASTING ? 1 : RivalSender.DEFAULT_QUEUE);
    var sender =
        new RivalSender(
            host.genesis(context.pair()).orElseThrow(),
            host.signer(),
            new RivalSender.Victims(relays, observer.get()),
            how,
            Math.clamp(queue, 1, 1_000));
    running =
        Optional.of(
            Thread.ofPlatform()
                .daemon()
                .name(name())
                .start(() -> attackUntilInterrupted(sender, host, context, victim)));
  }

  private static Optional<RivalSender.Target> findTarget(ProcessHost host, String name) {
    return host.contacts().stream()
        .filter(contact -> contact.name().equals(name))
        .findFirst()
        .flatMap(
            contact ->
                contact
                    .rest()
                    .map(
                        url ->
                            new RivalSender.Target(
                                new InetSocketAddress(contact.p2p().host(), contact.p2p().port()),
                                url)));
  }

  private static void attackUntilInterrupted(
      RivalSender sender, ProcessHost host, Context context, String victim) {
    try (sender) {
      Thread.sleep(Duration.ofSeconds(1)); // paces the attempts while a node is down
      sender.fundAndConnect();
      while (true) {
        sender.sendConflictingTransfers();
        Thread.sleep(Duration.ofSeconds(1));
        long stuck = sender.countAccountsStuckAtObserver();
        if (stuck > 0) {
          host.execute(() -> context.fired("keeps " + stuck + " twins waiting at " + victim));
        }
        Thread.sleep(BYSTANDER_WAITS);
        Optional<Duration> paid = sender.measureHonestPaymentLatency();
        if (stuck > 0 && !Thread.currentThread().isInterrupted()) {
          String detail =
              paid.map(
                      time ->
                          "had a bystander's transfer in a block after " + time.toMillis() + " ms")
                  .orElse("refused a bystander's transfer, or had it in no block after 30 s");
          host.execute(() -> recordDefenceOutcome(context, victim, paid.isPresent(), detail));
        }
      }
    } catch (IOException | InterruptedException | OperatorError ended) {
      // The rule has ended, or a node is down and the next tick begins again.
    }
  }

  @Override
  public void end(Context context) {
    running.ifPresent(Thread::interrupt);
    running = Optional.empty();
  }
}
