package org.alphadelta.node.p2p.socket;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.core.log.LogLimit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("reads the log of the process")
class AcceptPauseTest {
  private final ActorTestKit kit = ActorTestKit.create("pause");
  private final AtomicLong open = new AtomicLong(100);

  private final AcceptPause pause =
      new AcceptPause(() -> Optional.of(new AcceptPause.Descriptors(open.get(), 1_000)));

  @AfterEach
  void end() {
    kit.shutdownTestKit();
  }

  @Test
  void acceptsOnlyWhileDescriptorsAreLeftAndSaysSoOnceAMinute() {
    assertThat(allowsNext()).isTrue();
    open.set(900);

    List<Boolean> allowed =
        LoggingTestKit.warn("900 of 1000 file descriptors")
            .withOccurrences(2)
            .expect(kit.system(), () -> List.of(allowsNext(), allowsNext()));

    assertThat(allowed).containsOnly(false);
    assertThat(LogCode.PEER_ACCEPT_PAUSED.limit()).isEqualTo(LogLimit.ONCE);
    open.set(800);
    assertThat(allowsNext()).isTrue();
  }

  private boolean allowsNext() {
    try {
      return pause.permitAcceptOrSleep();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
