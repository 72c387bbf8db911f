package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.ConfigKeys;
import org.junit.jupiter.api.Test;

class StartupWaitTest {
  /** Reserved for documentation by RFC 5737. */
  private static final String ABSENT = "192.0.2.77";

  private final List<String> notes = new ArrayList<>();

  @Test
  void endsAsSoonAsTheObstacleIsGone() {
    AtomicInteger polls = new AtomicInteger();

    new StartupWait(() -> 0, notes::add).awaitOrTimeOut(() -> polls.incrementAndGet() == 3, "late");

    assertThat(polls).hasValue(3);
    assertThat(notes).hasSize(1);
  }

  @Test
  void aMissingAddressIsAwaitedAndThenAllowsARestart() {
    AtomicLong nanos = new AtomicLong();
    var wait = new StartupWait(() -> nanos.addAndGet(StartupWait.LIMIT.toNanos()), notes::add);

    assertThatThrownBy(() -> PortCheck.requireBindable(ConfigKeys.P2P_PORT, ABSENT, 4130, wait))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.exitCode()).isEqualTo(ExitCode.NOT_READY));
    assertThat(notes).singleElement().asString().contains(ABSENT);
  }

  @Test
  void anAddressOfThisMachineIsNotAwaited() {
    PortCheck.requireBindable(ConfigKeys.P2P_PORT, "127.0.0.1", 0, new StartupWait(notes::add));

    assertThat(notes).isEmpty();
  }
}
