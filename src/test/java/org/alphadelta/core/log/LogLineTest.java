package org.alphadelta.core.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.alphadelta.core.Printable;
import org.alphadelta.core.Secrets;
import org.alphadelta.journal.JournalDamage;
import org.alphadelta.node.api.json.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.event.KeyValuePair;
import tools.jackson.databind.JsonNode;

/** Renders events that hold untrusted text. */
class LogLineTest {
  private static final String TIME = "2026-01-02T05:04:05.000+02:00";
  private static final String HOSTILE =
      "a\u001b]0;t\u0007\r\n\\\",\"level\":\"X\"}\n"
          + "12:00:00.000 ERROR forged\u009b2J\u0085\u202eb\u2066\u200f\u2028c\u007f";
  private static final Throwable FAILURE =
      new IllegalStateException(HOSTILE, new IOException(HOSTILE));

  @Test
  void escapesLineBreaksInTextFromAPeer() {
    List<String> lines = render(LogFormat.TEXT, event("adn.peer.slow", HOSTILE, FAILURE));

    assertThat(lines).filteredOn(line -> line.contains("forged")).hasSize(3);
    assertThat(lines)
        .allSatisfy(line -> assertThat(line).startsWith(TIME + " WARN  peer.slow "))
        .allSatisfy(line -> assertThat(Printable.escapeLine(line)).isEqualTo(line))
        .anySatisfy(line -> assertThat(line).contains("| Caused by: java.io.IOException: "))
        .anySatisfy(line -> assertThat(line).contains("|   at "));
  }

  @Test
  void jsonIsOneObjectWithItsFieldsAndItsException() {
    LoggingEvent event = event("adn.peer.slow", HOSTILE, FAILURE);
    event.addKeyValuePair(new KeyValuePair("height", 7L));
    event.addKeyValuePair(new KeyValuePair("address", HOSTILE));
    event.addKeyValuePair(new KeyValuePair("code", "another"));

    List<String> lines = render(LogFormat.JSON, event);

    assertThat(lines).containsExactly(Printable.escapeLine(lines.getFirst()));
    JsonNode json = Json.parse(lines.getFirst());
    assertThat(List.of("time", "level", "code", "message", "address"))
        .map(field -> json.path(field).asString())
        .containsExactly(TIME, "WARN", "peer.slow", HOSTILE, HOSTILE);
    assertThat(json.path("height").numberValue()).isEqualTo(7);
    assertThat(json.path("exception").asString()).contains("Caused by: java.io.IOException");
  }

  @Test
  void aLibrarysLineHasACodeAndNamesItsLogger() {
    assertThat(render(LogFormat.TEXT, event("akka.io.Tcp", "closed", null)))
        .containsExactly(TIME + " WARN  library.message akka.io.Tcp: closed");
  }

  @Test
  void damagedDataGetsItsReasonAndNoStackTrace() {
    Throwable damage = new RuntimeException(new JournalDamage("record 3 is missing"));

    assertThat(render(LogFormat.TEXT, event("akka.actor.Supervisor", "failed", damage)))
        .singleElement()
        .asString()
        .contains("record 3 is missing");
  }

  @ParameterizedTest
  @EnumSource
  void masksSecretsAndTheirPartsInEveryTextOfALine(LogFormat format) {
    String secret = Secrets.register("Qx7\"Qx8\\Qx9-Qx1-Qx2-Qx3");
    String text =
        String.join(
            " ", secret, secret.substring(9), "adn_" + "c0ffee".repeat(5), "http://Qx:Qx@host");
    LoggingEvent event = event("adn.peer.slow", text, new IOException(text));
    event.addKeyValuePair(new KeyValuePair("address", text));
    LoggingEvent cut = event("a", "x".repeat(LogContent.MAX_TEXT_CHARS - 10) + secret, null);

    assertThat(render(format, event).getFirst())
        .contains("[secret] [secret] adn_[secret] http://[secret]@host");
    assertThat(render(format, event).toString() + render(format, cut))
        .doesNotContain("Qx", "c0ffee");
  }

  @Test
  void aShortSecretIsNotGivenAwayByItsMask() {
    Secrets.register("4711");

    assertThat(render(LogFormat.TEXT, event("adn.peer.slow", "height 4711", null)).getFirst())
        .endsWith("height 4711");
  }

  @Test
  void aLongTextIsCut() {
    assertThat(render(LogFormat.TEXT, event("adn.peer.slow", "x".repeat(100_000), null)))
        .singleElement()
        .asString()
        .hasSizeLessThan(LogContent.MAX_TEXT_CHARS + 100);
  }

  private static LoggingEvent event(String logger, String message, Throwable failure) {
    LoggingEvent event =
        new LoggingEvent(
            "", new LoggerContext().getLogger(logger), Level.WARN, message, failure, null);
    event.setInstant(Instant.parse("2026-01-02T03:04:05Z"));
    return event;
  }

  private static List<String> render(LogFormat format, LoggingEvent event) {
    return format.render(LogContent.of(event), ZoneOffset.ofHours(2)).lines().toList();
  }
}
