package org.alphadelta.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.OperatorCommands;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.protocol.genesis.Attestation;
import org.alphadelta.protocol.genesis.SignedAttestation;
import org.alphadelta.protocol.wire.GenesisMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * A governor attests two different genesis pairs for one generation to three validators. The true
 * attestation must still count, and every validator must show both, even after a kill.
 */
@NotInMainnetBuild
@Simulated
class DoubleAttestationIT {
  private static final Duration PATIENCE = Duration.ofSeconds(120);
  private static final String EVENTS = "/v1/journal/streams/genesis/events?from=1&limit=1000";

  @TempDir private Path directory;

  @Test
  void aSecondAttestationIsKeptAsEvidenceAndTheFirstStillCounts() throws IOException {
    try (LiveNetwork network = LiveNetwork.found(directory.resolve("homes"), 4, 200)) {
      List<LiveMember> honest = network.members().subList(0, 3);
      LiveMember villain = network.members().get(3);
      LiveMember witness = honest.getFirst();
      LiveMember other = honest.get(1);
      honest.forEach(network::start);
      await(() -> attested(witness) == 3 && witness.height(ChainKind.ALPHA) >= 1, witness);

      contradict(network, villain, witness);

      await(() -> proofs(witness).size() == 1 && proofs(other).size() == 1, witness);
      shows(witness, network.pair(), villain);
      assertThat(proofs(other)).as("what was passed on").isEqualTo(proofs(witness));
      assertThat(attested(witness)).as("the true one still counts").isEqualTo(4);
      List<String> before = proofs(witness);
      network.kill(witness);
      network.start(witness);
      await(() -> proofs(witness).equals(before) && attested(witness) == 4, witness);
      shows(witness, network.pair(), villain);
      assertThat(journaled(witness)).as("once").isEqualTo(1);
      assertThat(OperatorCommands.status(witness.home()))
          .containsPattern("evidence +1 against " + Pattern.quote(villain.label()));
      network.stop(network.members());
      assertThat(
              OperatorCommands.run(
                  List.of("journal", "verify", "--home", witness.home().toString())))
          .startsWith("ok: ");
    }
  }

  /**
   * Sends the correct attestation in the name of {@code villain}, waits until it is counted, and
   * then attests a different genesis pair.
   */
  private static void contradict(LiveNetwork network, LiveMember villain, LiveMember witness)
      throws IOException {
    KeyPair key = villain.validatorKeys();
    GenesisPairId pair = network.pair();
    GenesisPairId another =
        new GenesisPairId(
            pair.network(),
            pair.generation(),
            Sha256.plain(Bytes.utf8("another genesis")),
            pair.delta());
    try (WireClient line =
        WireClient.dial(witness.p2pPort(), pair, villain.nodeKeys(), Optional.of(key))) {

      say(line, new Attestation(pair, key.publicKey()), key);
      await(() -> attested(witness) == 4, witness);
      assertThat(proofs(witness)).isEmpty();
      Attestation second = new Attestation(another, key.publicKey());
      say(line, second, key);
      say(line, second, key);
      await(() -> proofs(witness).size() == 1, witness);
    }
  }

  private static void say(WireClient line, Attestation attestation, KeyPair key)
      throws IOException {
    SignedAttestation signed =
        new SignedAttestation(attestation, key.sign(attestation.signingBytes()));
    line.send(new GenesisMessage.Attestations(List.of(signed)));
  }

  private static void shows(LiveMember witness, GenesisPairId pair, LiveMember villain) {
    JsonNode shown = witness.ask("/v1/evidence").orElseThrow();
    assertThat(shown.path("count").asInt()).isEqualTo(1);
    assertThat(shown.path("offenders").get(0).path("address").asString())
        .isEqualTo(villain.address());
    JsonNode offence = shown.path("evidence").get(0);
    assertThat(offence.path("kind").asString()).isEqualTo("double-attestation");
    assertThat(offence.path("offender").path("key").asString()).isEqualTo(villain.key().hex());
    assertThat(
            List.of(
                offence.path("first").path("value").asString(),
                offence.path("second").path("value").asString()))
        .doesNotHaveDuplicates()
        .contains(pair.alpha().hex() + "/" + pair.delta().hex());
    JsonNode governors = witness.ask("/network/governors").orElseThrow().path("governors");
    for (JsonNode governor : governors) {
      assertThat(governor.path("attested").asBoolean()).as("%s", governor).isTrue();
    }
  }

  private static long attested(LiveMember witness) {
    return witness.ask("/network/governors").map(g -> g.path("attested").asLong(-1)).orElse(-1L);
  }

  private static List<String> proofs(LiveMember witness) {
    return witness
        .ask("/v1/evidence")
        .map(shown -> shown.findValuesAsString("canonical"))
        .orElseGet(List::of);
  }

  private static long journaled(LiveMember witness) {
    return witness.ask(EVENTS).orElseThrow().findValuesAsString("manifest").stream()
        .filter("genesis.attested-twice.1"::equals)
        .count();
  }

  private static void await(BooleanSupplier condition, LiveMember witness) {
    assertThat(Waiting.until(PATIENCE, condition))
        .as("found %s and %s", witness.ask("/network/governors"), witness.ask("/v1/evidence"))
        .isTrue();
  }
}
