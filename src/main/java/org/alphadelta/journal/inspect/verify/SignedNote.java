package org.alphadelta.journal.inspect.verify;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signature;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.core.crypto.KeyPair;

/**
 * A signed note (https://c2sp.org/signed-note). Only Ed25519 signatures are supported.
 *
 * @param text the signed text, ending with a line break
 * @param signatures the signature lines that follow the text
 */
public record SignedNote(String text, List<String> signatures) {
  private static final String SIGNATURE = "\u2014 ";
  private static final byte ED25519 = 1;
  private static final int KEY_ID = 4;

  public SignedNote {
    signatures = List.copyOf(signatures);
  }

  /**
   * Signs a text that ends with a line break.
   *
   * @param name the key's name, without spaces
   */
  public static SignedNote sign(String text, String name, KeyPair key) {
    byte[] id = keyId(name, key.publicKey());
    byte[] signature = key.sign(Bytes.utf8(text)).bytes().toArray();
    byte[] both = Arrays.copyOf(id, KEY_ID + signature.length);
    System.arraycopy(signature, 0, both, KEY_ID, signature.length);
    return new SignedNote(
        text, List.of(SIGNATURE + name + " " + Base64.getEncoder().encodeToString(both)));
  }

  /** Returns a key as {@code NAME+ID+KEY}, the form that verifiers of signed notes take. */
  public static String formatVerifierKey(String name, PublicKey key) {
    byte[] typed = new byte[1 + PublicKey.LENGTH];
    typed[0] = ED25519;
    System.arraycopy(key.bytes().toArray(), 0, typed, 1, PublicKey.LENGTH);
    return name
        + "+"
        + Bytes.of(keyId(name, key)).hex()
        + "+"
        + Base64.getEncoder().encodeToString(typed);
  }

  /**
   * Returns the key in the output of {@link #formatVerifierKey}.
   *
   * @throws IllegalArgumentException if the text has any other form
   */
  public static PublicKey parseVerifierKey(String verifierKey) {
    String[] parts = verifierKey.split("\\+", 3);
    byte[] typed = decodeBase64OrEmpty(parts[parts.length - 1]);
    if (typed.length == 1 + PublicKey.LENGTH) {
      PublicKey key = new PublicKey(Bytes.of(Arrays.copyOfRange(typed, 1, typed.length)));
      if (formatVerifierKey(parts[0], key).equals(verifierKey)) {
        return key;
      }
    }
    throw new IllegalArgumentException("not a verifier key");
  }

  /** Parses a sequence of notes. Their texts must not contain empty lines. */
  public static List<SignedNote> parse(List<String> lines) {
    List<SignedNote> notes = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    List<String> signatures = new ArrayList<>();
    for (String line : lines) {
      if (line.startsWith(SIGNATURE)) {
        signatures.add(line);
      } else {
        if (!signatures.isEmpty()) {
          notes.add(new SignedNote(text.toString(), signatures));
          text.setLength(0);
          signatures.clear();
        }
        if (!line.isEmpty()) {
          text.append(line).append('\n');
        }
      }
    }
    notes.add(new SignedNote(text.toString(), signatures));
    return notes;
  }

  public boolean isSignedBy(String name, PublicKey key, SignatureVerifier verifier) {
    byte[] id = keyId(name, key);
    return signatures.stream()
        .filter(line -> line.startsWith(SIGNATURE + name + " "))
        .map(line -> decodeBase64OrEmpty(line.substring(line.lastIndexOf(' ') + 1)))
        .filter(both -> both.length == KEY_ID + Signature.LENGTH)
        .filter(both -> Arrays.equals(both, 0, KEY_ID, id, 0, KEY_ID))
        .map(both -> new Signature(Bytes.of(Arrays.copyOfRange(both, KEY_ID, both.length))))
        .anyMatch(signature -> verifier.verify(key, Bytes.utf8(text), signature));
  }

  private static byte[] decodeBase64OrEmpty(String base64) {
    try {
      return Base64.getDecoder().decode(base64);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }

  private static byte[] keyId(String name, PublicKey key) {
    byte[] prefix = (name + "\n").getBytes(StandardCharsets.UTF_8);
    return Arrays.copyOf(
        Sha256.plain(Bytes.of(prefix), Bytes.of(ED25519), key.bytes()).bytes().toArray(), KEY_ID);
  }

  @Override
  public String toString() {
    return text + "\n" + String.join("\n", signatures) + "\n";
  }
}
