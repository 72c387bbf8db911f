package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.alphadelta.core.Bytes;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EditedConfigTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a.b = old",
        "a.b: [\n  \"[::1]:4133\", # a ] in a comment\n  \"x]\"\n]",
        "a { b = old }",
        "a.b = first\r\na.b = second",
        "a.b = new\ninclude file(\"more.conf\")"
      })
  void setsAKeyInAnyFormAndKeepsTheRest(String old) throws IOException {
    HomeLayout home = write("# mine\n" + old + "\nc = 500.000\n");
    Files.writeString(home.config().resolveSibling("more.conf"), "a.b = included");

    EditedConfig.write(home, Map.of("a.b", "new"));

    assertThat(ConfigFile.parse(home.config()).getString("a.b")).isEqualTo("new");
    assertThat(home.config()).content().contains("# mine", "c = 500.000").containsOnlyOnce("new");
  }

  @Test
  void aFileThatHasTheValuesStaysAsItIs() throws IOException {
    HomeLayout home = write("a { b = [x, y] }");

    EditedConfig.write(home, Map.of("a.b", "x,y"));

    assertThat(home.config()).hasContent("a { b = [x, y] }");
  }

  @Test
  void aBackupKeepsTheIncludeOfAFileThatLosesItsCredentials() {
    String include = "include required(file( \"more.conf\" ))";
    String text =
        include + "\n" + IpfsKeys.GATEWAYS.key() + " = [\"https://me:secret@example.org\"]\n";

    assertThat(Bytes.of(ConfigSecrets.removeFrom(Bytes.utf8(text).toArray())).utf8())
        .startsWith(include + "\n")
        .doesNotContain("secret");
  }

  @Test
  void aFileInBracesIsLeftToItsOwner() throws IOException {
    HomeLayout home = write("{ c = 1 }");

    assertThatThrownBy(() -> EditedConfig.write(home, Map.of("a", "x")))
        .hasMessageContaining("a = \"x\"");
    assertThat(home.config()).hasContent("{ c = 1 }");
  }

  private HomeLayout write(String text) throws IOException {
    HomeLayout home = new HomeLayout(directory);
    Files.createDirectories(home.configDirectory());
    Files.writeString(home.config(), text);
    return home;
  }
}
