package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.api.json.Json;
import org.alphadelta.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Types the commands of {@code adn validator} at a real node, the only validator of its network.
 */
class ValidatorCommandsIT {
  @TempDir private Path directory;

  @Test
  void rotatesTwiceAndKeepsSigningWithoutItsOldKeys() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.awaitBlocks(2);
      type(sole, "rotate-key").exitsWith(ExitCode.NOT_CONFIRMED);
      assertThat(key(sole, 1).findValuesAsText("code")).containsExactly("committee");
      rotateAndDestroy(sole, 1);
      rotateAndDestroy(sole, 2);
      assertThat(key(sole, 1).path("needed_for")).as("its attestation is still served").isEmpty();

      ValidatorsJson now =
          Json.read(type(sole, "list", "-o", "json").exitsWith(0).out(), ValidatorsJson.class);
      CommitteeMemberJson member = now.alpha().orElseThrow().validators().getFirst();
      assertThat(member.identity()).hasToString(sole.address()).isNotEqualTo(member.address());
      assertThat(type(sole, "list").exitsWith(0).out()).contains(member.address() + " (this node)");
      assertThat(type(sole, "history").exitsWith(0).out().lines()).hasSize(2);
      assertThat(type(sole, "history", "--limit", "1").exitsWith(0).out().lines()).hasSize(1);

      assertThat(type(sole, "leave", "--yes").exitsWith(3).err()).contains("no-governor-left");
      type(sole, "propose", "role", sole.address(), "public").isRefused(3, "no-governor-left");
      type(sole, "apply").isRefused(3, "already-a-member");
      type(sole, "propose", "add", sole.pair().toString(), "--role", "public").exitsWith(3);
      type(sole, "propose", "add", sole.pair().toString()).isRefused(2, "--role");
      String add = "validator propose add %s --home %s";
      new Cli().answering("").type(add, sole.pair(), sole.home()).exitsWith(2);
      new Cli().answering("governor").type(add, sole.pair(), sole.home()).exitsWith(3);
      type(sole, "vote", "5f0c93ab", "yes").isRefused(3, "unknown-change");
      type(sole, "vote", "5f0c93ab", "abstain").isRefused(2, "yes, no");
    }
  }

  /**
   * Rotates, types the commands that {@code keys list} suggests, and restarts without the old key.
   */
  private static void rotateAndDestroy(SoleValidator sole, int number) throws IOException {
    type(sole, "rotate-key", "--yes", "--wait").exitsWith(0);
    JsonNode old = key(sole, number);
    assertThat(old.path("safe_to_destroy").asBoolean()).isFalse();
    assertThat(old.findValuesAsText("code")).containsExactly("credits", "credits");
    for (String sentence : old.findValuesAsText("sentence")) {
      new Cli().type(sentence.substring(sentence.indexOf("tx transfer"))).exitsWith(0);
    }
    assertThat(key(sole, number).path("safe_to_destroy").asBoolean()).isTrue();
    Files.delete(Path.of(old.path("file").asText()));
    sole.stop();
    sole.start();
    sole.awaitBlocks(2);
  }

  private static JsonNode key(SoleValidator sole, int number) {
    return SoleValidator.command("keys", "list", "--home", sole.home().toString())
        .path("keys")
        .path(number);
  }

  private static Cli.Outcome type(SoleValidator sole, String... words) {
    return new Cli()
        .run(
            Stream.of(
                    List.of("validator"), List.of(words), List.of("--home", sole.home().toString()))
                .flatMap(List::stream)
                .toArray());
  }
}
