package org.alphadelta.signer.store;

import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.SyncedFiles;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.storage.disk.HomeLock;

/** Directories of signers that share the state of {@link SignerStage#FIRST} in a register. */
final class SharedHomes {
  private SharedHomes() {}

  static SignerHome create(Path directory, String name) {
    SignerHome home = SignerHome.of(directory.resolve(name));
    try {
      SyncedFiles.createDirectories(home.root().resolve("keys"));
      Passphrase.Generated made = Passphrase.generate(new SecureRandom());
      HomeFiles.createFile(home.root().resolve(SignerHome.PASSPHRASE), made.line(), true);
      KeyFile.write(
          home.root().resolve(SignerHome.LINK_KEY),
          Actors.pair(9),
          made.passphrase(),
          new SecureRandom());
    } catch (IOException | KeyFileException e) {
      throw new AssertionError(e);
    }
    home.write(SignerStage.settings().withSharedName(Optional.of(new SharedName(name, ""))));
    return home;
  }

  /** Lists a signer, as 'adn signer add' does. */
  static void list(SignerHome at, Register register, SharedName added) {
    new SharedStateStore(register, at, Optional.empty())
        .changeRoster(
            known ->
                new SharedStateStore.Listing(
                    StateSharing.withListed(
                        known.validator().state(), added.name(), at.readSettings().publicKeys()),
                    known.roster().with(added)));
  }

  static NewIncarnation openForRecovery(SignerHome home, Register register) {
    return new NewIncarnation(home, register, HomeLock.acquire(home.layout()));
  }

  /** Stores a state that knows nothing. */
  static void initialize(SignerHome home, Register register) {
    try (NewIncarnation first = openForRecovery(home, register)) {
      first.replaceState(first.readValidator(), List.of());
    }
  }

  static SharedStateStore open(SignerHome home, Register register) {
    return new SharedStateStore(register, home, Optional.of(HomeLock.acquire(home.layout())));
  }
}
