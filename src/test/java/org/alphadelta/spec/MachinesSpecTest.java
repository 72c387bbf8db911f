package org.alphadelta.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks {@code spec/Machines.tla} with TLC. */
@Tag("campaign")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class MachinesSpecTest {
  @TempDir Path scratch;

  @Test
  void twoMachinesActAsOneValidator() throws Exception {
    new Tlc(scratch, "Machines", "Small").check();
  }

  @Test
  void aYesThatIsJournaledFirstOverridesALaterNo() throws Exception {
    Tlc tlc =
        new Tlc(scratch, "Machines", "Small").edit("JournalFirst = FALSE", "JournalFirst = TRUE");

    assertThat(tlc.violations("LastWordHolds"))
        .containsExactly("Error: Invariant LastWordHolds is violated.");
  }
}
