package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import org.junit.jupiter.api.Test;

class MembershipSettingsTest {
  /** Akka closes a cluster's own scheduler too early, and then logs a crash. */
  @Test
  void theClusterNeedsNoSchedulerOfItsOwn() {
    Config config = new MembershipSettings("127.0.0.1", "127.0.0.1", 0, 0).toAkkaConfig();
    assertThat(config.getDuration("akka.cluster.scheduler.tick-duration"))
        .isGreaterThanOrEqualTo(config.getDuration("akka.scheduler.tick-duration"));
  }
}
