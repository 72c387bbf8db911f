package org.alphadelta.actor;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.junit.jupiter.api.Test;

/** Checks settings and not behaviour, because a fault in native code would end the test's JVM. */
class JournalThreadTest {
  @Test
  void onlyOneThreadUsesTheJournalsDatabase() {
    Config settings = ConfigFactory.load("adn-akka.conf");
    Config plugin = settings.getConfig("akka.persistence.journal.leveldb");
    String dispatcher = plugin.getString("plugin-dispatcher");

    assertThat(plugin.getString("replay-dispatcher")).isEqualTo(dispatcher);
    assertThat(settings.getInt(dispatcher + ".thread-pool-executor.fixed-pool-size")).isOne();
  }
}
