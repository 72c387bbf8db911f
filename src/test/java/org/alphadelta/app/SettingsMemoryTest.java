package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.alphadelta.node.config.Settings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsMemoryTest {
  @Test
  void namesChangedKeysOnceAndKeepsTheirValuesPrivate(@TempDir Path run) throws IOException {
    SettingsMemory memory = new SettingsMemory(run.resolve("settings"));

    assertThat(memory.storeAndListChanges(settings("first"))).isEmpty();
    assertThat(memory.storeAndListChanges(settings("secret"))).containsExactly("adn.b");
    assertThat(memory.storeAndListChanges(settings("secret"))).isEmpty();
    assertThat(Files.readString(memory.file())).doesNotContain("secret");
    assertThat(Files.getPosixFilePermissions(memory.file()))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  private static List<Settings.Entry> settings(String value) {
    return List.of(
        new Settings.Entry("adn.a", 1, "1", "file"),
        new Settings.Entry("adn.b", value, value, "file"));
  }
}
