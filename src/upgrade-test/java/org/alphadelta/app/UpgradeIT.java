package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.Hash;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.Simulated;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.metrics.Scrape;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Takes a network's only validator through an upgrade. */
class UpgradeIT {

  private static final String SUCCESSION = "/v1/journal/streams/succession/events?from=1&limit=100";

  @TempDir private Path directory;

  /**
   * The validator approves the upgrade and then loses a directory and the only copy of a parameter
   * file. It must report that the upgrade is blocked, and continue once the file is restored.
   */
  @Test
  @Tag("mission")
  void aWholeCommitteeThatIsBlockedGoesOnAfterTheActivationWhenTheCauseIsGone() throws Exception {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      sole.start();
      JsonNode proposal = sole.approve();
      long height = proposal.path("activation_height").asLong();
      String id = proposal.path("proposal_id").asString();
      Path params =
          sole.home().resolve("params").resolve(proposal.path("alpha_params_hash").asString());

      sole.until("/v1/upgrades", a -> step(a.body()).equals("preflighted"));

      assertThat(sole.get("/readyz").status()).isEqualTo(200);

      Path lost = Files.move(params, directory.resolve("lost"));
      // Not even root can write into a folder that is a file.
      Path certificates = new HomeLayout(sole.home()).certificates();
      Files.deleteIfExists(certificates);
      Files.createFile(certificates);
      sole.runTo(height);
      sole.until("/readyz", a -> a.status() == 503);
      sole.until(SUCCESSION, a -> a.body().toString().contains("succession.activated"));
      sole.until("/readyz?verbose", a -> a.body().toString().contains("blocked: disk-failed"));
      Files.delete(certificates);
      missingParametersAreReportedInStatusAndMetrics(sole);
      sole.until("/v1/upgrades", a -> step(a.body()).equals("blocked"));
      assertThat(sole.get("/network/alpha/height/latest").body().path("height").asLong())
          .as("nobody stays, so the old chain ends at H")
          .isEqualTo(height);

      Files.move(lost, params);
      SoleValidator.command("upgrade", "retry", "--home", sole.home().toString());

      sole.until("/v1/upgrades", a -> step(a.body()).equals("completed"));
      sole.until("/readyz", a -> a.status() == 200);
      assertThat(sole.get("/network/genesis/hash").body().path("generation").asInt()).isEqualTo(1);
      Scrape metrics = new Scrape(sole.metrics());
      assertThat(metrics.sum("adn_upgrade_step", "completed")).isEqualTo(1);
      assertThat(metrics.sum("adn_block_rounds_count", "alpha"))
          .as("both generations")
          .isGreaterThan(height);
      JsonNode steps = sole.get(SUCCESSION).body();
      assertThat(steps.toString()).contains("is blocked: parameters-missing", "resumed after");

      oldChainsStayReadable(sole, id, height);
      sole.stop();
      theCertificateIsVerifiedOfflineFromThePinFileAlone(sole);
      agreeWithTheSecondVerifier(sole.home(), steps);
    }
  }

  @Test
  @Simulated
  void anUpgradedHomeServesAsAnArchiveAndOutlivesARivalCertificate() throws Exception {
    try (SoleValidator sole = SoleValidator.onDemand(directory)) {
      sole.start();
      long height = sole.approve().path("activation_height").asLong();
      sole.runTo(height);
      sole.until("/v1/upgrades", a -> step(a.body()).equals("completed"));
      sole.awaitBlocks(1);
      sole.stop();

      anArchiveServesBothGenerations(sole);
      aRivalCertificateOfTheOldKeyDoesNotStopTheNewGeneration(sole, height);
    }
  }

  private static void aRivalCertificateOfTheOldKeyDoesNotStopTheNewGeneration(
      SoleValidator sole, long activation) throws Exception {
    HomeLayout home = new HomeLayout(sole.home());
    CertificateStore store = new CertificateStore(new FileDisk(), home);
    UpgradeCertificate real = store.readAll().getFirst();
    UpgradeCertificate rival = real;
    // The rival's file sorts first, so that the node cannot pass by the luck of the order.
    for (long time = 1; store.path(rival).compareTo(store.path(real)) >= 0; time++) {
      rival = Records.with(real, "activation", Records.with(real.activation(), "timeMillis", time));
    }
    KeyPair key = sole.key();
    Hash block = rival.activation().hash();
    Vote vote = new Vote(VoteType.PRECOMMIT, activation, 0, Optional.of(block), key.publicKey());
    var signature =
        new VoteSignature(key.publicKey(), key.sign(vote.signingBytes(real.source().chain())));
    store.save(
        Records.with(
            rival, "commit", CommitCertificate.of(activation, 0, block, List.of(signature))));
    Files.writeString(home.pins(), PinFile.format(Succession.successorPins(real.terms())));

    sole.start();
    sole.until("/network/genesis/certificate", a -> a.body().path("upgrades").size() == 1);
    sole.until("/v1/upgrades", a -> step(a.body()).equals("completed"));
    sole.until("/readyz", a -> a.status() == 200);
    sole.awaitBlocks(1);
    sole.stop();
    assertThat(home.quarantine()).as("new pins do not make the old cache damaged").doesNotExist();
    assertThat(
            SoleValidator.command("journal", "verify", "--home", sole.home().toString())
                .path("verdict")
                .asString())
        .isEqualTo("ok");
    assertThat(store.readAll()).hasSize(2);
  }

  private void anArchiveServesBothGenerations(SoleValidator sole) throws IOException {
    try (Adn.RunningNode archive =
        Adn.RunningNode.start(
            Main.class.getName(),
            List.of(),
            sole.home(),
            directory.resolve("archive.log"),
            "--archive")) {
      sole.until(archive, "/network/delta/block/1?generation=0", a -> a.status() == 200);
      sole.until(archive, "/network/delta/block/1?generation=1", a -> a.status() == 200);
      assertThat(archive.log()).doesNotContain("damaged");
    }
  }

  private static void missingParametersAreReportedInStatusAndMetrics(SoleValidator sole)
      throws IOException, InterruptedException {
    String missing = "blocked: parameters-missing at alpha parameters";
    assertThat(sole.until("/readyz?verbose", a -> a.body().toString().contains(missing)).status())
        .isEqualTo(503);
    assertThat(sole.metrics()).contains("adn_upgrade_blocked 1.0");
    sole.until("/v1/node/status", a -> a.body().path("phase").asString().equals("blocked"));
  }

  private static void oldChainsStayReadable(SoleValidator sole, String id, long height) {
    assertThat(sole.get("/v1/proposals/" + id + "?generation=0").body().path("status").asString())
        .isEqualTo("approved");
    assertThat(sole.get("/network/alpha/block/" + height + "?generation=0").body().toString())
        .contains(id);
    assertThat(sole.get("/network/delta/block/1?generation=0").status()).isEqualTo(200);
    for (String view : List.of("show", "show --votes", "show --watch")) {
      JsonNode shown =
          SoleValidator.command(
              Typed.words("proposal " + view + " %s --home %s", id.substring(0, 8), sole.home()));
      assertThat(shown.path("proposal_id").asString()).as(view).isEqualTo(id);
    }
  }

  private static void theCertificateIsVerifiedOfflineFromThePinFileAlone(SoleValidator sole) {
    CertificateStore kept = new CertificateStore(new FileDisk(), new HomeLayout(sole.home()));
    String file = kept.path(kept.readAll().getFirst()).toString();
    String pins = sole.genesis(0).resolve("pins.json").toString();
    assertThat(
            SoleValidator.command("verify", "certificate", file, "--pins", pins).path("upgrades"))
        .hasSize(1);
  }

  /**
   * Checks that the Python journal verifier accepts the upgrade certificate and detects changed
   * bytes in it.
   */
  private static void agreeWithTheSecondVerifier(Path home, JsonNode steps) {
    SecondVerifier.Judgement ours = SecondVerifier.first(home);
    assertThat(ours.verdict()).isEqualTo("ok");
    if (SecondVerifier.isPresent()) {
      assertThat(SecondVerifier.second(home)).isEqualTo(ours);
      List<String> activations =
          steps.findParents("manifest").stream()
              .filter(step -> step.path("manifest").asString().equals("succession.activated.1"))
              .map(step -> step.path("payload").asString())
              .toList();
      assertThat(activations).hasSize(1);
      assertThat(SecondVerifier.unprotectedBytes(activations.get(0))).isEmpty();
    }
  }

  private static String step(JsonNode json) {
    return json.path("upgrades").path(0).path("step").asString();
  }
}
