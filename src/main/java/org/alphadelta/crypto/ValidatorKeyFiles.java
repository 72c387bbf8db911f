package org.alphadelta.crypto;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Digits;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;

/**
 * The key files of one validator (ADR 122). The first key is {@code keys/validator.key}, and is
 * never changed. Rotation number N adds {@code validator-<first key's first 8 digits>-N.key}, with
 * the same passphrase. A home that gets another first key therefore ignores the files of the old
 * one.
 *
 * <p>A new file goes into {@code keys/}. If that directory is read-only, or is another volume and
 * so may not outlast the process, it goes into {@value #SPARE_DIRECTORY}. Both are read.
 *
 * @param first the file of the first key, in the directory {@code keys} of a home
 */
public record ValidatorKeyFiles(Path first) {
  /** The directory of a home that takes new keys if {@code keys/} cannot. */
  public static final String SPARE_DIRECTORY = "rotated-keys";

  /** Returns the files of the later keys, oldest first. */
  public List<Path> rotated() {
    return KeyFile.publicKey(first).map(this::rotated).orElse(List.of());
  }

  /** Returns the files of the keys that followed this first key, oldest first. */
  public List<Path> rotated(PublicKey identity) {
    return List.copyOf(numbered(identity).values());
  }

  /**
   * Returns the validator's public keys, oldest first, also if they are at a remote signer. It
   * needs no passphrase. Unreadable files are left out, and the list is empty without the first
   * key.
   */
  public List<PublicKey> publicKeys() {
    if (Files.notExists(first)) {
      try {
        return PublicKeyFile.read(PublicKeyFile.of(first));
      } catch (KeyFileException none) {
        return List.of();
      }
    }
    return Stream.concat(Stream.of(first), rotated().stream())
        .flatMap(file -> KeyFile.publicKey(file).stream())
        .toList();
  }

  /**
   * Decrypts all keys. Their {@link ValidatorKeys#rotation} stores the next key.
   *
   * @param random generates next keys; empty on a machine of a clustered validator, whose operator
   *     must put the same next key on every machine
   * @throws KeyFileException if any of the files cannot be read
   */
  public ValidatorKeys load(Path passphraseFile, Optional<SecureRandom> random)
      throws KeyFileException {
    Passphrase passphrase = Passphrase.read(passphraseFile);
    List<KeyPair> all = new ArrayList<>(List.of(KeyFile.read(first, passphrase)));
    for (Path file : numbered(all.getFirst().publicKey()).values()) {
      all.add(KeyFile.read(file, passphrase));
    }
    ValidatorKeys keys = new ValidatorKeys(all);
    keys.rotateWith(() -> prepare(keys, passphraseFile, random));
    return keys;
  }

  private Signer prepare(ValidatorKeys keys, Path passphraseFile, Optional<SecureRandom> random) {
    synchronized (keys.rotation()) {
      try {
        if (keys.all().getLast().equals(keys.current())) {
          keys.add(next(keys, passphraseFile, random));
        }
        return keys.all().getLast();
      } catch (KeyFileException | IOException | UncheckedIOException e) {
        throw new SignerRefused(
            Rejection.of("rotation-unavailable", "Cannot store a new key: " + e.getMessage()));
      }
    }
  }

  /** Reads the newest file if it has appeared since the start, and otherwise writes another. */
  private KeyPair next(ValidatorKeys keys, Path passphraseFile, Optional<SecureRandom> random)
      throws KeyFileException, IOException {
    Passphrase passphrase = Passphrase.read(passphraseFile);
    NavigableMap<Integer, Path> files = numbered(keys.identity());
    if (!files.isEmpty()) {
      KeyPair newest = KeyFile.read(files.lastEntry().getValue(), passphrase);
      if (!keys.holds(newest.publicKey())) {
        return newest;
      }
    }
    String name = prefix(keys.identity()) + (files.isEmpty() ? 1 : files.lastKey() + 1) + ".key";
    if (random.isEmpty()) {
      throw new SignerRefused(
          Rejection.of(
              "rotation-needs-key",
              "Every machine of a clustered validator needs the new key first. Run 'adn keys generate "
                  + first.resolveSibling(name)
                  + " --passphrase-file "
                  + passphraseFile
                  + "', copy that file into keys/ on the other machines and restart them. Then repeat this command."));
    }
    KeyFile.read(first, passphrase); // a passphrase that has changed would lock the new key away
    KeyPair key = KeyPair.generate(random.get());
    KeyFile.write(writableDirectory().resolve(name), key, passphrase, random.get());
    return key;
  }

  private Path writableDirectory() throws IOException {
    Path home = directory().resolveSibling(".").normalize();
    if (Files.isWritable(directory())
        && Files.getFileStore(directory()).equals(Files.getFileStore(home))) {
      return directory();
    }
    Files.createDirectories(
        spare(),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    KeyFile.syncDirectory(home);
    return spare();
  }

  private NavigableMap<Integer, Path> numbered(PublicKey identity) {
    Pattern name = Pattern.compile(prefix(identity) + "([1-9][0-9]{0,5})\\.key");
    NavigableMap<Integer, Path> found = new TreeMap<>();
    for (Path directory : List.of(spare(), directory())) {
      if (Files.isDirectory(directory)) {
        try (Stream<Path> files = Files.list(directory)) {
          for (Path file : files.toList()) {
            Matcher matcher = name.matcher(String.valueOf(file.getFileName()));
            if (matcher.matches()) {
              found.put(Digits.toInt(matcher.group(1)), file);
            }
          }
        } catch (IOException e) {
          throw new UncheckedIOException("Cannot list the keys in " + directory, e);
        }
      }
    }
    return found;
  }

  private static String prefix(PublicKey identity) {
    return "validator-" + identity.hex().substring(0, 8) + "-";
  }

  private Path directory() {
    return first.toAbsolutePath().resolveSibling(".").normalize();
  }

  private Path spare() {
    return directory().resolveSibling(SPARE_DIRECTORY);
  }
}
