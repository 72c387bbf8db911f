package org.alphadelta.api.routes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.alphadelta.api.http.Call;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminTokensTest {
  private static final String OWNERS = "0".repeat(32);
  @TempDir private Path directory;

  private AdminTokens start() {
    return new AdminTokens(OWNERS, "m1", directory.resolve("tokens"));
  }

  @Test
  void aTokenOutlastsARestartButIsNotStored() throws IOException {
    String token = start().create("alice", true).token();
    assertThat(start().identify(token)).contains(new Call.Caller("alice", "m1", true));
    assertThat(Files.readString(directory.resolve("tokens"))).doesNotContain(token);
    assertThatThrownBy(() -> start().create("owner", false)).hasMessageContaining("token-exists");
  }

  @Test
  void aRevocationWorksAlthoughTheDiskFailsAndCanBeRepeated() throws IOException {
    AdminTokens tokens = start();
    String token = tokens.create("alice", false).token();
    Path obstacle = Files.createDirectories(directory.resolve("tokens.new/full"));
    assertThatThrownBy(() -> tokens.revoke("alice")).hasMessageContaining("tokens-not-stored");
    assertThat(tokens.identify(token)).isEmpty();
    Files.delete(obstacle);
    tokens.revoke("alice");
    assertThat(start().identify(token)).isEmpty();
  }

  @Test
  void aDamagedFileLeavesTheOwner() throws IOException {
    Files.writeString(directory.resolve("tokens"), "{}");
    assertThat(start().list().tokens()).hasSize(1);
    assertThat(start().identify(OWNERS)).isPresent();
  }
}
