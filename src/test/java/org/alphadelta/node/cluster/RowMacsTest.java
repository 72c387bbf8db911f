package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.KeyPair;
import org.junit.jupiter.api.Test;

class RowMacsTest {
  private static final Bytes CONTENT = Bytes.utf8("content");
  private static final FileKey FILE = new FileKey.SigningFile("origin");

  private final RowMacs macs = new RowMacs(Machine.CLUSTER_KEY);

  @Test
  void noMacFitsAnotherRowOrAnotherCluster() {
    RowMacs other = new RowMacs(KeyPair.ofSeed(Bytes.ofHex("ef".repeat(32))));
    assertThat(
            Stream.of(
                    macs.ofRecord("node", 1, 11, CONTENT),
                    other.ofRecord("node", 1, 11, CONTENT),
                    macs.ofRecord("audit", 1, 11, CONTENT),
                    macs.ofRecord("node", 11, 1, CONTENT),
                    macs.ofRecord("node", 2, 11, CONTENT),
                    macs.ofRecord("node", 1, 12, CONTENT),
                    macs.ofRecord("node", 1, 11, Bytes.EMPTY),
                    macs.ofFile(FILE, Optional.empty(), List.of(CONTENT)),
                    macs.ofFile(FILE, Optional.of("1"), List.of(CONTENT)),
                    macs.ofFile(FILE, Optional.empty(), List.of(CONTENT, CONTENT)),
                    macs.ofFile(
                        new FileKey.SigningFile("retired"), Optional.empty(), List.of(CONTENT)))
                .map(Bytes::of))
        .doesNotHaveDuplicates();
  }

  /** Later releases must read these rows. Python's module hmac computed the value. */
  @Test
  void theMacOfARecordNeverChanges() {
    assertThat(Bytes.of(macs.ofRecord("node", 0, 1, CONTENT)).hex())
        .isEqualTo("7d0d75983441d910e19e21a394e67cd952a68ee072fa5f304922591e34e54e6d");
  }
}
