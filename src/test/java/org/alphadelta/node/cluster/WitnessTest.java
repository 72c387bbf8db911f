package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class WitnessTest {
  private final Tables tables = new Tables();
  private final Witness witness = new Witness("m2");

  static List<Arguments> changes() {
    return List.of(
        change("a plain restart", true, all -> all.millis.put("m1", 12_000L)),
        change("its own first heartbeat", true, all -> all.millis.put("m2", 12_001L)),
        change("its own claim", true, all -> all.seat("m2")),
        change("the holder went on", false, all -> all.millis.put("m1", 12_001L)),
        change("an older backup", false, all -> all.millis.put("m1", 8_999L)),
        change("a backup without a machine", false, all -> all.millis.remove("m1")),
        change("an unknown machine", false, all -> all.millis.put("m3", 3_001L)),
        change("an unseen takeover", false, all -> all.seat("m3")),
        change("an unseen server", false, all -> all.checked = "between"),
        change("a doubt", false, all -> all.doubt = "restored"));
  }

  private static Arguments change(String name, boolean vouches, Consumer<Tables> change) {
    return Arguments.of(name, vouches, change);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changes")
  void vouchesOnlyForDataThatEndsWhereItLastLooked(
      String name, boolean vouches, Consumer<Tables> change) {
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2")).isTrue();
    change.accept(tables);
    tables.server = "second";
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2")).as(name).isEqualTo(vouches);
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2"))
        .as("the next poll")
        .isEqualTo(vouches);

    Tables unchanged = new Tables();
    unchanged.server = "third";
    assertThat(witness.observeAndVouchForServer(unchanged.poll(), "m2"))
        .as("a refusal lasts")
        .isEqualTo(vouches);
  }

  @Test
  void anotherProcessUnderItsNameCountsLikeAnotherMachine() {
    assertThat(witness.observeAndVouchForServer(tables.poll(), "frozen")).isTrue();
    tables.millis.put("m2", 12_001L);
    tables.server = "second";
    assertThat(witness.observeAndVouchForServer(tables.poll(), "frozen")).isFalse();
  }

  @Test
  void aNewProcessVouchesForNothingUntilTheServerIsChecked() {
    tables.server = "second";
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2")).isFalse();
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2")).isFalse();
    tables.checked = "second";
    assertThat(witness.observeAndVouchForServer(tables.poll(), "m2")).isTrue();
  }
}
