package org.alphadelta.storage.signing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.harness.Simulated;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copies a directory with the programs that operators use. */
class StateClaimTest {
  @TempDir private Path folder;

  private StateClaim claim(String name) {
    return new StateClaim(new FileDisk(), new HomeLayout(folder.resolve(name)));
  }

  private void run(String name) {
    claim(name).take(true).run();
  }

  private void shell(String line) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-ec", line).directory(folder.toFile()).inheritIO().start();
    assertThat(process.waitFor()).as(line).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cp -a home copy",
        "cp -r home copy",
        "mkdir copy; tar -cC home . | tar -xC copy",
        "cp -al home copy"
      })
  void aCopyDoesNotStartBesideItsOriginal(String copying) throws Exception {
    run("home");
    assumeTrue(
        !copying.contains("-al") || hasBirthTimes(), "only a birth time tells hard links apart");
    shell("sleep 0.02; " + copying);
    assertThatThrownBy(() -> run("copy"))
        .isInstanceOfSatisfying(
            OperatorError.class,
            error -> assertThat(error.exitCode()).isEqualTo(ExitCode.SAFETY_STOP))
        .hasMessageContaining("adn signer adopt");
    assertThat(claim("copy").isCopy()).as("after the refused start").isTrue();
    assertThat(claim("home").isCopy()).isFalse();
  }

  private boolean hasBirthTimes() throws IOException {
    Path file =
        Files.setLastModifiedTime(
            Files.createFile(folder.resolve("born")), FileTime.fromMillis(1_000));
    return ((FileTime) Files.getAttribute(file, "creationTime")).toMillis() > 1_000;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm -r home; mv old home",
        "rm -r home; cp -a old home",
        "cp -a old/. home",
        "rm -r home/signing; cp -a old/signing home",
        "cp -a old/signing/. home/signing"
      })
  void anOldCopyThatIsPutBackIsNoticed(String puttingBack) throws Exception {
    run("home");
    assumeTrue(hasBirthTimes(), "a new file may get the inode of a deleted one");
    shell("sleep 0.02; cp -a home old");
    run("home");
    shell(puttingBack);
    assertThat(claim("home").isCopy()).isTrue();
  }

  @Test
  void aCopyOfARunningSignerIsNoticedAfterItsStop() throws Exception {
    assumeTrue(hasBirthTimes(), "a new file may get the inode of a deleted one");
    Runnable stop = claim("home").take(true);
    shell("sleep 0.02; cp -a home old");
    stop.run();
    shell("cp -a old/. home");
    assertThat(claim("home").isCopy()).isTrue();
  }

  @Test
  @Simulated
  void aRunningSignerLeavesAnOlderCopyBehindWithoutAStop() throws Exception {
    Runnable stop = claim("home").take(true);
    Path record = folder.resolve("home/signing/claim");
    byte[] old = Files.readAllBytes(record);
    Thread.sleep(StateClaim.RENEWAL.plusSeconds(1));
    Files.write(record, old);
    assertThat(claim("home").isCopy()).isTrue();
    stop.run();
  }

  @Test
  void aSigningFolderFromBeforeTheFirstStartIsNoticed() throws Exception {
    shell("mkdir -p home/signing; cp -a home old");
    run("home");
    shell("rm -r home/signing; cp -a old/signing home");
    assertThat(claim("home").isCopy()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mv home moved; mv moved home",
        "chmod -R go-rwx home",
        "cp -a home/signing disk; rm -r home/signing; ln -s ../disk home/signing",
        "mv home/signing volume; rm -r home; mkdir home; ln -s ../volume home/signing"
      })
  void ordinaryWorkIsNoCopy(String work) throws Exception {
    run("home");
    shell("sleep 0.02; " + work);
    assertThat(claim("home").isCopy()).isFalse();
    run("home");
  }

  @Test
  void aHomeThatHasNeverRunStartsAnywhere() throws Exception {
    shell("mkdir -p made/signing; cp -a made home");
    assertThat(claim("home").isCopy()).isFalse();
  }

  @Test
  void theOriginalSigningFolderIsOldOnceItsCopyHasRun() throws Exception {
    run("home");
    shell("mv home/signing first; cp -a first home/signing");
    run("home");
    shell("rm -r home/signing; mv first home/signing");
    assertThat(claim("home").isCopy()).isTrue();
  }

  @Test
  void twoHomesDoNotRunOnOneLinkedFolder() throws Exception {
    shell("mkdir home volume; ln -s ../volume home/signing");
    Runnable stop = claim("home").take(true);
    shell("cp -a home copy");
    assertThatThrownBy(() -> run("copy")).hasMessageContaining("Another process signs");
    stop.run();
  }

  @Test
  void aStateThatSignsNothingRunsAsACopyAndStaysOne() throws Exception {
    run("home");
    shell("sleep 0.02; cp -a home copy");
    claim("copy").take(false).run();
    assertThat(claim("copy").isCopy()).isTrue();
  }

  @Test
  void withoutBirthTimesTheInodeOrTheTimeOfChangeDecides() {
    var first = new StateClaim.Witness("", "7", "noon");
    assertThat(first.isSameFileAs(new StateClaim.Witness("dawn", "7", "dusk")))
        .as("a new owner")
        .isTrue();
    assertThat(first.isSameFileAs(new StateClaim.Witness("", "8", "noon")))
        .as("unstable inodes")
        .isTrue();
    assertThat(first.isSameFileAs(new StateClaim.Witness("", "8", "dusk"))).isFalse();
  }
}
