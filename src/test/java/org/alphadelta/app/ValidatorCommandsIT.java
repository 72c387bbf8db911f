package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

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
  void rotatesTwiceAndKeepsSigningAfterARestart() {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.awaitBlocks(2);
      type(sole, "rotate-key").exitsWith(ExitCode.NOT_CONFIRMED);
      type(sole, "rotate-key", "--yes", "--wait").exitsWith(0);
      type(sole, "rotate-key", "--yes", "--wait").exitsWith(0);
      sole.stop();
      sole.start();
      sole.awaitBlocks(2);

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

  private static Cli.Outcome type(SoleValidator sole, String... words) {
    return new Cli()
        .run(
            Stream.of(
                    List.of("validator"), List.of(words), List.of("--home", sole.home().toString()))
                .flatMap(List::stream)
                .toArray());
  }
}
