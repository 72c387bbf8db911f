package org.alphadelta.app.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.Records;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.app.Wallet;
import org.alphadelta.core.chain.Header;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.Simulated;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.genesis.CertificateStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Checks that nodes can join an upgraded network with only the pin file from before the upgrade and
 * the validator's address.
 */
@NotInMainnetBuild
@Simulated
class SuccessionIT {
  private static final String GENESIS = "/network/genesis/hash?chain=alpha";
  private static final String HEIGHT = "/network/alpha/height/latest";

  private static final int SAFETY_STOP = 10;

  @TempDir private Path directory;

  @Test
  void aJoinerWithOldPinsFollowsTheSuccessionStaysAsToldOrStopsAtAContradiction()
      throws IOException {
    try (SoleValidator validator = SoleValidator.onDemand(directory)) {
      validator.start();
      Wallet wallet = Wallet.of(validator);
      Path early = wallet.sign(directory.resolve("early.tx"), validator.pair(), 0);
      Wallet.type("tx send %s --node %s --wait", early, validator.node().rest()).exitsWith(0);
      JsonNode proposed = validator.approve();
      validator.runTo(proposed.path("activation_height").asLong());
      validator.until(GENESIS, answer -> generation(answer) == 1);

      follows(validator);
      aWalletFollows(validator, wallet, early);
      stays(validator, proposed.path("activation_height").asLong());
      stops(validator);
    }
  }

  private void follows(SoleValidator validator) {
    Path home = joiner(validator, "follower");
    for (String source : List.of("peers", "cache")) {
      try (Adn.RunningNode node = start(home)) {
        validator.until(node, GENESIS, answer -> generation(answer) == 1);
        validator.until(node, HEIGHT, answer -> answer.body().path("height").asLong() > 0);
        assertThat(
                validator
                    .get(node, "/v1/node/status")
                    .body()
                    .path("genesis")
                    .path("source")
                    .asString())
            .isEqualTo(source);
      }
    }
    assertThat(certificates(home).readAll()).hasSize(1);
  }

  /** A wallet has the old pin file, a transfer that was paid, and one that it signed too late. */
  private void aWalletFollows(SoleValidator validator, Wallet wallet, Path early)
      throws IOException {
    String node = validator.node().rest();
    validator.until("/network/delta/block/1", answer -> answer.status() == 200);
    Path pins = validator.genesis(0).resolve("pins.json");
    JsonNode account =
        Wallet.type("account show %s --node %s --pins %s", wallet.address(), node, pins).json();
    assertThat(account.at("/pair/generation").asInt()).isEqualTo(1);
    assertThat(account.path("proven").asBoolean()).isTrue();

    String paid =
        Wallet.type("tx send %s --node %s", early, node).json().path("transaction").asString();
    JsonNode shown = Wallet.type("tx show %s --node %s", paid, node).json();
    assertThat(shown.path("status").asString()).isEqualTo("included");
    Path late = wallet.sign(directory.resolve("late.tx"), validator.pair(), 77);
    assertThat(Wallet.type("tx send %s --node %s", late, node).exitsWith(3).out())
        .contains("chain-left");
    assertThat(
            Wallet.type("tx show %s --node %s --pins %s", paid, node, pins)
                .json()
                .path("proven")
                .asBoolean())
        .isTrue();
    wallet.transfer(validator.node(), wallet.address(), 1).exitsWith(0);
  }

  private void stays(SoleValidator validator, long activation) {
    Path home = joiner(validator, "remaining", "--set", "adn.genesis.follow=chain");
    try (Adn.RunningNode node = start(home)) {
      validator.until(node, HEIGHT, answer -> answer.body().path("height").asLong() == activation);
      assertThat(generation(validator.get(node, GENESIS))).isZero();
      JsonNode scheduled =
          validator
              .until(node, "/v1/node/status", answer -> answer.body().path("scheduled").isObject())
              .body()
              .path("scheduled");
      assertThat(scheduled.path("activation_height").asLong()).isEqualTo(activation);
    }
  }

  /**
   * Checks that a joiner exits with a safety stop when it finds two conflicting upgrade
   * certificates, and that it keeps both.
   */
  private void stops(SoleValidator validator) {
    Path home = joiner(validator, "witness");
    UpgradeCertificate real = certificates(validator.home()).readAll().getFirst();
    UpgradeCertificate rival = rival(real, validator.key());
    certificates(home).save(rival);
    try (Adn.RunningNode node = start(home)) {
      assertThat(node.awaitEnd()).as(node.log()).isEqualTo(SAFETY_STOP);
      CertificateStore kept = certificates(home);
      assertThat(kept.readAll()).containsExactlyInAnyOrder(real, rival);
      assertThat(node.log())
          .contains("safety stop", kept.path(real).toString(), kept.path(rival).toString());
    }
  }

  private static UpgradeCertificate rival(UpgradeCertificate real, KeyPair governor) {
    Header other =
        Records.with(real.activation(), "timeMillis", real.activation().timeMillis() + 1);
    Vote vote =
        new Vote(
            VoteType.PRECOMMIT, other.height(), 0, Optional.of(other.hash()), governor.publicKey());
    VoteSignature signed =
        new VoteSignature(
            governor.publicKey(), governor.sign(vote.signingBytes(real.source().chain())));
    return Records.with(
        Records.with(real, "activation", other),
        "commit",
        CommitCertificate.of(other.height(), 0, other.hash(), List.of(signed)));
  }

  private Path joiner(SoleValidator validator, String name, String... more) {
    Path home = directory.resolve(name);
    List<String> options =
        new ArrayList<>(List.of("--observer", "--peer", "127.0.0.1:" + validator.node().p2pPort()));
    options.addAll(List.of(more));
    SoleValidator.initialize(home, SoleValidator.NETWORK, options.toArray(String[]::new));
    HomeSetup.copyPins(validator.genesis(0), home);
    return home;
  }

  private Adn.RunningNode start(Path home) {
    return Adn.RunningNode.start(home, directory.resolve(home.getFileName() + ".log"));
  }

  private static CertificateStore certificates(Path home) {
    return new CertificateStore(new FileDisk(), new HomeLayout(home));
  }

  /** Returns the generation in a response, or -1 if the response has none yet. */
  private static int generation(SoleValidator.Answer answer) {
    return answer.body().path("generation").asInt(-1);
  }
}
