package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signature;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.FileSignState;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates a database of an earlier schema, whose holder was not stopped. */
class SchemaMigrationIT extends OnPostgres {
  @TempDir private Path directory;

  private static OwnMessage prevote(Optional<Hash> block) {
    return new OwnMessage.OfVote(
        new SignedVote(
            new Vote(VoteType.PREVOTE, 5, 0, block, Machine.VALIDATOR.firstKey()),
            Signature.of(new byte[Signature.LENGTH])));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void fencesTheOldHolderAndBlessesNoRestore(boolean restored) throws Exception {
    Path released = Files.createDirectory(directory.resolve("released"));
    Path all = Path.of("src", "main", "resources", Schema.MIGRATIONS);
    for (String name : new FileDisk().list(all, file -> file.matches("V[1-6]__.*"))) {
      Files.copy(all.resolve(name), released.resolve(name));
    }
    server().dropSchema();
    migrate("filesystem:" + released);
    Machine next = new Machine(directory, "m2", server().port());
    Sessions sessions = next.database().sessions();
    try (Connection old = DriverManager.getConnection(sessions.url(), sessions.loginProperties())) {
      Sql.execute(
          old,
          "UPDATE seat SET epoch = 1, token = 't', holder = 'm1', timeline = '00000001',"
              + " server = server_id(), validator = ?",
          Machine.VALIDATOR.hex());
      Sql.execute(old, "SET adn.seat = '1:t'");
      Sql.execute(old, "INSERT INTO machine (name, process, seen_at) VALUES ('m1', 'p', now())");
      HomeLayout home = new HomeLayout(directory.resolve("m1"));
      FileSignState signer =
          new FileSignState(new FileDisk(), home, Machine.CHAIN, Machine.VALIDATOR);
      signer.create();
      signer.update(record -> record.withSigned(prevote(Optional.empty())));
      Path state = home.signState(Machine.CHAIN, Machine.VALIDATOR);
      LocalCopies copies = new LocalCopies(new FileDisk(), home);
      var change =
          SharedStore.Change.ofWholeFile(
              Bytes.of(Files.readAllBytes(state)), copies.readSignPosition(state));
      var pieces = change.blocks().headMap(change.blocks().lastKey());
      Sql.execute(
          old,
          "SELECT write_file(?, ?, ?, ?, 0, true, ?, ?)",
          change.size(),
          change.position().orElseThrow(),
          change.blocks().lastEntry().getValue().toArray(),
          copies.databaseNameOf(state),
          pieces.keySet().stream().mapToInt(number -> number).toArray(),
          pieces.values().stream().map(Bytes::toArray).toArray(byte[][]::new));
      assertThatThrownBy(next::look).hasMessageContaining("adn cluster schema");
      if (restored) {
        server().saveDump();
        server().restoreDump();
      }

      migrate(Schema.MIGRATIONS);

      assertThatThrownBy(() -> Sql.execute(old, "UPDATE file SET version = 9"))
          .hasMessageContaining("the seat is at epoch");
    }
    assertThat(next.look().isServerCheckedForRollback()).isEqualTo(!restored);
    assertThat(next.look().machines())
        .as("blocks are kept for it")
        .singleElement()
        .returns(1L, MachineRow::beat);
    assertThatThrownBy(
            () ->
                next.signs(new HeldSeat(next.watch(), next.look().seat(), next.database().macs())))
        .hasMessageContaining("no valid MAC");
  }
}
