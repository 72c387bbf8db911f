package org.alphadelta.node.runtime;

import akka.actor.testkit.typed.FishingOutcome;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.alphadelta.journal.EventCodecs;
import org.alphadelta.journal.HashLinked;
import org.alphadelta.journal.JournalAnchor;
import org.alphadelta.journal.NodeEvents;
import org.alphadelta.node.serial.AdnSerialization;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.leveldb.LevelEngine;

/** One run of a node's actor system, with production settings, a real journal and manual timers. */
public final class ActorSystemRun implements AutoCloseable {
  public static final EventCodecs CODECS = NodeEvents.codecs();
  public static final Duration PATIENCE = Duration.ofSeconds(30);

  /**
   * How long a test waits to confirm that a message does not arrive, after all possible causes are
   * handled.
   */
  public static final Duration SILENCE = Duration.ofMillis(50);

  public final ActorTestKit kit;
  public final ManualTime time;

  public ActorSystemRun(Path home) {
    this(home, LevelEngine.NATIVE);
  }

  public ActorSystemRun(Path home, LevelEngine engine) {
    kit =
        system(
            home,
            ManualTime.config()
                .withValue(
                    "akka.persistence.journal.leveldb.native",
                    ConfigValueFactory.fromAnyRef(engine == LevelEngine.NATIVE)));
    time = ManualTime.get(kit.system());
  }

  /** Runs the task once {@link #time} has advanced by this delay. */
  public void after(Duration delay, Runnable task) {
    kit.scheduler().scheduleOnce(delay, task, kit.system().executionContext());
  }

  /** Returns an actor system with real timers, for tests with sockets. */
  public static ActorTestKit inRealTime(Path home) {
    return system(home, ConfigFactory.empty());
  }

  private static ActorTestKit system(Path home, Config clock) {
    new FileDisk().mkdirs(home);
    Config config =
        clock.withFallback(
            ConfigFactory.parseMap(
                Map.of(
                    "akka.persistence.journal.leveldb.dir",
                    home.resolve("journal").toString(),
                    "akka.actor.testkit.typed.single-expect-default",
                    PATIENCE,
                    "akka.loglevel",
                    "ERROR")));
    return TestSystems.start("adn", config, AdnSerialization.ofEvents(CODECS));
  }

  public <T> TestProbe<T> probe() {
    return kit.createTestProbe();
  }

  /** Returns the first message that matches, skipping all others. */
  public static <T> T awaitMessage(TestProbe<T> probe, Predicate<T> wanted) {
    Function<T, FishingOutcome> outcome =
        message ->
            wanted.test(message) ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore();
    return probe.fishForMessage(PATIENCE, outcome).getLast();
  }

  /** Returns the journaled events of a stream. */
  public List<Object> journal(String stream) {
    try {
      return new JournalReplay(kit.system(), PATIENCE)
          .read(stream, 1, Long.MAX_VALUE, Integer.MAX_VALUE)
          .thenApply(events -> events.stream().<Object>map(HashLinked::event).toList())
          .toCompletableFuture()
          .get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }

  public static Journaling journaling() {
    return new Journaling(
        CODECS, InstantSource.system(), position -> {}, new StreamStates(JournalAnchor.EMPTY));
  }
}
