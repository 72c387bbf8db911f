package org.alphadelta.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LogLevelsTest {
  private final LoggerContext loggers = new LoggerContext();
  private final LogLevels levels = new LogLevels(loggers);

  @BeforeEach
  void configure() {
    loggers.getLogger("ROOT").setLevel(Level.INFO);
    loggers.getLogger("akka").setLevel(Level.WARN);
  }

  @Test
  void aCodeOverridesItsAreaUntilItInheritsAgain() {
    assertThat(levels.set("peer", "debug") && levels.set("peer.detail", "off")).isTrue();
    assertThat(levels.all())
        .isEqualTo(Map.of("adn", "info", "akka", "warn", "peer", "debug", "peer.detail", "off"));

    assertThat(levels.set("peer.detail", "inherit")).isTrue();

    assertThat(loggers.getLogger("adn.peer.detail").isDebugEnabled()).isTrue();
    assertThat(loggers.getLogger("adn.chain.summary").isDebugEnabled()).isFalse();
  }

  @Test
  void aLibraryGetsAtMostInfo() {
    assertThat(levels.set("akka", "debug")).isTrue();

    assertThat(levels.all()).containsEntry("akka", "info");
  }

  @Test
  void aMisspelledLoggerChangesNothing() {
    assertThat(levels.set("peers", "debug")).isFalse();
    assertThat(levels.set("akka", "error")).isTrue();

    assertThat(levels.all()).isEqualTo(Map.of("adn", "info", "akka", "error"));
  }
}
