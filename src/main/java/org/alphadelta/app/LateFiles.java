package org.alphadelta.app;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.RestartRule;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.disk.HomeVolumes;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.signing.SigningFolder;

/**
 * Recognizes a start that came too early: a volume or a secret is not mounted yet, or the previous
 * process is still stopping. A missing file gives {@link ExitCode#NOT_READY}, after which a service
 * manager starts the node again. A file with wrong content remains a mistake or damage.
 */
final class LateFiles {
  private LateFiles() {}

  /**
   * Fails if the home or its configuration is absent, or a volume, or file descriptors. A folder
   * with other files may be a mount point too, because a node that has lost its volume may write
   * there until it has stopped.
   */
  static void requireHome(HomeLayout home) {
    if (Files.isRegularFile(home.root())) {
      return; // No volume can explain that, so it is a usage error.
    }
    if (Files.notExists(home.config())) {
      throw OperatorError.notReady(
          home.root()
              + " is not a node's home: it has no config/adn.conf. Mount its volume, check the"
              + " path, or create a home with 'adn init'.");
    }
    RestartRule.requireFitToStart(home);
    HomeVolumes.requireLinksOf(home.configDirectory());
  }

  /** Fails if the validator's keys are absent, of which a home names none in particular. */
  static void requireValidatorKey(NodeConfig config) {
    HomeLayout home = config.home();
    if (config.hasBuiltInSigner()) {
      SignerHome.of(home.builtInSigner()).requireMounted();
    }
    if (config.role() == NodeConfig.NodeRole.VALIDATOR
        && !config.hasSeparateSigner()
        && home.validatorKeyFiles().listExistingFiles().isEmpty()) {
      throw OperatorError.notReady(
          home.validatorKey()
              + " is missing. Mount or copy the file there. After a rotation, the current key's file and validator.pub are enough. If the validator has left, set adn.role = observer.");
    }
  }

  /**
   * Fails if the chains' folder is empty although the validator has signed. The node would
   * otherwise fill the mount point and then make a safety stop.
   */
  static void requireChainsVolumeMounted(HomeLayout home) {
    Path folder =
        new ChainPointer(new ReadOnlyDisk(), home)
            .readIfIntact()
            .map(home::pair)
            .orElse(home.chains());
    if (Volumes.isEmptyFolder(folder)
        && SigningFolder.statesIn(new SigningFolder(home).readEntries()).stream()
            .anyMatch(state -> state.last().isPresent())) {
      throw Volumes.emptyFolderError(folder);
    }
  }

  /**
   * Fails unless the home knows what its validator has signed. If all volumes are absent, only the
   * empty mount point tells the home from a new one, which would need a recovery.
   */
  static void requireSigningState(HomeSigning state) {
    if (Volumes.isEmptyFolder(state.home().signing())) {
      throw Volumes.emptyFolderError(state.home().signing());
    }
    state.requireMaySign();
  }

  /**
   * Gives a previous process that still holds the home's lock some time to exit. A node that
   * converts its archive takes longer, which must not end the archive's service for good.
   */
  static void awaitUnlocked(HomeLayout home, Consumer<String> say) {
    Optional<Long> holder = findLockHolder(home);
    Path root = home.root().toAbsolutePath().normalize();
    HomeLayout owner = new HomeLayout(root.resolve("..").normalize());
    if (holder.isPresent()
        && owner.archive().root().equals(root)
        && holder.equals(findLockHolder(owner))) {
      throw OperatorError.notReady(
          "The node of "
              + owner.root()
              + " is converting this archive. Try again when it has started.");
    }
    new StartupWait(say)
        .awaitOrTimeOut(
            () -> HomeLock.findHolder(home).isEmpty(), "another process uses this home");
    RestartRule.requireFitToStart(home); // that process may have ended with a failed sync
  }

  private static Optional<Long> findLockHolder(HomeLayout home) {
    return HomeLock.findHolder(home).flatMap(use -> use.pid().stream().boxed().findFirst());
  }
}
