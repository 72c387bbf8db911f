package org.alphadelta.chaos.supervisor;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.chaos.attack.Attacks;
import org.alphadelta.chaos.fault.RuleSchedule;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.history.Roster;
import org.alphadelta.chaos.nodes.Link;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.Rule;
import org.alphadelta.protocol.wire.Hello;
import org.alphadelta.protocol.wire.Wanted;

/** Lets a joiner hear only Byzantine peers at first, so that their lies come before the truth. */
final class HeadStart {
  private static final long MIN_MILLIS = 2_000;

  /** How long a joiner waits for a lie that a rule promises. A fault may prevent the lie. */
  private static final long PATIENCE_MILLIS = 20_000;

  private record Search(String joiner, Wanted wanted) {}

  private final RunContext run;
  private final RuleSchedule schedule;
  private final List<Rule> lies;
  private final Map<Search, CompletableFuture<Boolean>> searches = new HashMap<>();
  private final Map<String, CompletableFuture<Boolean>> firstLies = new HashMap<>();

  HeadStart(RunContext run, RuleSchedule schedule) {
    this.run = run;
    this.schedule = schedule;
    this.lies =
        run.scenario().rules().stream().filter(rule -> Attacks.aimsAtJoiners(rule.does())).toList();
    run.subscribe(this::onEvent);
  }

  private void onEvent(Event event) {
    if (event instanceof Event.RuleFired fired
        && fired.subject().isPresent()
        && lies.stream().anyMatch(rule -> rule.id().equals(fired.rule()))) {
      CompletableFuture<Boolean> lie = firstLies.get(fired.subject().get().to());
      if (lie != null) {
        run.loop().execute(() -> lie.complete(true));
      }
    }
  }

  /** Runs the delivery of a dialer's greeting, now or when the head start is over. */
  void deliverOrDelay(Link link, Hello hello, Runnable delivery) {
    // A listener sends its proof right after its greeting, and the proof must not overtake it.
    if (!link.isFromDialer()
        || run.scenario().byzantine().isEmpty()
        || run.scenario().deployment().allSentries().contains(link.from())
        || run.homes().node(link.from()).node().part() != Roster.Part.JOINER) {
      delivery.run();
      return;
    }
    CompletableFuture<Void> over =
        CompletableFuture.allOf(
            searches.computeIfAbsent(
                new Search(link.from(), hello.wanted()), first -> startTimer(MIN_MILLIS)),
            firstLies.computeIfAbsent(
                link.from(),
                first -> startTimer(lies.stream().anyMatch(schedule::isOn) ? PATIENCE_MILLIS : 0)));
    if (run.homes().roster().isHonest(link.to())) {
      var unused = over.thenRun(() -> run.loop().execute(delivery));
    } else {
      delivery.run();
    }
  }

  private CompletableFuture<Boolean> startTimer(long millis) {
    CompletableFuture<Boolean> elapsed = new CompletableFuture<>();
    run.loop().schedule(millis, () -> elapsed.complete(true));
    return elapsed;
  }
}
