package org.alphadelta.core.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Digits;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.ValidatorId;

/**
 * The key files of one validator. The first key is {@code keys/validator.key}, and is never
 * changed. Rotation number N adds {@code validator-<first key's first 8 digits>-N.key}, with the
 * same passphrase. A home that gets another first key therefore ignores the files of the old one.
 *
 * <p>From the first rotation on, a {@link PublicKeyFile} lists all keys. It keeps the first key
 * known, which names the signing states, so the files of earlier keys can be destroyed.
 *
 * <p>A new file goes into {@code keys/}. If that directory is read-only, or is another volume and
 * so may not outlast the process, it goes into {@value #SPARE_DIRECTORY}. Both are read.
 *
 * @param first the file of the first key, in the directory {@code keys} of a home
 */
public record ValidatorKeyFiles(Path first) {
  /** The directory of a home that takes new keys if {@code keys/} cannot. */
  public static final String SPARE_DIRECTORY = "rotated-keys";

  /** Returns the validator's identity, or empty if no file tells it. It needs no passphrase. */
  public Optional<ValidatorId> readIdentity() {
    return KeyFile.readPublicKey(first).map(ValidatorId::new);
  }

  /** Returns the files of the later keys, oldest first. */
  public List<Path> listRotatedFiles() {
    return readIdentity().map(this::listRotatedFiles).orElse(List.of());
  }

  /** Returns the files of the keys that followed this first key, oldest first. */
  public List<Path> listRotatedFiles(ValidatorId identity) {
    return List.copyOf(listByRotationNumber(identity).values());
  }

  /** Returns the private key files that exist, oldest first. */
  public List<Path> listExistingFiles() {
    return Stream.concat(
            Stream.of(first).filter(file -> !Files.notExists(file)), listRotatedFiles().stream())
        .toList();
  }

  /**
   * Returns the file that lists the keys: that in {@code keys/}, unless the spare one extends it.
   */
  public Path keyListFile() {
    Path usual = PublicKeyFile.pathFor(first);
    Path other = fallbackKeyDirectory().resolve(usual.getFileName());
    List<PublicKey> known = readKeyList(usual);
    List<PublicKey> more = readKeyList(other);
    return more.size() > known.size() && more.containsAll(known) ? other : usual;
  }

  /** Returns the keys in {@link #keyListFile}, or none if it is missing or unreadable. */
  public List<PublicKey> readListedKeys() {
    return readKeyList(keyListFile());
  }

  private static List<PublicKey> readKeyList(Path file) {
    try {
      return PublicKeyFile.read(file);
    } catch (KeyFileException none) {
      return List.of();
    }
  }

  /**
   * Returns the validator's public keys, oldest first, also those that are destroyed or at a remote
   * signer. It needs no passphrase. Unreadable files are left out.
   */
  public List<PublicKey> readPublicKeys() {
    List<Path> files = listExistingFiles();
    List<PublicKey> own =
        withListedKeys(
            files.stream().flatMap(file -> KeyFile.readPublicKey(file).stream()).toList());
    List<PublicKey> remote = files.isEmpty() ? readKeyList(signerKeyListFile()) : List.of();
    return own.stream().anyMatch(remote::contains)
        ? Stream.concat(remote.stream(), own.stream()).distinct().toList()
        : own;
  }

  /**
   * Returns the file in which the node notes all keys of its remote signer. A rebuilt home starts
   * with only one of them. Earlier keys cannot go into {@link #keyListFile}, whose first key names
   * the home's files.
   */
  public Path signerKeyListFile() {
    return directory().resolveSibling("state").resolve("signer-keys.pub");
  }

  /** Adds the listed keys, unless the list is that of an earlier validator of this home. */
  private List<PublicKey> withListedKeys(List<PublicKey> found) {
    List<PublicKey> listed = readListedKeys();
    return found.containsAll(listed) || (Files.exists(first) && !found.contains(listed.getFirst()))
        ? found
        : Stream.concat(listed.stream(), found.stream()).distinct().toList();
  }

  /**
   * Decrypts the keys, oldest first, up to the newest one that has a file. An earlier key without a
   * file is a {@link MissingKey}.
   *
   * @throws KeyFileException if there is no key file, or one cannot be read
   */
  public List<Signer> read(Passphrase passphrase) throws KeyFileException {
    Map<PublicKey, Signer> found = new LinkedHashMap<>();
    List<Path> later = listRotatedFiles();
    if (later.isEmpty() || !Files.notExists(first)) {
      KeyPair key = KeyFile.read(first, passphrase);
      if (readListedKeys().indexOf(key.publicKey()) > 0) {
        // As a first key, it would name other signing states than those with which it has signed.
        throw KeyFileException.unusable(
            first,
            "a rotated key",
            "the first key or no file; rename it back to "
                + fileNamePrefix(new ValidatorId(readListedKeys().getFirst()))
                + readListedKeys().indexOf(key.publicKey())
                + ".key");
      }
      found.put(key.publicKey(), key);
      later = listRotatedFiles(new ValidatorId(key.publicKey()));
    }
    for (Path file : later) {
      KeyPair key = KeyFile.read(file, passphrase);
      found.put(key.publicKey(), key);
    }
    return withListedKeys(List.copyOf(found.keySet())).reversed().stream()
        .dropWhile(key -> !found.containsKey(key))
        .map(key -> found.getOrDefault(key, new MissingKey(key)))
        .toList()
        .reversed();
  }

  /**
   * Reads the keys for a node's start, and completes their list. Their {@link
   * ValidatorKeys#rotation} stores the next key.
   *
   * @param guard takes each private key, and returns what the node may use in its place
   * @param random generates next keys
   * @param replace replaces a file atomically and durably, or throws an {@link
   *     UncheckedIOException}
   * @throws KeyFileException if any of the files cannot be read
   */
  public ValidatorKeys load(
      Path passphraseFile,
      SecureRandom random,
      BiConsumer<Path, Bytes> replace,
      UnaryOperator<Signer> guard)
      throws KeyFileException {
    ValidatorKeys keys =
        new ValidatorKeys(read(Passphrase.read(passphraseFile)).stream().map(guard).toList());
    try {
      writeKeyList(keys, replace);
    } catch (IOException e) {
      throw KeyFileException.unusable(
          keyListFile(), KeyFile.describeFailure(e), "a file that can be read and written");
    }
    keys.setRotation(() -> prepareNextKey(keys, passphraseFile, random, replace, guard));
    return keys;
  }

  private Signer prepareNextKey(
      ValidatorKeys keys,
      Path passphraseFile,
      SecureRandom random,
      BiConsumer<Path, Bytes> replace,
      UnaryOperator<Signer> guard) {
    synchronized (keys.rotation()) {
      try {
        if (keys.all().getLast().equals(keys.current())) {
          keys.add(guard.apply(readOrCreateNextKey(keys, passphraseFile, random)));
        }
        writeKeyList(keys, replace);
        return keys.all().getLast();
      } catch (KeyFileException | IOException | UncheckedIOException e) {
        throw new SignerRefused(
            Rejection.of("rotation-unavailable", "Cannot store a new key: " + e.getMessage()));
      }
    }
  }

  /** Reads the newest file if it has appeared since the start, and otherwise writes another. */
  private KeyPair readOrCreateNextKey(ValidatorKeys keys, Path passphraseFile, SecureRandom random)
      throws KeyFileException, IOException {
    Passphrase passphrase = Passphrase.read(passphraseFile);
    NavigableMap<Integer, Path> files = listByRotationNumber(keys.identity());
    if (!files.isEmpty()) {
      KeyPair newest = KeyFile.read(files.lastEntry().getValue(), passphrase);
      if (!keys.holds(newest.publicKey())) {
        return newest;
      }
    }
    String name =
        fileNamePrefix(keys.identity()) + (files.isEmpty() ? 1 : files.lastKey() + 1) + ".key";
    if (files.isEmpty()) {
      KeyFile.read(first, passphrase); // a passphrase that has changed would lock the new key away
    }
    KeyPair key = KeyPair.generate(random);
    KeyFile.write(writableDirectory().resolve(name), key, passphrase, random);
    return key;
  }

  private void writeKeyList(ValidatorKeys keys, BiConsumer<Path, Bytes> replace)
      throws IOException {
    for (Path folder : List.of(directory(), fallbackKeyDirectory())) {
      // Only the list knows the destroyed keys, so an unreadable one must not be replaced.
      Path list = folder.resolve(PublicKeyFile.pathFor(first).getFileName());
      if (Files.exists(list)) {
        try (InputStream in = Files.newInputStream(list)) {
          var unused = in.read();
        }
      }
    }
    List<PublicKey> all = withListedKeys(keys.all().stream().map(Signer::publicKey).toList());
    if (all.size() > 1 && !all.equals(readListedKeys())) {
      Path file = writableDirectory().resolve(PublicKeyFile.pathFor(first).getFileName());
      try {
        replace.accept(file, Bytes.utf8(PublicKeyFile.format(all)));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }
  }

  private Path writableDirectory() throws IOException {
    Path home = directory().resolveSibling(".").normalize();
    if (Files.isWritable(directory())
        && Files.getFileStore(directory()).equals(Files.getFileStore(home))) {
      return directory();
    }
    SyncedFiles.createPrivateDirectory(fallbackKeyDirectory());
    return fallbackKeyDirectory();
  }

  private NavigableMap<Integer, Path> listByRotationNumber(ValidatorId identity) {
    Pattern name = Pattern.compile(fileNamePrefix(identity) + "([1-9][0-9]{0,5})\\.key");
    NavigableMap<Integer, Path> found = new TreeMap<>();
    for (Path directory : List.of(fallbackKeyDirectory(), directory())) {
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

  private static String fileNamePrefix(ValidatorId identity) {
    return "validator-" + identity.hex().substring(0, 8) + "-";
  }

  private Path directory() {
    return first.toAbsolutePath().resolveSibling(".").normalize();
  }

  private Path fallbackKeyDirectory() {
    return directory().resolveSibling(SPARE_DIRECTORY);
  }
}
