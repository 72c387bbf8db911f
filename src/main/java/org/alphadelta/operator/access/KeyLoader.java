package org.alphadelta.operator.access;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signer;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.core.crypto.TokenModule;
import org.alphadelta.core.crypto.TokenUri;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.ReopeningKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.storage.disk.Volumes;
import org.alphadelta.storage.leveldb.NativeLibrary;

/** Loads and stores the private keys of a signer. Thread-safe. */
public final class KeyLoader {
  public static final String PIN_VARIABLE = "ADN_SIGNER_PIN";

  private final SignerHome home;
  private final OperatorShell shell;

  /** The PINs that were typed, by token. */
  private final Map<String, Passphrase> typed = new ConcurrentHashMap<>();

  private final Map<Path, TokenModule> modules = new ConcurrentHashMap<>();

  /** {@code shell} supplies the PIN of a token whose URI names no PIN file. */
  public KeyLoader(SignerHome home, OperatorShell shell) {
    this.home = home;
    this.shell = shell;
  }

  /**
   * Loads a key. Fails with exit code 2 if the PIN is wrong, or its file or token now holds another
   * key. A key whose token is away refuses to sign until the token is back.
   */
  public Signer load(HeldKey key) throws KeyFileException {
    return key.source() instanceof HeldKey.InToken held
        ? new ReopeningKey(
            key.publicKey(),
            held.uri().formatTokenPart(),
            () -> loadAndVerify(key),
            MonotonicClock.system())
        : loadAndVerify(key);
  }

  /** Loads whichever key a file or a token holds. It may ask for a PIN. */
  public Signer load(HeldKey.Source source) throws KeyFileException {
    return load(source, Optional.empty());
  }

  private Signer load(HeldKey.Source source, Optional<PublicKey> known) throws KeyFileException {
    return switch (source) {
      case HeldKey.InFile(Path file, Optional<Path> passphraseFile) ->
          KeyFile.readPlainOrEncrypted(
              home.root().resolve(file), passphraseFile.map(home.root()::resolve));
      case HeldKey.InToken(TokenUri uri) -> {
        Passphrase pin = obtainPin(uri); // first, so that a prompt appears at the start
        yield loadModule(home.root().resolve(uri.module())).open(uri, pin, known);
      }
    };
  }

  /** Loads a key at once. Fails with exit code 2 if its file or token holds another key. */
  public Signer loadAndVerify(HeldKey key) throws KeyFileException {
    Signer signer = load(key.source(), Optional.of(key.publicKey()));
    if (!signer.publicKey().equals(key.publicKey())) {
      throw OperatorError.usage(
          describe(key.source()),
          "the key " + signer.publicKey().hex(),
          key.publicKey().hex() + " as in signer.conf");
    }
    return signer;
  }

  private TokenModule loadModule(Path library) {
    if (!modules.containsKey(library)) {
      Path spare = Volumes.nearestExisting(home.root()); // 'init' creates the directory later
      Predicate<Path> loader =
          folder -> {
            modules.put(library, TokenModule.load(library, folder));
            return true;
          };
      if (!NativeLibrary.unpack(loader, spare)) {
        throw OperatorError.notReady(
            "Cannot unpack adn's own PKCS#11 wrapper: the temporary directory and "
                + spare
                + " are mounted noexec, or are not writable. Name another directory with ADN_JAVA_OPTS=-Djava.io.tmpdir=DIR.");
      }
    }
    return Objects.requireNonNull(modules.get(library));
  }

  /**
   * Writes a key into the signer's directory, encrypted with the directory's passphrase. A
   * destroyed key gets an entry without a file.
   */
  public HeldKey store(Signer key) throws KeyFileException {
    Path file = Path.of("keys", "validator-" + key.publicKey().brief() + ".key");
    if (key instanceof KeyPair pair) {
      KeyFile.write(
          home.root().resolve(file),
          pair,
          Passphrase.read(home.root().resolve(SignerHome.PASSPHRASE)),
          shell.random());
    }
    return new HeldKey(
        key.publicKey(), new HeldKey.InFile(file, Optional.of(SignerHome.PASSPHRASE)));
  }

  /** A file that another signer has stored, and that was copied here, has this one's passphrase. */
  public HeldKey.Source recognizeOwnFile(HeldKey.Source source) {
    Path root = home.layout().root();
    return source instanceof HeldKey.InFile(Path file, Optional<Path> passphraseFile)
            && passphraseFile.isEmpty()
            && root.resolve("keys").equals(file.normalize().getParent())
        ? new HeldKey.InFile(root.relativize(file.normalize()), Optional.of(SignerHome.PASSPHRASE))
        : source;
  }

  /** Returns the key's path or token URI, for a message. */
  public static String describe(HeldKey.Source source) {
    return switch (source) {
      case HeldKey.InFile inFile -> inFile.file().toString();
      case HeldKey.InToken inToken -> inToken.uri().toString();
    };
  }

  private Passphrase obtainPin(TokenUri key) throws KeyFileException {
    if (key.pinFile().isPresent()) {
      return Passphrase.read(home.root().resolve(key.pinFile().get()));
    }
    String given = shell.environment().getOrDefault(PIN_VARIABLE, "");
    return given.isEmpty()
        ? typed.computeIfAbsent(
            key.formatTokenPart() + key.module(), unused -> promptForPin(key.formatTokenPart()))
        : parsePin(given);
  }

  private Passphrase promptForPin(String token) {
    Optional<String> answer = shell.askSecret("PIN of token '" + token + "':");
    if (answer.isEmpty()) {
      throw OperatorError.usage(
          "Token '"
              + token
              + "' needs a PIN, and there is no terminal to ask for it. Set "
              + PIN_VARIABLE
              + ", or add pin-source=FILE to the URI.");
    }
    return parsePin(answer.get());
  }

  private static Passphrase parsePin(String text) {
    Optional<String> problem = ProcessText.findEncodingProblem(text);
    if (problem.isPresent()) {
      throw OperatorError.usage("The PIN was not tried: " + problem.get() + ".");
    }
    try {
      return Passphrase.of(text);
    } catch (IllegalArgumentException malformed) {
      throw OperatorError.usage(
          "A PIN is one line of 1 to " + Passphrase.MAX_LENGTH + " characters. Try again.");
    }
  }
}
