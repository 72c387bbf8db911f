package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.store.chain.ChainPointer;
import org.alphadelta.store.disk.FileDisk;
import org.alphadelta.store.disk.HomeLayout;
import org.alphadelta.store.leveldb.LevelEngine;
import org.iq80.leveldb.DB;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose block 5 is damaged under a correct LevelDB checksum, as a compaction leaves it. */
class DamagedBlocksIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void refusesTheBlockAndStops(boolean nativeEngine) throws IOException {
    try (SoleValidator sole = SoleValidator.used(directory)) {
      HomeLayout home = new HomeLayout(sole.home());
      Path blocks =
          home.blocks(new ChainPointer(new FileDisk(), home).read().orElseThrow(), ChainKind.ALPHA);
      try (DB db = LevelEngine.NATIVE.open(blocks)) {
        byte[] key = ByteBuffer.allocate(1 + Long.BYTES).put((byte) 'b').putLong(5).array();
        byte[] block = db.get(key);
        block[block.length / 2] ^= 1;
        db.put(key, block);
      }
      assertThat(Adn.run("journal", "verify", "--home", sole.home().toString()).exitCode())
          .isEqualTo(ExitCode.NO);

      Adn.RunningNode node = sole.startOn(nativeEngine ? LevelEngine.NATIVE : LevelEngine.JAVA);
      sole.until("/network/alpha/block/4", answer -> answer.status() == 200);
      SoleValidator.Answer refused = sole.get("/network/alpha/block/5");

      assertThat(refused.status()).isEqualTo(500);
      assertThat(refused.body().path("code").asText()).isEqualTo("store-damaged");
      assertThat(node.awaitEnd()).isEqualTo(ExitCode.SAFETY_STOP);
      assertThat(node.log().lines().filter(line -> line.contains("safety stop")))
          .singleElement()
          .asString()
          .contains(blocks.toString(), "block 5");
    }
  }
}
