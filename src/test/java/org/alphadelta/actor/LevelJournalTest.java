package org.alphadelta.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import akka.actor.ActorCell;
import akka.actor.ActorRef;
import akka.actor.ActorRefWithCell;
import akka.actor.ActorSystem;
import akka.actor.Identify;
import akka.pattern.Patterns;
import akka.persistence.Persistence;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.store.leveldb.LevelEngine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the Java engine, on which a failure of this test is harmless. */
class LevelJournalTest {
  @TempDir private Path home;

  @Test
  void closesAfterTheRunningReadAndRefusesLaterOnes() throws Exception {
    try (ActorSystemRun run = new ActorSystemRun(home, LevelEngine.JAVA)) {
      LevelJournal journal = pluginOf(run.kit.system().classicSystem());
      Thread stop = new Thread(journal::postStop);

      Thread.State duringRead = journal.withIterator(iterator -> runUntilWaiting(stop));
      stop.join();

      assertThat(duringRead).isEqualTo(Thread.State.WAITING);
      assertThatIllegalStateException().isThrownBy(() -> journal.withIterator(iterator -> 0));
      assertThatIllegalStateException().isThrownBy(() -> journal.readHighestSequenceNr(1));
      assertThatIllegalStateException().isThrownBy(() -> journal.numericId("new"));
    }
  }

  /** Returns the instance that Akka has created from the node's settings, once it has started. */
  private static LevelJournal pluginOf(ActorSystem system) {
    ActorRef plugin = Persistence.get(system).journalFor("", ConfigFactory.empty());
    Patterns.ask(plugin, new Identify(0), ActorSystemRun.PATIENCE).toCompletableFuture().join();
    return (LevelJournal) ((ActorCell) ((ActorRefWithCell) plugin).underlying()).actor();
  }

  private static Thread.State runUntilWaiting(Thread thread) {
    thread.start();
    while (!Set.of(Thread.State.WAITING, Thread.State.TERMINATED).contains(thread.getState())) {
      Thread.yield();
    }
    return thread.getState();
  }
}
