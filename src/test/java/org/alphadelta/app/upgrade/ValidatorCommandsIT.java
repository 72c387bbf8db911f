package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Cli;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.DisplayName;
import org.alphadelta.harness.ChainTiming;
import org.alphadelta.harness.Rotations;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.api.json.Json;
import org.alphadelta.node.api.json.ValidatorApi.ApplicationJson;
import org.alphadelta.node.api.json.ValidatorApi.CommitteeMemberJson;
import org.alphadelta.node.api.json.ValidatorApi.ValidatorsJson;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.governance.Application;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Types the commands of {@code adn validator} at a node, the only validator of its network. */
@Simulated
class ValidatorCommandsIT {
  @TempDir private Path directory;

  @Test
  void rotatesTwiceAndKeepsSigningWithoutItsOldKeys() throws IOException, InterruptedException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.awaitBlocks(2);
      type(sole, "rotate-key").exitsWith(ExitCode.NOT_CONFIRMED);
      assertThat(key(sole, 1).findValuesAsString("code")).containsExactly("committee");
      rotateAndDestroy(sole, 1);
      rotateAndDestroy(sole, 2);
      assertThat(key(sole, 1).path("needed_for")).as("its attestation is still served").isEmpty();

      ValidatorsJson now =
          Json.read(type(sole, "list", "-o", "json").exitsWith(0).out(), ValidatorsJson.class);
      CommitteeMemberJson member = now.alpha().orElseThrow().validators().getFirst();
      assertThat(member.identity()).hasToString(sole.address()).isNotEqualTo(member.address());
      assertThat(type(sole, "list").exitsWith(0).out())
          .contains("v1 (" + member.address().brief() + ", this node)");
      assertThat(adn(sole, "proposal list").exitsWith(0).out().lines()).hasSize(2);
      assertThat(adn(sole, "proposal list --limit 1").exitsWith(0).out().lines()).hasSize(1);
      for (String proof : List.of("", " --pins " + sole.genesis(0).resolve("pins.json"))) {
        assertThat(adn(sole, "account show v1" + proof).exitsWith(0).out())
            .contains(member.address().toString());
      }
      assertThat(sole.metrics()).contains("name=\"v1\",validator=\"" + sole.address());

      assertThat(type(sole, "leave", "--yes").exitsWith(3).err()).contains("no-governor-left");
      adn(sole, "proposal set-role v1 public").isRefused(3, "no-governor-left");
      type(sole, "apply").isRefused(3, "already-a-member");
      String add = "proposal add-validator %s --home %s";
      new Cli().type(add + " --role public", sole.pair(), sole.home()).isRefused(2, "application");
      new Cli().type(add, sole.pair(), sole.home()).isRefused(2, "--role");
      new Cli().answering("").type(add, sole.pair(), sole.home()).exitsWith(2);
      assertThat(
              new Cli()
                  .answering("governor")
                  .type(add, sole.pair(), sole.home())
                  .exitsWith(2)
                  .err())
          .contains("is not an application");
      votesOnANewcomer(sole);
    }
  }

  @Test
  void activatesANewKeyOnlyOnceItIsConfirmedAsSaved() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.awaitBlocks(2);
      String rotate = "validator rotate-key --wait --home %s";
      Cli.Outcome declined = new Cli().answering("n").type(rotate, sole.home());
      String next = key(sole, 2).path("key").asString();
      assertThat(declined.exitsWith(ExitCode.NOT_CONFIRMED).err())
          .containsSubsequence(
              next, key(sole, 2).path("file").asString(), "validator.pub", "[y/N]");

      sole.stop();
      sole.start();
      sole.awaitBlocks(2);
      assertThat(Rotations.writeNextKey(sole.home())).isEqualTo(next);
      assertThat(type(sole, "rotate-key", "--yes", "--saved", Actors.v(9).hex()).exitsWith(3).err())
          .contains("key-not-saved");
      type(sole, "rotate-key", "--yes", "--saved", "my key").exitsWith(ExitCode.USAGE);
      assertThat(key(sole, 2).findValuesAsString("code")).containsExactly("unused");
      assertThat(adn(sole, "proposal list").out()).doesNotContain("rotat");

      new Cli().answering("y").type(rotate, sole.home()).exitsWith(0);
      assertThat(key(sole, 2).findValuesAsString("code")).containsExactly("committee");
      assertThat(type(sole, "rotate-key", "--yes", "--saved", next).exitsWith(3).err())
          .contains("no-next-key");
      assertThat(key(sole, 3).isMissingNode()).as("a repeat writes no further key").isTrue();
    }
  }

  @Test
  void changesParametersByVoteAndKeepsThoseThatAreNotNamed() throws IOException {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.awaitAlphaBlocks(ChainTiming.DELTA_GATE + 1);
      adn(sole, "proposal set-parameters").isRefused(3, "same-parameters");
      adn(sole, "proposal set-parameters --max-block-bytes 5").exitsWith(2);
      adn(sole, "proposal set-parameters --voting-period 10m")
          .isRefused(3, "parameter-out-of-bounds");

      assertThat(voteFor(sole, "--transfer-fee 2"))
          .containsSubsequence("transfer_fee", "1 credit", "2 credits", "notice");
      assertThat(voteFor(sole, "--max-block-bytes 100000")).doesNotContain("transfer_fee");

      assertThat(adn(sole, "validator list --parameters").exitsWith(0).out())
          .contains("2 credits", "100,000 bytes");
      JsonNode next =
          new Cli()
              .type(
                  "genesis create --from %s --out %s -o json",
                  sole.home(), directory.resolve("next"))
              .json();
      assertThat(next.at("/changes/new/delta/parameters/transfer_fee").asLong()).isEqualTo(2);
      assertThat(next.at("/changes/differences")).isEmpty();

      String id = proposeParameters(sole, "--rules-version 1000");
      assertThat(adn(sole, "proposal show " + id).out()).containsSubsequence("unconfirmed", "v1");
      sole.stop();
      adn(sole, "journal verify").exitsWith(0);
    }
  }

  /** Returns what the voter was shown. */
  private static String voteFor(SoleValidator sole, String options) throws IOException {
    String id = proposeParameters(sole, options);
    return adn(sole, "proposal vote " + id + " yes --yes --wait").exitsWith(0).err();
  }

  private static String proposeParameters(SoleValidator sole, String options) throws IOException {
    return adn(sole, "proposal set-parameters -o json " + options)
        .json()
        .at("/change/change_id")
        .asString();
  }

  /** The newcomer never confirms, so the change stays open. */
  private void votesOnANewcomer(SoleValidator sole) throws IOException {
    propose(sole, "vl", "text").isRefused(3, "name-taken");
    String id =
        propose(sole, "erin", "json").json().at("/change/change_id").asString().substring(0, 8);
    assertThat(adn(sole, "proposal list").out())
        .contains("named erin", "Welcome", "adn proposal vote " + id);
    assertThat(adn(sole, "proposal vote " + id + " yes --yes --force").exitsWith(0).err())
        .contains("named erin", "Welcome");
    assertThat(adn(sole, "proposal show " + id).exitsWith(0).out()).contains("vote yes");
    assertThat(adn(sole, "proposal list -o json").json().path("awaiting_vote")).isEmpty();
    adn(sole, "proposal vote " + id + " abstain").exitsWith(2);
  }

  private Cli.Outcome propose(SoleValidator sole, String name, String format) throws IOException {
    Application application =
        Application.sign(sole.alpha(), Actors.pair(9), Optional.empty(), DisplayName.parse(name));
    Path file =
        Files.write(
            directory.resolve(name + ".json"),
            Json.write(ApplicationJson.of(sole.alpha(), application)).toArray());
    return new Cli()
        .type(
            "proposal add-validator %s --role=public --title=Welcome -o %s --home %s",
            file, format, sole.home());
  }

  private static Cli.Outcome adn(SoleValidator sole, String line) {
    return new Cli().type(line + " --home %s", sole.home());
  }

  /**
   * Rotates, types the commands that {@code keys list} suggests, and restarts without the old key.
   */
  private static void rotateAndDestroy(SoleValidator sole, int number) throws IOException {
    Rotations.rotate(sole.home());
    JsonNode old = key(sole, number);
    assertThat(old.path("safe_to_destroy").asBoolean()).isFalse();
    assertThat(old.findValuesAsString("code")).containsExactly("credits", "credits");
    for (String sentence : old.findValuesAsString("sentence")) {
      new Cli().type(sentence.substring(sentence.indexOf("tx transfer"))).exitsWith(0);
    }
    assertThat(key(sole, number).path("safe_to_destroy").asBoolean()).isTrue();
    Files.delete(Path.of(old.path("file").asString()));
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
