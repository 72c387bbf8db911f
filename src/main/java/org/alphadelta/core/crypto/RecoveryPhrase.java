package org.alphadelta.core.crypto;

import static com.google.common.base.Preconditions.checkArgument;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Sha256;
import org.bouncycastle.util.BigIntegers;

/**
 * An English BIP-39 mnemonic with a valid checksum. Neither {@code toString} nor an exception shows
 * any of its words.
 */
public final class RecoveryPhrase {
  /** The phrase of the accounts of {@code adn testnet up}, which Hardhat and Anvil use too. */
  public static final String WELL_KNOWN =
      "test test test test test test test test test test test junk";

  /** The file bip-0039/english.txt of the standard (MIT licence). */
  static final List<String> WORDS = readWordList();

  private static final int BITS_PER_WORD = 11;
  private static final int NEW_ENTROPY_BYTES = 32;
  private static final int ITERATIONS = 2048;
  private static final int SEED_BITS = 512;

  /** Some editors begin a file with a byte order mark. */
  private static final Splitter SPACES =
      Splitter.on(CharMatcher.whitespace().or(CharMatcher.is('\uFEFF'))).omitEmptyStrings();

  private final String sentence;

  /** Encodes the entropy, followed by one bit of its hash for every four bytes. */
  private RecoveryPhrase(byte[] entropy) {
    int checksumBits = entropy.length / 4;
    int hash = Byte.toUnsignedInt(Sha256.plain(Bytes.of(entropy)).bytes().toArray()[0]);
    BigInteger bits =
        new BigInteger(1, entropy)
            .shiftLeft(checksumBits)
            .or(BigInteger.valueOf(hash >> (Byte.SIZE - checksumBits)));
    List<String> words = new ArrayList<>();
    for (int i = 3 * checksumBits - 1; i >= 0; i--) {
      words.add(WORDS.get(bits.shiftRight(i * BITS_PER_WORD).intValue() & (WORDS.size() - 1)));
    }
    this.sentence = String.join(" ", words);
  }

  /** Returns a new phrase of 24 words. */
  public static RecoveryPhrase generate(SecureRandom random) {
    byte[] entropy = new byte[NEW_ENTROPY_BYTES];
    random.nextBytes(entropy);
    return new RecoveryPhrase(entropy);
  }

  /**
   * Parses a phrase. Capitals and the white space around the words do not change its keys.
   *
   * @throws IllegalArgumentException if the number of words, a word or the checksum is wrong
   */
  public static RecoveryPhrase parse(String text) {
    List<String> words = SPACES.splitToList(normalize(text).toLowerCase(Locale.ROOT));
    checkArgument(
        List.of(12, 15, 18, 21, 24).contains(words.size()),
        "The phrase has %s words, but must have 12, 15, 18, 21 or 24. Give all words and nothing else.",
        words.size());
    BigInteger bits = BigInteger.ZERO;
    for (int i = 0; i < words.size(); i++) {
      int index = WORDS.indexOf(words.get(i));
      checkArgument(
          index >= 0,
          "Word %s of the phrase is not in BIP-39's English list. Check its spelling.",
          i + 1);
      bits = bits.shiftLeft(BITS_PER_WORD).or(BigInteger.valueOf(index));
    }
    int checksumBits = words.size() / 3;
    RecoveryPhrase phrase =
        new RecoveryPhrase(
            BigIntegers.asUnsignedByteArray(4 * checksumBits, bits.shiftRight(checksumBits)));
    checkArgument(
        phrase.sentence.equals(String.join(" ", words)),
        "The phrase's checksum is wrong. Check each word, and their order.");
    return phrase;
  }

  public boolean isWellKnown() {
    return sentence.equals(WELL_KNOWN);
  }

  /** Derives a key. Every BIP-39 passphrase is valid, and gives other keys. */
  public KeyPair deriveKey(Optional<Passphrase> passphrase, DerivationPath path) {
    String salt = "mnemonic" + passphrase.map(p -> new String(p.characters())).orElse("");
    PBEKeySpec spec =
        new PBEKeySpec(
            sentence.toCharArray(), normalize(salt).getBytes(UTF_8), ITERATIONS, SEED_BITS);
    try {
      return path.derive(
          SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(spec).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK does not support PBKDF2", e);
    }
  }

  /** Writes the words durably and unencrypted into a new file that only its owner can read. */
  public void write(Path file) throws IOException {
    SyncedFiles.create(file, (sentence + "\n").getBytes(UTF_8), true);
  }

  private static String normalize(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFKD);
  }

  private static List<String> readWordList() {
    try {
      return List.copyOf(
          Resources.readLines(
              Resources.getResource(RecoveryPhrase.class, "bip39-english.txt"), UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public String toString() {
    return "recovery phrase (not shown)";
  }
}
