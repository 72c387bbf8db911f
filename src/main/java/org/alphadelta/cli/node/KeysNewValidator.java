package org.alphadelta.cli.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.cli.HomeOption;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.ValidatorKeyFiles;
import org.alphadelta.node.config.ConfigException;
import org.alphadelta.node.config.ConfigKeys;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.signer.serve.HomeSigner;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.HomeLock;
import org.alphadelta.storage.genesis.GenesisFiles;
import org.alphadelta.storage.signing.SigningHold;
import org.alphadelta.storage.signing.SigningOrigin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code adn keys new-validator}: gives a home that has run its chains a new validator key. A key
 * that was generated just now has signed nothing, so it may start with empty signing states.
 */
@Command(
    name = "new-validator",
    description = "Create a validator key in a stopped home that has none, or has lost it.",
    footer = "  adn keys new-validator --home node1")
final class KeysNewValidator extends AdnCommand {
  @Mixin private final HomeOption home = new HomeOption();

  @Override
  @SuppressWarnings("try") // the lock is only held
  protected int run() throws KeyFileException, ConfigException, IOException {
    NodeConfig config = HomeFiles.loadConfig(home.requireHome(), context());
    if (config.hasSeparateSigner()) {
      throw OperatorError.no(
          "This home shares its key with a remote signer. Create a new home with 'adn init'.");
    }
    List<Path> present = new ValidatorKeyFiles(config.validatorFile()).listExistingFiles();
    if (!present.isEmpty()) {
      throw OperatorError.no(
          present.getLast()
              + " exists. To change a key that you still have, run 'adn validator rotate-key'. To give it up, move the file away first.");
    }
    HomeLayout layout = config.home();
    Passphrase passphrase = Passphrase.read(config.passphraseFile());
    KeyPair key = KeyPair.generate(shell().random());
    try (HomeLock lock = HomeFiles.lock(config.home())) {
      SigningHold.of(layout).requireNone();
      HomeFiles.convert(layout, shell());
      createSignStates(
          layout, key.publicKey()); // first, so that no crash leaves a key without them
      KeyFile.write(config.validatorFile(), key, passphrase, shell().random());
    }
    record Report(String file, PublicKey key, Address address) {}
    Address address = new Address(HomeFiles.readCurrentNetwork(config), key.publicKey());
    String role =
        config.role() == NodeConfig.NodeRole.VALIDATOR
            ? ""
            : "set " + ConfigKeys.ROLE.key() + " = validator, ";
    print(
        List.of(
            "created " + config.validatorFile() + " for " + address,
            "Back up the key, " + role + "start the node, and run 'adn validator apply'."),
        new Report(config.validatorFile().toString(), key.publicKey(), address));
    return ExitCode.DONE;
  }

  private static void createSignStates(HomeLayout layout, PublicKey key) {
    Disk disk = new FileDisk();
    HomeSigning.forget(disk, layout);
    new SigningOrigin(disk, layout, new ValidatorId(key)).declareNeverSigned();
    try (HomeSigner signer = new HomeSigner(new HomeSigning(disk, layout, List.of(key)))) {
      GenesisFiles.read(disk, layout)
          .pairs()
          .forEach(known -> signer.tryCreate(known.pair(), false));
    }
  }
}
