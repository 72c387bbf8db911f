package org.alphadelta.signer.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Rejection;
import org.alphadelta.signer.policy.Permission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SignerLogTest {
  @TempDir private Path directory;

  private SignerLog log() {
    return new SignerLog(SignerHome.of(directory));
  }

  @Test
  void aFloodIsCountedAndHidesNoOtherRefusal() throws IOException {
    RefusalLog refusals = new RefusalLog(log().home(), () -> 0);
    for (int height = 0; height < 500; height++) {
      refusals.add(Rejection.of("flood", "height " + height));
    }
    refusals.add(Rejection.of("rare", "once"));
    refusals.flush();

    assertThat(log().readEntries())
        .hasSize(RefusalLog.MAX_TEXTS + 3)
        .anyMatch(entry -> entry.text().equals("once"));
    assertThat(log().readEntries().stream().mapToLong(SignerLog.Entry::count).sum()).isEqualTo(501);
  }

  @Test
  void refusalsTakeLimitedSpaceAndPushNoApprovalOut() throws IOException {
    Files.createFile(directory.resolve("signer.conf"));
    log().appendDecision(SignerLog.Event.APPROVED, Permission.forExactBytes(Bytes.EMPTY, "kept"));
    for (String text : List.of("first", "second")) {
      try (RandomAccessFile full =
          new RandomAccessFile(directory.resolve("log/refusals").toFile(), "rw")) {
        full.setLength(SignerLog.MAX_REFUSAL_BYTES);
      }
      log().appendRefusal("code", text, 1);
    }
    assertThat(directory.resolve("log").toFile().list()).hasSize(3);
    Files.delete(directory.resolve("log/refusals.old"));
    assertThat(log().readEntries())
        .extracting(SignerLog.Entry::text)
        .containsExactlyInAnyOrder("kept", "second");
  }

  @Test
  void aQuotedTextCannotForgeALine() throws IOException {
    log().appendRefusal("code", "x\n@1\tAPPROVED\t1\tid\tforged\u001b[2J", 1);
    assertThat(log().readEntries())
        .extracting(SignerLog.Entry::event)
        .containsExactly(SignerLog.Event.REFUSED);
    assertThat(log().readEntries().getFirst().text()).contains("forged?");
  }
}
