package org.alphadelta.app.signer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.operator.backup.MoveTicket;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.operator.signer.RunningSigner;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.serve.SigningService;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.StateClaim;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sole validator has no peer that could notice an old copy. */
@NotInMainnetBuild
class CopiedHomeIT {
  @TempDir private Path directory;

  private static Adn.Outcome type(String line, Object... values) {
    return Adn.run(Typed.words(line, values));
  }

  private static void assertRefused(Adn.Outcome outcome) {
    assertThat(outcome.exitCode()).as("%s", outcome).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(outcome.toString()).contains("is a copy");
  }

  private Path copyAfterARun(SoleValidator sole) throws IOException, InterruptedException {
    Path copy = directory.resolve("copy");
    sole.start();
    sole.awaitAlphaBlocks(2);
    sole.stop();
    assertThat(
            new ProcessBuilder("cp", "-a", sole.home().toString(), copy.toString())
                .start()
                .waitFor())
        .isZero();
    return copy;
  }

  @Test
  void noCommandGivesACopyTheRightToSignButAdopt() throws Exception {
    Path copy;
    try (SoleValidator sole = SoleValidator.found(directory)) {
      copy = copyAfterARun(sole);
    }
    HomeLayout other = new HomeLayout(directory.resolve("other"));
    String ticket = MoveTicket.readOrCreate(other, new SecureRandom()).text();

    assertRefused(type("start --home %s", copy));
    assertRefused(type("start --check --home %s", copy));
    assertRefused(
        type(
            "backup create %s --home %s --move-to %s --yes",
            directory.resolve("move"), copy, ticket));
    assertRefused(
        type(
            "signer init --home %s --network devnet --from %s --yes",
            directory.resolve("signer"), copy));
    assertThat(type("signer adopt --home %s", copy).exitCode()).isNotZero();
    assertRefused(type("start --check --home %s", copy));

    Map<Path, SignRecord> states = SignStates.readAll(new HomeLayout(copy));
    assertThat(type("signer adopt --home %s --yes", copy).exitCode()).isZero();
    assertThat(SignStates.readAll(new HomeLayout(copy))).as("with its locks").isEqualTo(states);
    try (SoleValidator sole = SoleValidator.of(copy)) {
      sole.start();
      sole.awaitAlphaBlocks(2);
    }
  }

  @Test
  void aRecoveryEndsTheAlarmOfThatCopyAlone() throws Exception {
    Path copy;
    try (SoleValidator sole = SoleValidator.found(directory)) {
      copy = copyAfterARun(sole);
    }
    assertThat(type("signer recover --home %s --accept-double-signing --yes", copy).exitCode())
        .isZero();
    Path second = directory.resolve("second");
    assertThat(new ProcessBuilder("cp", "-a", copy.toString(), second.toString()).start().waitFor())
        .isZero();

    assertRefused(type("start --home %s", second));
    try (SoleValidator sole = SoleValidator.of(copy)) {
      sole.start();
      sole.awaitAlphaBlocks(2);
    }
  }

  /** Of a copy's claim, rsync would write only the record, if the witnesses were still equal. */
  private static void assertOutdatesCopies(Path home, String line, Object... values)
      throws IOException {
    Path record = new HomeLayout(home).signing().resolve("claim");
    StateClaim claim = new StateClaim(new FileDisk(), new HomeLayout(home));
    byte[] before = Files.readAllBytes(record);
    Adn.Outcome outcome = type(line, values);
    assertThat(outcome.exitCode()).as("%s", outcome).isZero();
    assertThat(claim.isCopy()).isFalse();
    Files.write(record, before);
    assertThat(claim.isCopy()).as("after %s", line).isTrue();
    claim.renew();
  }

  @Test
  void anEarlierCopyUndoesNoMoveAndNoStop() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      Path copy = copyAfterARun(sole);
      Path home = sole.home();
      HomeLayout other = new HomeLayout(directory.resolve("other"));
      String ticket = MoveTicket.readOrCreate(other, new SecureRandom()).text();
      assertOutdatesCopies(
          home,
          "backup create %s --home %s --move-to %s --yes",
          directory.resolve("move"),
          home,
          ticket);
      assertThat(type("signer adopt --home %s --yes", copy).exitCode()).isZero();
      assertOutdatesCopies(
          copy, "signer stop --home %s --out %s --yes", copy, directory.resolve("report"));
    }
  }

  @Test
  void anEarlierCopyUndoesNoStopOfARemoteSigner() throws Exception {
    Path signer = directory.resolve("signer");
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.stop();
      type("signer init --home %s --network devnet --from %s --yes", signer, sole.home());
    }
    SignerHome home = SignerHome.of(signer);
    new RunningSigner(home, new SigningService(home), Shell.ofProcess()).close();
    assertOutdatesCopies(
        signer, "signer stop --home %s --out %s --yes", signer, directory.resolve("report"));
  }

  /** Of a copy from before the conversion, only its format shows that it was put over the home. */
  @Test
  void aCommandThatConvertsDoesNotEndTheAlarm() throws Exception {
    try (SoleValidator sole = SoleValidator.found(directory)) {
      sole.start();
      sole.stop();
      Path home = sole.home();
      Files.writeString(new HomeLayout(home).formatFile(), "6\n");
      assertRefused(type("start --check --home %s", home));

      assertThat(type("journal anchor --accept --yes --home %s", home).exitCode()).isZero();
      assertRefused(type("start --check --home %s", home));

      Files.writeString(new HomeLayout(home).formatFile(), "6\n");
      assertThat(type("signer adopt --home %s --yes", home).exitCode()).isZero();
      assertThat(type("start --check --home %s", home).exitCode()).isZero();
    }
  }

  @Test
  void theMarkerOfAStopDoesNotExcuseAStateThatWouldSign() throws Exception {
    Path copy;
    try (SoleValidator sole = SoleValidator.found(directory)) {
      copy = copyAfterARun(sole);
    }
    SigningHold.of(new HomeLayout(copy)).stoppedMarker().set(List.of());

    Adn.Outcome refused = type("start --check --home %s", copy);
    assertThat(refused.exitCode()).as("%s", refused).isEqualTo(ExitCode.SAFETY_STOP);
    assertThat(refused.toString()).contains("Repeat 'adn signer stop");
    type("signer stop --home %s --out %s --yes", copy, directory.resolve("report"));
    assertThat(type("start --check --home %s", copy).exitCode()).isZero();
  }

  @Test
  void theCopyOfALoneRemoteSignerDoesNotServe() throws Exception {
    Path signer = directory.resolve("signer");
    Path copy = directory.resolve("copy");
    assertThat(type("signer init --home %s --network devnet", signer).exitCode()).isZero();
    SignerHome home = SignerHome.of(signer);
    new RunningSigner(home, new SigningService(home), Shell.ofProcess()).close();
    assertThat(new ProcessBuilder("cp", "-a", signer.toString(), copy.toString()).start().waitFor())
        .isZero();

    assertRefused(
        type("signer serve --home %s --node %s", copy, Actors.v(1).hex() + "@127.0.0.1:1"));
    assertThat(type("signer adopt --home %s --yes", copy).exitCode()).isZero();
    assertThat(SignerHome.of(copy).findClaim().orElseThrow().isCopy()).isFalse();
  }
}
