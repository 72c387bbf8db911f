package org.alphadelta.cli.journal;

import static com.google.common.base.Strings.lenientFormat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.InputFile;
import org.alphadelta.config.Home;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.inspect.read.Finding;
import org.alphadelta.inspect.verify.Checkpoint;
import org.alphadelta.inspect.verify.SignedNote;

/**
 * Reads a file written by {@code adn journal checkpoint}, which holds a signed hash of each journal
 * stream. Checks that a journal still matches those hashes.
 */
final class CheckpointFile {
  private static final long MAX_BYTES = 64 * 1024;

  private CheckpointFile() {}

  /**
   * Returns the key that must have signed a journal checkpoint. This is {@code --node-key} if
   * given, and otherwise the node key in the home directory.
   */
  static PublicKey key(Optional<String> named, Optional<Home> of) {
    try {
      return named
          .map(PublicKey::ofHex)
          .or(() -> of.flatMap(home -> KeyFile.publicKey(home.nodeKey())))
          .orElseThrow(
              () ->
                  OperatorError.usage(
                      "Give --node-key with the public key of the node that signed the checkpoint."));
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(
          "--node-key: '" + named.orElse("") + "' is not 64 hexadecimal digits.");
    }
  }

  /**
   * Reads the checkpoint of one journal stream from a file. Fails with exit code 3 unless the file
   * has a checkpoint of that stream signed by {@code key}.
   */
  static Checkpoint of(Path file, PublicKey key, String stream) throws IOException {
    return notes(file).stream()
        .map(note -> Map.entry(note, checkpoint(file, note)))
        .filter(known -> known.getValue().stream().equals(stream))
        .filter(
            known -> known.getKey().isSignedBy(known.getValue().origin(), key, Ed25519.verifier()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElseThrow(
            () ->
                OperatorError.no(
                    lenientFormat(
                        "%s has no checkpoint of stream %s signed by %s. Create one with 'adn"
                            + " journal checkpoint'.",
                        file, stream, key)));
  }

  private static List<SignedNote> notes(Path file) throws IOException {
    // Editors and mail programs add byte order marks and blanks. No line of a checkpoint has them.
    String text = InputFile.bytes(file, MAX_BYTES).utf8().replace("\uFEFF", "");
    return SignedNote.parse(
        text.lines().map(String::strip).filter(line -> !line.startsWith("#")).toList());
  }

  static List<Finding> compare(Path file, PublicKey key, Journal journal) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (SignedNote note : notes(file)) {
      Checkpoint checkpoint = checkpoint(file, note);
      if (note.isSignedBy(checkpoint.origin(), key, Ed25519.verifier())) {
        checkpoint.missingIn(journal.source()).ifPresent(findings::add);
      } else {
        String what = "the checkpoint of " + checkpoint.stream() + " is not signed by " + key;
        findings.add(Finding.of(Finding.Kind.DAMAGED, file, 0, what));
      }
    }
    return findings;
  }

  private static Checkpoint checkpoint(Path file, SignedNote note) {
    try {
      return Checkpoint.parse(note.text());
    } catch (IllegalArgumentException e) {
      throw OperatorError.no(
          file + " is not a checkpoint file. Create one with 'adn journal checkpoint'.");
    }
  }
}
