package org.alphadelta.journal.inspect.verify;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.journal.JournalRecord;
import org.alphadelta.journal.inspect.Histories;
import org.alphadelta.journal.inspect.read.Finding;
import org.alphadelta.journal.inspect.read.Forgery;
import org.alphadelta.journal.inspect.read.RecordSource;
import org.junit.jupiter.api.Test;

class JournalStreamCheckpointTest {
  private static final List<JournalRecord> RECORDS = Histories.records();
  private static final List<JournalStreamCheckpoint> ALL =
      JournalStreamCheckpoint.of(RecordSource.of(RECORDS));

  /** The example of the reference implementation, golang.org/x/mod/sumdb/note. */
  @Test
  void signsNotesLikeTheReferenceImplementation() {
    byte[] typeAndSeed = Base64.getDecoder().decode("AYEKFALVFGyNhPJEMzD1QIDr+Y7hfZx09iUvxdXHKDFz");
    KeyPair key = KeyPair.ofSeed(Bytes.of(typeAndSeed).slice(1, typeAndSeed.length));
    String text =
        "If you think cryptography is the answer to your problem,\n"
            + "then you don't know what your problem is.\n";
    SignedNote note = SignedNote.sign(text, "PeterNeumann", key);
    assertThat(note)
        .hasToString(
            text
                + "\n"
                + "\u2014 PeterNeumann"
                + " x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=\n");
    String verifierKey = "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW";
    assertThat(SignedNote.formatVerifierKey("PeterNeumann", key.publicKey()))
        .isEqualTo(verifierKey);
    assertThat(SignedNote.parseVerifierKey(verifierKey)).isEqualTo(key.publicKey());
    assertThat(note.isSignedBy("PeterNeumann", key.publicKey(), Ed25519.verifier())).isTrue();
    assertThat(note.isSignedBy("EnochRoot", key.publicKey(), Ed25519.verifier())).isFalse();
    SignedNote changed = new SignedNote(text.replace("know", "see"), note.signatures());
    assertThat(changed.isSignedBy("PeterNeumann", key.publicKey(), Ed25519.verifier())).isFalse();
  }

  @Test
  void everyStreamsCheckpointSurvivesFormattingAndSigning() {
    assertThat(ALL)
        .extracting(JournalStreamCheckpoint::stream)
        .containsExactly("evidence-alpha", "genesis", "governor", "ratifier");
    KeyPair key = KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH]));
    StringBuilder file = new StringBuilder();
    // A file may hold several notes.
    ALL.forEach(one -> file.append(JournalStreamCheckpoint.sign(List.of(one), key)));
    List<SignedNote> read = SignedNote.parse(file.toString().lines().toList());
    assertThat(read.stream().flatMap(note -> JournalStreamCheckpoint.parse(note.text()).stream()))
        .containsExactlyElementsOf(ALL);
    assertThat(JournalStreamCheckpoint.parse(JournalStreamCheckpoint.sign(ALL, key).text()))
        .isEqualTo(ALL);
  }

  @Test
  void aCheckpointAllowsOnlyAppending() {
    JournalStreamCheckpoint governor = ALL.get(2);
    assertThat(governor.size()).isEqualTo(14);
    assertThat(missing(governor, RECORDS)).isEmpty();
    List<JournalRecord> fewer = new ArrayList<>(RECORDS);
    fewer.removeIf(record -> record.sequence() == 14);
    assertThat(missing(governor, fewer)).contains(Finding.Kind.ROLLED_BACK);
    JournalStreamCheckpoint before = JournalStreamCheckpoint.of(RecordSource.of(fewer)).get(2);
    assertThat(before.size()).isEqualTo(13);
    assertThat(missing(before, RECORDS)).isEmpty();
    for (int sequence : List.of(1, 7, 14)) {
      assertThat(missing(governor, without(sequence)))
          .as("rewritten from " + sequence + " on")
          .isPresent();
    }
    assertThat(missing(governor, List.of())).contains(Finding.Kind.ROLLED_BACK);
  }

  /**
   * Returns a forged journal with one record removed, the rest relinked, and one record appended.
   */
  private static List<JournalRecord> without(int sequence) {
    List<JournalRecord> governor = new ArrayList<>();
    RECORDS.stream().filter(r -> r.stream().equals("governor")).forEach(governor::add);
    governor.remove(sequence - 1);
    governor.add(governor.get(0));
    return Forgery.relinked(governor);
  }

  private static Optional<Finding.Kind> missing(
      JournalStreamCheckpoint known, List<JournalRecord> journal) {
    return known.checkAgainst(RecordSource.of(journal)).map(Finding::kind);
  }
}
