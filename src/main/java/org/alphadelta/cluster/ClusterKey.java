package org.alphadelta.cluster;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import org.alphadelta.config.NodeConfig;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.crypto.KeyFile;
import org.alphadelta.crypto.KeyFileException;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.crypto.Passphrase;
import org.alphadelta.store.disk.HomeLayout;

/**
 * The key that the machines of a validator show each other. The database has its public half, so
 * that a wrong copy is one line at the start and not a machine that nobody answers.
 */
public final class ClusterKey {
  private ClusterKey() {}

  static Path file(HomeLayout home) {
    return home.nodeKey().resolveSibling("cluster.key");
  }

  /** This machine's copy; exit code 2 without one. */
  public static KeyPair read(NodeConfig config) throws KeyFileException {
    Path file = file(new HomeLayout(config.home().root()));
    if (!Files.exists(file)) {
      throw OperatorError.usage(
          file.toString(),
          "no file",
          "a copy of the one that 'adn cluster init' made on the first machine");
    }
    return KeyFile.read(file, Passphrase.read(config.passphraseFile()));
  }

  /** Makes the key where the database knows of none, and else requires that one. */
  public static void ensure(NodeConfig config, Database database, SecureRandom random)
      throws KeyFileException {
    HomeLayout home = new HomeLayout(config.home().root());
    try (Connection session = database.watch();
        PreparedStatement first =
            session.prepareStatement(
                "UPDATE seat SET epoch = epoch + 1, cluster_key = ? WHERE cluster_key = '' OR"
                    + " validator = ''")) {
      Seat seat = Database.seat(session);
      if ((seat.clusterKey().isEmpty() || seat.validator().isEmpty())
          && !Files.exists(file(home))) {
        KeyFile.write(
            file(home), KeyPair.generate(random), Passphrase.read(config.passphraseFile()), random);
      }
      PublicKey own = read(config).publicKey();
      first.setString(1, own.hex());
      first.executeUpdate();
      require(Database.seat(session), home, own);
    } catch (SQLException e) {
      throw database.failure(e);
    }
  }

  /** Exit code 2 when the others have another key. */
  static void require(Seat seat, HomeLayout home, PublicKey own) {
    if (!seat.clusterKey().equals(own.hex())) {
      throw OperatorError.usage(
          file(home).toString(),
          "key " + own.hex(),
          "the one of the other machines, " + seat.clusterKey());
    }
  }
}
