package org.alphadelta.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import org.alphadelta.core.crypto.SpareCores;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("occupies the common pool and the spare cores")
class RepliesTest extends ActorSystemTest {
  @Test
  void neitherAReplyNorAVerificationWaitsForBusyPools() {
    actors = new ActorSystemRun(home);
    CountDownLatch end = new CountDownLatch(1);
    Runnable busy = () -> Uninterruptibles.awaitUninterruptibly(end);
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      ForkJoinPool.commonPool().execute(busy);
      SpareCores.execute(busy);
    }
    try {
      TestProbe<ActorRef<List<Integer>>> actor = actors.probe();
      CompletionStage<List<Integer>> reply =
          Replies.ask(
              actor.getRef(), replyTo -> replyTo, ActorSystemRun.PATIENCE, actors.kit.scheduler());
      TestProbe<Boolean> results = actors.probe();
      var unused =
          reply.thenAccept(
              items ->
                  List.of(4, 3)
                      .forEach(
                          limit ->
                              results
                                  .getRef()
                                  .tell(
                                      SpareCores.allMatchInParallel(items, item -> item < limit))));
      actor.receiveMessage().tell(List.of(1, 2, 3));
      assertThat(results.receiveSeveralMessages(2)).containsExactly(true, false);
    } finally {
      end.countDown();
    }
  }
}
