package org.alphadelta.operator.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.StoppedJournal;
import org.alphadelta.journal.inspect.read.VerificationReport;
import org.alphadelta.journal.inspect.verify.FileCheck;
import org.alphadelta.journal.inspect.verify.JournalVerifier;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.node.home.HomeFormat;
import org.alphadelta.node.home.StartCheck;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.storage.conversion.AnyStore;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FileStatus;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.genesis.GenesisSummary;

/**
 * Checks a copy of a home as {@code adn start} and {@code adn journal verify} would. Like a start,
 * it removes incomplete writes from the copy.
 */
public record HomeCheck(JournalVerifier verifier) {
  /**
   * Returns the problems of the copy, the gravest first.
   *
   * @param isVouchedFor selects the segments and page files that an earlier check has read
   */
  List<Finding> repairAndCheck(
      HomeLayout copy, BackupManifest.Origin origin, Predicate<Path> isVouchedFor) {
    List<Finding> found = new ArrayList<>();
    try {
      runStartCheck(new FileDisk(), copy, origin);
      found.addAll(checkHome(copy, isVouchedFor));
      // A mainnet node never writes to its archive, so nothing else would notice damage there.
      AnyStore.listIn(copy.archive())
          .forEach(store -> store.audit(isVouchedFor).requireUndamaged());
    } catch (StoreDamage damage) {
      found.add(Finding.of(damage));
    }
    found.sort(Comparator.comparing(HomeCheck::isInconclusive));
    return found;
  }

  /**
   * Fails with exit code 11, like a start, if a newer version has written to the journal of a sound
   * copy. The message names {@code backup}.
   */
  void requireKnownJournalEventTypes(HomeLayout copy, Path backup) {
    FileCheck files = new FileCheck(copy, damage -> {});
    HomeFormat.requireKnownEventTypes(
        new HomeLayout(backup), files.checkJournalForStart(), verifier.codecs());
  }

  /** Returns whether a finding says only that something could not be checked. */
  static boolean isInconclusive(Finding finding) {
    return finding.kind().verdict() != VerificationReport.Verdict.WRONG;
  }

  /** Describes a finding, with the path of its file relative to the home. */
  static String describeFinding(Finding finding, HomeLayout copy) {
    return finding
        .file()
        .map(file -> copy.root().relativize(file) + ": " + finding.what())
        .orElseGet(finding::sentence);
  }

  /** Runs the start check, which needs the validator's key file to miss a signing state. */
  static void runStartCheck(Disk disk, HomeLayout home, BackupManifest.Origin origin) {
    StartCheck.run(disk, home);
    if (!origin.hasLocalSigningState()) {
      return;
    }
    for (GenesisSummary pair : GenesisFiles.read(disk, home).pairs()) {
      for (ChainKind kind : ChainKind.values()) {
        Path state = home.signState(pair.pair().chain(kind), origin.validator().get());
        if (!disk.exists(state)) {
          throw new StoreDamage(state, 0, "the signing state is missing");
        }
      }
    }
  }

  private List<Finding> checkHome(HomeLayout home, Predicate<Path> isVouchedFor) {
    List<Finding> found = new ArrayList<>(FileCheck.checkStoppedHome(home, isVouchedFor));
    if (!(StoppedJournal.read(home) instanceof StoppedJournal.Read(StoppedJournal journal))) {
      return found;
    }
    found.addAll(journal.findFileAndAnchorProblems(home));
    return verifier.verify(journal.source(), found, home, readPins(home)).findings();
  }

  /** Reads a home's pin file, if it has one. */
  static Optional<Pins> readPins(HomeLayout home) {
    try {
      return FileStatus.exists(home.pins())
          ? Optional.of(PinFile.read(home.pins()))
          : Optional.empty();
    } catch (ConfigException e) {
      throw new StoreDamage(home.pins(), 0, "the pin file is invalid");
    }
  }
}
