package org.alphadelta.cli.signer;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.cli.AdnCommand;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.operator.access.KeyLoader;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerSettings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code adn signer add-key}: gives a signer the key to which its validator will rotate. */
@Command(
    name = "add-key",
    description =
        "Add the next key, for 'adn validator rotate-key'. It is new, unless an option names an existing one. A running signer loads it within a few seconds.",
    footer = "  adn signer add-key --home signer1")
public final class SignerAddKey extends AdnCommand {
  @Mixin private final SignerHomeOption directory = new SignerHomeOption();
  @Mixin private final KeyOptions keyOptions = new KeyOptions();

  @Override
  protected int run() throws KeyFileException {
    SignerHome home = directory.home();
    SignerSettings settings = home.readSettings();
    if (settings.keys().size() == SignerMessage.MAX_KEYS) {
      throw OperatorError.usage(
          "A signer holds at most "
              + SignerMessage.MAX_KEYS
              + " keys. Create a new signer, and have the validator's key replaced.");
    }
    KeyLoader loader = new KeyLoader(home, shell());
    Optional<HeldKey> given = keyOptions.loadGivenKey(loader);
    if (given.isPresent() && hasNeverSigned(home)) {
      throw OperatorError.usage(
          "This signer has not signed yet, so it would let that key sign from height 1. Create a signer for the key with 'adn signer init --key'.");
    }
    HeldKey key =
        given.isPresent() ? given.get() : loader.store(KeyPair.generate(shell().random()));
    if (settings.publicKeys().contains(key.publicKey())) {
      throw OperatorError.usage(
          "The signer already holds the key " + key.publicKey().hex() + ". Choose another key.");
    }
    home.write(settings.withKey(key));
    record Report(PublicKey key) {}
    List<String> lines = new ArrayList<>(List.of("added the key " + key.publicKey().hex()));
    String place =
        key.source() instanceof HeldKey.InFile held
            ? home.root().resolve(held.file()).toString()
            : "the token's key";
    lines.add("Save " + place + " and " + home.layout().signerSettings() + " on another machine.");
    if (settings.sharedAs().isPresent() && given.isEmpty()) {
      lines.add(
          "Copy "
              + place
              + " into the same folder of each other signer, and run 'adn signer add-key --home DIR --key FILE' there.");
    }
    lines.add(
        (settings.sharedAs().isPresent() ? "Once every signer has it" : "Next")
            + ", run 'adn validator rotate-key' on the node.");
    print(lines, new Report(key.publicKey()));
    return ExitCode.DONE;
  }

  private static boolean hasNeverSigned(SignerHome home) {
    SignerHome.View state = home.readView();
    return state.validator().history().knowsAllSignatures()
        && state.chains().stream().allMatch(chain -> chain.record().watermark().height() == 0);
  }
}
