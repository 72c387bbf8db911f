package org.alphadelta.operator.forensics;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.journal.Streams;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.verify.JournalStreamCheckpoint;
import org.alphadelta.journal.inspect.verify.SignedNote;
import org.alphadelta.operator.access.InputFile;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * Reads a file written by {@code adn journal checkpoint}, which holds a signed hash of each journal
 * stream. Checks that a journal still matches those hashes.
 */
final class JournalCheckpointFile {
  private static final int MAX_BYTES = 4 << 20;

  private JournalCheckpointFile() {}

  /**
   * Returns the key that must have signed a journal checkpoint. This is {@code --node-key} if
   * given, and otherwise the node key in the home directory.
   */
  static PublicKey resolveSignerKey(Optional<String> named, Optional<HomeLayout> of) {
    try {
      return named
          .map(
              text ->
                  text.contains("+") ? SignedNote.parseVerifierKey(text) : PublicKey.ofHex(text))
          .or(() -> of.flatMap(home -> KeyFile.readPublicKey(home.nodeKey())))
          .orElseThrow(
              () ->
                  OperatorError.usage(
                      "Give --node-key with the public key of the node that signed the checkpoint."));
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(
          "--node-key: '"
              + named.orElse("")
              + "' is neither a verifier key nor 64 hexadecimal digits.");
    }
  }

  /** Returns the file's notes. An operator may append each new checkpoint to one file. */
  private static List<SignedNote> readNotes(Path file) throws IOException {
    // Files that were joined have a byte order mark in the middle.
    return SignedNote.parse(
        InputFile.readText(file, MAX_BYTES)
            .lines()
            .map(CharMatcher.whitespace().or(CharMatcher.is('\uFEFF'))::trimFrom)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList());
  }

  static List<Finding> compare(Path file, PublicKey key, Journal journal) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (SignedNote note : readNotes(file)) {
      if (isSigned(file, note, key)) {
        JournalStreamCheckpoint.locate(parseCheckpoints(file, note), journal.source())
            .forEach(one -> compareStream(one, journal).ifPresent(findings::add));
      } else {
        String what = "the checkpoint is not signed by " + key;
        findings.add(Finding.of(Finding.Kind.DAMAGED, file, 0, what));
      }
    }
    return findings;
  }

  /** Anybody can claim that an audit was too long for a dump, so that never passes as intact. */
  private static Optional<Finding> compareStream(JournalStreamCheckpoint saved, Journal journal) {
    if (Streams.isEarlier(saved.stream()) && journal.lacksEarlier()) {
      return Optional.of(
          Finding.of(
              Finding.Kind.UNKNOWN,
              "the checkpoint cannot be compared without the events from before the handover"));
    }
    return journal.omitsStream(saved.stream())
        ? Optional.of(
            Finding.of(
                Finding.Kind.UNKNOWN,
                "this dump lacks the audit, so compare the checkpoint with the home or an export"))
        : saved.checkAgainst(journal.source());
  }

  private static boolean isSigned(Path file, SignedNote note, PublicKey key) {
    return note.isSignedBy(
        parseCheckpoints(file, note).getFirst().origin(), key, Ed25519.verifier());
  }

  private static List<JournalStreamCheckpoint> parseCheckpoints(Path file, SignedNote note) {
    try {
      return JournalStreamCheckpoint.parse(note.text());
    } catch (IllegalArgumentException e) {
      throw OperatorError.usage(
          file + " is not a checkpoint file. Create one with 'adn journal checkpoint'.");
    }
  }
}
