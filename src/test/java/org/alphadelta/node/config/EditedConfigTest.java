package org.alphadelta.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class EditedConfigTest {
  @Test
  void setsAKeyInPlaceAndKeepsOtherLines() {
    assertThat(EditedConfig.withValues("# a = what it is\n#a = 1\nb = 2\n", Map.of("a", "x")))
        .isEqualTo("# a = what it is\na = \"x\"\nb = 2\n");
    assertThat(EditedConfig.withValues("a = 1\nb = 2\na = 3\n", Map.of("a", "x")))
        .isEqualTo("a = \"x\"\nb = 2\n");
    assertThat(EditedConfig.withValues("b = 2", Map.of("a", "x"))).isEqualTo("b = 2\na = \"x\"\n");
  }
}
