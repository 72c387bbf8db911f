package org.alphadelta.core.crypto;

import static com.google.common.base.Strings.lenientFormat;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKR_CRYPTOKI_ALREADY_INITIALIZED;
import static org.xipki.pkcs11.wrapper.PKCS11Constants.CKU_USER;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.xipki.pkcs11.wrapper.ModuleInfo;
import org.xipki.pkcs11.wrapper.PKCS11Exception;
import org.xipki.pkcs11.wrapper.PKCS11Module;
import org.xipki.pkcs11.wrapper.Session;
import org.xipki.pkcs11.wrapper.Slot;
import org.xipki.pkcs11.wrapper.SlotInfo;
import org.xipki.pkcs11.wrapper.StaticLogger;
import org.xipki.pkcs11.wrapper.Token;
import org.xipki.pkcs11.wrapper.TokenException;
import org.xipki.pkcs11.wrapper.TokenInfo;

/**
 * A vendor's PKCS#11 library, which leads to the keys in its tokens. A token knows nothing of
 * heights and signs any message, so the caller must guard against double signing. Thread-safe.
 *
 * <p>Every failure is an {@link OperatorError}. Exit code 2 means a wrong PIN or key. All else has
 * code 13, because modules do not agree on how they report a token that is away.
 */
public final class TokenModule {
  /** How often a missing key may restart the library under another key that signs. */
  private static final Duration SHARED_RESTART = Duration.ofSeconds(30);

  /** By real path, because a library has one state per process. */
  private static final Map<Path, TokenModule> LOADED = new HashMap<>();

  private final PKCS11Module library;
  private final PinGuard pins = new PinGuard();
  private final Map<TokenUri, Session> sessions = new HashMap<>();
  private boolean isStarted;
  private Optional<TokenUri> lastSigned = Optional.empty();
  private long sharedRestartMillis = Long.MIN_VALUE;

  private TokenModule(PKCS11Module library) {
    this.library = library;
  }

  /**
   * Loads a library, once per process.
   *
   * @param scratch a directory that is not mounted {@code noexec}, for the wrapper's own library
   */
  public static synchronized TokenModule load(Path file, Path scratch) {
    StaticLogger.setLogger(new SilentTokenLogger());
    // ipkcs11wrapper 1.0.9 unpacks its JNI library into java.io.tmpdir, and calls the platform
    // unsupported if that is mounted noexec. It reads this name only as a system property.
    System.setProperty("PKCS11_TEMP_DIR", scratch.toString());
    try {
      Path real = file.toRealPath();
      TokenModule module = LOADED.get(real);
      if (module == null) {
        module = new TokenModule(PKCS11Module.getInstance(file.toString()));
        LOADED.put(real, module);
      }
      return module;
    } catch (IOException failure) {
      throw OperatorError.notReady(
          lenientFormat(
              "Cannot load %s as a PKCS#11 module (%s). Check the module-path.",
              file, describeLoadFailure(failure)));
    } catch (LinkageError failure) {
      throw OperatorError.notReady(
          "Cannot load adn's own PKCS#11 wrapper from "
              + scratch
              + " ("
              + failure.getMessage()
              + "). It needs glibc, and free space there.");
    }
  }

  /** For a library of another kind, the wrapper's message is random bytes and not the loader's. */
  private static String describeLoadFailure(IOException failure) {
    if (failure instanceof FileSystemException) {
      return "it is missing, or not readable";
    }
    String text = String.valueOf(failure.getMessage()).strip();
    return text.contains(": ") ? text : "it is a library of another kind";
  }

  /**
   * Logs in, finds the key, and checks that its signatures are valid. Once the result has failed to
   * sign, open the key again. That is safe to repeat, also with a wrong PIN.
   *
   * @param known the key that the URI should name. The result may have another.
   */
  public synchronized Signer open(TokenUri uri, Passphrase pin, Optional<PublicKey> known) {
    if (isStarted) {
      try {
        return connect(uri, pin, known);
      } catch (OperatorError failure) {
        if (!tryAcquireLibraryRestartPermit(uri)) {
          throw failure;
        }
        finalizeLibrary(); // Some libraries look for their tokens only when they start.
      }
    }
    return connect(uri, pin, known);
  }

  private boolean tryAcquireLibraryRestartPermit(TokenUri uri) {
    if (lastSigned.orElse(uri).equals(uri)) {
      return true;
    }
    long now = MonotonicClock.system().millis();
    if (now < sharedRestartMillis) {
      return false;
    }
    sharedRestartMillis = now + SHARED_RESTART.toMillis();
    return true;
  }

  private Signer connect(TokenUri uri, Passphrase pin, Optional<PublicKey> known) {
    try {
      initializeLibrary();
      Optional.ofNullable(sessions.remove(uri)).ifPresent(TokenModule::close);
      Token token = requireMatchingToken(uri);
      TokenInfo info = token.getTokenInfo();
      Session session = token.openSession(false);
      sessions.put(uri, session);
      pins.logIn(
          info.getLabel().trim(),
          info.getSerialNumber(),
          pin,
          text -> session.login(CKU_USER, text),
          () -> token.getTokenInfo().getFlags());
      return new OpenKey(this, uri, session, new TokenKey(uri, session, known));
    } catch (TokenException failure) {
      throw unavailableError(uri, failure);
    }
  }

  private void initializeLibrary() throws PKCS11Exception {
    try {
      if (!isStarted) {
        library.initialize();
      }
    } catch (PKCS11Exception failure) {
      if (failure.getErrorCode() != CKR_CRYPTOKI_ALREADY_INITIALIZED) {
        throw failure;
      }
    }
    isStarted = true;
  }

  private void finalizeLibrary() {
    isStarted = false;
    sessions.clear();
    try {
      library.finalize(null);
    } catch (PKCS11Exception failure) {
      // The next start reports a failure that stays.
    }
  }

  private static void close(Session session) {
    try {
      session.closeSession();
    } catch (PKCS11Exception gone) {
      // The session has ended with its token.
    }
  }

  private Token requireMatchingToken(TokenUri uri) throws TokenException {
    List<Token> matching = new ArrayList<>();
    List<String> seen = new ArrayList<>();
    for (Slot slot : library.getSlotList(true)) {
      try {
        TokenInfo info = slot.getToken().getTokenInfo();
        if (info.isTokenInitialized() || !info.getLabel().isBlank()) {
          seen.add("'" + info.getLabel().trim() + "'");
          if (matches(uri, slot, info)) {
            matching.add(slot.getToken());
          }
        }
      } catch (PKCS11Exception failure) {
        seen.add("a slot that reports " + failure.getErrorName());
      }
    }
    String has = " The module has " + (seen.isEmpty() ? "none" : String.join(", ", seen)) + ".";
    if (matching.isEmpty()) {
      throw OperatorError.notReady(
          "There is no token for " + uri + "." + has + " Check that the token is present.");
    }
    if (matching.size() > 1) {
      // A guess could use up the PIN attempts of another token.
      throw OperatorError.usage(
          "Several tokens match " + uri + "." + has + " Add token=LABEL or serial=NUMBER.");
    }
    return matching.getFirst();
  }

  private boolean matches(TokenUri uri, Slot slot, TokenInfo token) throws TokenException {
    SlotInfo reader = slot.getSlotInfo();
    ModuleInfo module = library.getInfo();
    String version = module.getLibraryVersion().toString();
    return uri.matchesAttribute("token", token.getLabel())
        && uri.matchesAttribute("serial", token.getSerialNumber())
        && uri.matchesAttribute("manufacturer", token.getManufacturerID())
        && uri.matchesAttribute("model", token.getModel())
        && uri.matchesAttribute("slot-id", Long.toUnsignedString(slot.getSlotID()))
        && uri.matchesAttribute("slot-description", reader.getSlotDescription())
        && uri.matchesAttribute("slot-manufacturer", reader.getManufacturerID())
        && uri.matchesAttribute("library-description", module.getLibraryDescription())
        && uri.matchesAttribute("library-manufacturer", module.getManufacturerID())
        && (uri.matchesAttribute("library-version", version)
            || uri.matchesAttribute("library-version", version.replaceFirst("\\.0$", "")));
  }

  private synchronized Signature sign(OpenKey open, Bytes message) {
    // After a restart, the same handles may stand for another session and another key.
    if (!open.session().equals(sessions.get(open.uri()))) {
      throw OperatorError.notReady("The session of " + open.uri() + " has ended.");
    }
    try {
      Signature signature = open.key().sign(message);
      lastSigned = Optional.of(open.uri());
      return signature;
    } catch (PKCS11Exception failure) {
      lastSigned = Optional.empty();
      throw unavailableError(open.uri(), failure);
    }
  }

  private static OperatorError unavailableError(TokenUri uri, TokenException failure) {
    return OperatorError.notReady(
        "Cannot reach "
            + uri
            + ": the module reports "
            + failure.getMessage()
            + ". Check the token, and the module's own configuration.");
  }

  private record OpenKey(TokenModule module, TokenUri uri, Session session, TokenKey key)
      implements Signer {
    @Override
    public PublicKey publicKey() {
      return key.publicKey();
    }

    @Override
    public Signature sign(Bytes message) {
      return module.sign(this, message);
    }
  }
}
