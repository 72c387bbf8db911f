package org.alphadelta.app.disk;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.alphadelta.app.Adn;
import org.alphadelta.app.SoleValidator;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Header;
import org.alphadelta.storage.chain.ChainPointer;
import org.alphadelta.storage.chain.StoreFiles;
import org.alphadelta.storage.chain.StoredBlocks;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose block 5 has a flipped bit in its segment. */
class DamagedBlocksIT {
  /** A record begins with its frame and the length of its header. */
  private static final int BYTES_BEFORE_HEADER = 17;

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusesTheBlockAndStops(boolean nativeEngine) throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      Path blocks =
          home.blocks(new ChainPointer(new FileDisk(), home).read().orElseThrow(), ChainKind.ALPHA);
      Path segment = new StoreFiles(blocks).segments().resolve("000000000001.blocks");
      byte[] bytes = Files.readAllBytes(segment);
      Header next = Iterables.getOnlyElement(StoredBlocks.readHeaders(blocks, Set.of(6L)).values());
      bytes[Bytes.indexOf(bytes, next.canonical().toArray()) - BYTES_BEFORE_HEADER - 1] ^= 1;
      Files.write(segment, bytes);
      assertThat(Adn.run("journal", "verify", "--home", sole.home().toString()).exitCode())
          .isEqualTo(ExitCode.NO);

      Adn.RunningNode node = sole.startOn(nativeEngine ? LevelEngine.NATIVE : LevelEngine.JAVA);
      sole.until("/network/alpha/block/4", answer -> answer.status() == 200);
      SoleValidator.Answer refused = sole.get("/network/alpha/block/5");

      assertThat(refused.status()).isEqualTo(500);
      assertThat(refused.body().path("code").asString()).isEqualTo("store-damaged");
      assertThat(node.awaitEnd()).isEqualTo(ExitCode.SAFETY_STOP);
      assertThat(node.log().lines().filter(line -> line.contains("safety stop")))
          .singleElement()
          .asString()
          .contains(blocks.toString(), "block 5");
    }
  }
}
