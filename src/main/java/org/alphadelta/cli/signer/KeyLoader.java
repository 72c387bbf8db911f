package org.alphadelta.cli.signer;

import java.io.Console;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Shell;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Signer;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.Passphrase;
import org.alphadelta.crypto.TokenKey;
import org.alphadelta.signer.serve.HeldKey;
import org.alphadelta.signer.serve.SignerHome;

/** Loads and stores the private keys of a signer. */
final class KeyLoader {
  static final String PIN_VARIABLE = "ADN_SIGNER_PIN";

  private final SignerHome home;
  private final Shell shell;

  /** The PINs that were typed, by token. */
  private final Map<String, Passphrase> typed = new HashMap<>();

  KeyLoader(SignerHome home, Shell shell) {
    this.home = home;
    this.shell = shell;
  }

  /** Loads a key. Fails with exit code 2 if its file or token now holds another key. */
  Signer load(HeldKey key) throws KeyFileException {
    Signer signer = load(key.source());
    if (!signer.publicKey().equals(key.publicKey())) {
      throw OperatorError.usage(
          describe(key.source()),
          "the key " + signer.publicKey().hex(),
          key.publicKey().hex() + " as in signer.conf");
    }
    return signer;
  }

  Signer load(HeldKey.Source source) throws KeyFileException {
    return switch (source) {
      case HeldKey.InFile(Path file, Optional<Path> passphraseFile) ->
          KeyFile.readPlainOrEncrypted(
              home.root().resolve(file), passphraseFile.map(home.root()::resolve));
      case HeldKey.InToken inToken -> TokenKey.open(inToken.location(), pin(inToken));
    };
  }

  /**
   * Writes a key into the signer's directory, encrypted with the directory's passphrase. A
   * destroyed key gets an entry without a file.
   */
  HeldKey store(Signer key, boolean isImported) throws KeyFileException {
    Path file = Path.of("keys", "validator-" + key.publicKey().brief() + ".key");
    if (key instanceof KeyPair pair) {
      KeyFile.write(
          home.root().resolve(file),
          pair,
          Passphrase.read(home.root().resolve(SignerHome.PASSPHRASE)),
          shell.random());
    }
    return new HeldKey(
        key.publicKey(), new HeldKey.InFile(file, Optional.of(SignerHome.PASSPHRASE)), isImported);
  }

  static String describe(HeldKey.Source source) {
    return switch (source) {
      case HeldKey.InFile inFile -> inFile.file().toString();
      case HeldKey.InToken inToken -> inToken.location().toString();
    };
  }

  private Passphrase pin(HeldKey.InToken key) throws KeyFileException {
    if (key.pinFile().isPresent()) {
      return Passphrase.read(home.root().resolve(key.pinFile().get()));
    }
    String given = shell.environment().getOrDefault(PIN_VARIABLE, "");
    return given.isEmpty()
        ? typed.computeIfAbsent(key.location().token(), this::prompt)
        : pin(given);
  }

  @SuppressWarnings("SystemConsoleNull") // System.console() can be null on JDK 21
  private Passphrase prompt(String token) {
    Console console = System.console();
    if (console == null || shell.terminal().isEmpty()) {
      throw OperatorError.usage(
          "Token '"
              + token
              + "' needs a PIN, and there is no terminal to ask for it. Set "
              + PIN_VARIABLE
              + ", or name a PIN file.");
    }
    char[] answer = console.readPassword("PIN of token '%s': ", token);
    return pin(answer == null ? "" : new String(answer));
  }

  private static Passphrase pin(String text) {
    try {
      return Passphrase.of(text);
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage(
          "A PIN is one line of 1 to " + Passphrase.MAX_LENGTH + " characters. Try again.");
    }
  }
}
