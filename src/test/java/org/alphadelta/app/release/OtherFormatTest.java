package org.alphadelta.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.app.Adn;
import org.alphadelta.app.HomeTree;
import org.alphadelta.app.disk.BackupScene;
import org.alphadelta.cli.Typed;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.harness.Directories;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.backup.StoredBackup;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningHistory;
import org.alphadelta.storage.signing.SigningOrigin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An operator uses this version on a sound directory of an older or a newer one. */
@Tag("campaign")
@NotInMainnetBuild
class OtherFormatTest extends BackupScene {
  @Test
  void aHomeIsNeitherReadNorRepaired() throws IOException {
    backUp();
    refuseOtherFormats(
        old,
        "journal verify",
        "journal retire --yes",
        "signer recover --accept-double-signing --yes",
        "backup create " + directory.resolve("second"),
        "backup restore --yes " + backup,
        "backup ticket",
        "start");

    Files.writeString(old.resolve("format"), "two\n");
    refused("start", old, ExitCode.SAFETY_STOP);
    refused("journal verify", old, ExitCode.NO);
  }

  @Test
  void aSignerNeitherSignsNorRecovers() throws IOException {
    cli.type("signer init --home %s --network devnet --from %s --yes", fresh, old).exitsWith(0);
    refuseOtherFormats(
        fresh,
        "signer status",
        "signer recover --accept-double-signing --yes",
        "signer serve --node " + Actors.v(1).hex() + "@127.0.0.1:1");
  }

  @Test
  void aHomeOfCopiedKeysAndSettingsGetsThisFormat() {
    List.of("config", "keys")
        .forEach(name -> Directories.copy(old.resolve(name), fresh.resolve(name)));
    cli.type("genesis import %s --home %s", sole.pair(), fresh).exitsWith(0);
    assertThat(fresh.resolve("format")).hasContent(String.valueOf(FormatFile.CURRENT));
  }

  @Test
  void onlyAStartOrARestoreClosesAHomeToTheReleaseBefore() throws IOException {
    HomeLayout layout = new HomeLayout(old);
    ValidatorId validator = layout.validatorId().orElseThrow();
    SigningHistory history = HomeFiles.homeSigning(new FileDisk(), layout, validator).readHistory();
    HomeSigning.forget(new FileDisk(), layout);
    new SigningOrigin(new FileDisk(), layout, validator).write(history); // as that release kept it
    Path format = Files.writeString(old.resolve("format"), "3\n");
    backUp();
    assertThat(format).hasContent("3");
    assertThat(StoredBackup.openAndVerify(backup).manifest().format()).isEqualTo(3);

    sole.start();
    sole.stop();
    assertThat(format).hasContent(String.valueOf(FormatFile.CURRENT));

    Files.writeString(format, "3\n");
    restore(backup, old).exitsWith(0);
    assertThat(format).hasContent(String.valueOf(FormatFile.CURRENT));
  }

  private static void refuseOtherFormats(Path home, String... commands) throws IOException {
    for (String command : commands) {
      Files.delete(home.resolve("format"));
      assertThat(refused(command, home, ExitCode.WRONG_BUILD)).contains("an older");
      Files.writeString(home.resolve("format"), (FormatFile.CURRENT + 1) + "\n");
      assertThat(refused(command, home, ExitCode.WRONG_BUILD)).contains("a newer");
    }
  }

  private static String refused(String command, Path home, int exitCode) {
    HomeTree before = HomeTree.of(home);
    Adn.Outcome outcome = Adn.run(Typed.words(command + " --home %s", home));
    assertThat(outcome.exitCode()).as(command + "\n" + outcome.err()).isEqualTo(exitCode);
    assertThat(outcome.err()).hasLineCount(1);
    assertThat(HomeTree.of(home)).isEqualTo(before);
    return outcome.err();
  }
}
