package org.alphadelta.signer.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.alphadelta.TestFiles;
import org.alphadelta.app.release.PackedHome;
import org.alphadelta.core.Hash;
import org.alphadelta.harness.InterceptedDisk;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.genesis.CertificateStore;
import org.alphadelta.storage.signing.SigningFolder;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Converts the home that release 0.5.0 has left after it voted Yes on an upgrade and attested it.
 */
class HomeConversionTest {
  /** What else the home holds. */
  enum Extra {
    NOTHING,
    FINAL_STOP,
    LOST_ORIGIN,
    SUSPENDED_MOVE
  }

  @TempDir private Path directory;
  private HomeLayout home;

  @BeforeEach
  void unpack() throws IOException {
    PackedHome.unpackRelease("0.5.0", directory);
    home = new HomeLayout(directory.resolve("home"));
  }

  private HomeSigning signing(Disk disk) {
    return HomeFiles.homeSigning(disk, home, home.validatorId().orElseThrow());
  }

  private ValidatorState convert(Disk disk) {
    try (StateStore store = signing(disk).open()) {
      return StateTransaction.run(store, StateTransaction::validator);
    }
  }

  private void add(Extra extra) throws IOException {
    var origin = new SigningOrigin(new FileDisk(), home, home.validatorId().orElseThrow());
    switch (extra) {
      case NOTHING -> {}
      case FINAL_STOP -> SigningHold.of(home).stoppedMarker().set(List.of());
      case LOST_ORIGIN -> Files.delete(home.signingOriginFile());
      case SUSPENDED_MOVE -> origin.write(origin.readHistory().withSuspension());
    }
  }

  @Test
  void keepsTheYesTheAttestationsTheStatesAndTheKeys() throws IOException {
    Map<Path, SignRecord> states = SignStates.readAll(home);
    Map<String, Hash> keys = TestFiles.contents(home.keys());

    ValidatorState state = convert(new FileDisk());

    UpgradeCertificate upgrade = new CertificateStore(new FileDisk(), home).readAll().getFirst();
    assertThat(state.signed())
        .map(Permission::id)
        .containsExactly(Permission.yesId(upgrade.source().chain(), upgrade.proposal()));
    assertThat(state.remembered())
        .as("so that a No on an open proposal is allowed")
        .map(ValidatorState.RememberedSince::height)
        .containsOnly(0L);
    assertThat(state.attestations()).hasSize(2);
    assertThat(state.served().chains()).hasSize(4);
    assertThat(SignStates.readAll(home)).isEqualTo(states);
    assertThat(TestFiles.contents(home.keys())).isEqualTo(keys);
    assertThat(home.signingOriginFile()).doesNotExist();
    assertThat(new SigningFolder(home).readEntries())
        .filteredOn(SigningFolder.Attested.class::isInstance)
        .hasSize(2);
  }

  @Test
  void changesNothingBeforeItsFirstDecision() throws IOException {
    Map<String, Hash> before = TestFiles.contents(home.root());
    new HomeSigner(signing(new FileDisk())).close();
    assertThat(signing(new FileDisk()).whyCannotSign()).isEmpty();
    assertThat(TestFiles.contents(home.root())).isEqualTo(before);
  }

  @Test
  void answersAnotherThreadWhileItConverts() {
    AtomicReference<StateStore> open = new AtomicReference<>();
    List<ValidatorState> answers = new ArrayList<>();
    Disk reading =
        InterceptedDisk.of(
            new FileDisk(),
            (operation, path) -> {
              if (operation.equals("rename")) {
                answers.add(open.get().readValidator());
              }
            });
    try (StateStore store = signing(reading).open()) {
      open.set(store);
      ValidatorState converted = StateTransaction.run(store, StateTransaction::validator);
      assertThat(answers).containsOnly(converted);
    }
  }

  @Test
  void anOldCopyOverAConvertedHomeDoesNotSign() throws IOException {
    convert(new FileDisk());
    Files.writeString(home.formatFile(), "6\n");
    assertThat(signing(new FileDisk()).whyCannotSign()).get().asString().contains("is a copy");
  }

  /** A cut takes back what each folder has not synced, or leaves it, in all four combinations. */
  @ParameterizedTest
  @EnumSource(Extra.class)
  void givesTheSameStateAfterAPowerCutAtAnyWrite(Extra extra) throws IOException {
    add(extra);
    List<Path> folders = List.of(home.root(), home.signing());
    Map<Path, Map<Path, byte[]>> original = Maps.toMap(folders, HomeConversionTest::readFiles);
    ValidatorState expected = convert(new FileDisk());
    assertThat(expected.stopped()).isEqualTo(extra == Extra.FINAL_STOP);
    assertThat(expected.maySignBlocks()).isEqualTo(extra == Extra.NOTHING);

    int cuts = 0;
    for (boolean isCut = true; isCut; cuts++) {
      original.forEach(HomeConversionTest::writeFiles);
      Map<Path, Map<Path, byte[]>> synced = new HashMap<>(original);
      AtomicInteger left = new AtomicInteger(cuts / 4);
      try {
        convert(
            InterceptedDisk.of(
                new FileDisk(),
                (operation, path) -> {
                  if (operation.matches("create|append|sync.*|delete|rename")
                      && left.decrementAndGet() < 0) {
                    throw new CancellationException();
                  }
                },
                (operation, path) -> {
                  if (operation.equals("syncDirectory")) {
                    synced.put(path, readFiles(path));
                  }
                }));
        isCut = false;
      } catch (CancellationException cut) {
        for (int i = 0; i < folders.size(); i++) {
          if ((cuts >> i) % 2 == 1) {
            writeFiles(folders.get(i), synced.get(folders.get(i)));
          }
        }
      }
      if (Files.exists(home.validatorState())) {
        assertThat(home.formatFile())
            .as("0.5.0 is kept out first")
            .hasContent(String.valueOf(FormatFile.CURRENT));
      }
      assertThat(signing(new FileDisk()).claim().isCopy()).isFalse();
      assertThat(convert(new FileDisk())).isEqualTo(expected);
    }
    assertThat(cuts).isGreaterThan(40);
  }

  private static Map<Path, byte[]> readFiles(Path folder) {
    Map<Path, byte[]> files = new HashMap<>();
    for (String name : new FileDisk().list(folder)) {
      Path file = folder.resolve(name);
      if (Files.isRegularFile(file) && !name.endsWith(".state") && !name.endsWith("lock")) {
        files.put(file, new ReadOnlyDisk().read(file, 1 << 20).orElseThrow().toArray());
      }
    }
    return files;
  }

  private static void writeFiles(Path folder, Map<Path, byte[]> files) {
    try {
      for (Path file : readFiles(folder).keySet()) {
        Files.delete(file);
      }
      for (Map.Entry<Path, byte[]> file : files.entrySet()) {
        Files.write(file.getKey(), file.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
