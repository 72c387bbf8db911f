package org.alphadelta.node.cluster;

import static com.google.common.base.Strings.lenientFormat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.crypto.KeyFile;
import org.alphadelta.core.crypto.KeyFileException;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.Passphrase;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * The key with which the machines of a clustered validator authenticate each other. The database
 * stores the public key, so that a machine with the wrong copy fails at startup with a clear error.
 */
public final class ClusterKey {
  private ClusterKey() {}

  /**
   * Reads this machine's copy of the cluster key, with which a validator's machines authenticate
   * each other.
   *
   * @throws OperatorError with exit code 2 if the file is missing
   */
  public static KeyPair read(NodeConfig config) throws KeyFileException {
    Path file = config.home().clusterKey();
    if (!Files.exists(file)) {
      throw OperatorError.usage(
          file
              + " is missing. Copy it from the machine on which 'adn cluster init' was first run.");
    }
    return KeyFile.read(file, Passphrase.read(config.passphraseFile()));
  }

  /**
   * Sets up the cluster key, with which a validator's machines authenticate each other. If the
   * database has no key yet, registers this machine's key, generating it first if necessary.
   * Otherwise checks that this machine has the registered key.
   */
  public static void registerOrVerify(NodeConfig config, Database database, SecureRandom random)
      throws KeyFileException {
    HomeLayout home = config.home();
    try (Connection session = database.openSession()) {
      Seat seat = Database.readSeat(session);
      boolean isNew =
          (seat.clusterKey().isEmpty() || seat.validator().isEmpty())
              && !Files.exists(home.clusterKey());
      KeyPair key = isNew ? KeyPair.generate(random) : read(config);
      PublicKey own = key.publicKey();
      if (seat.validator().isEmpty()) {
        database.registerMachine(database.machine());
      }
      Sql.execute(
          session,
          "UPDATE seat SET epoch = epoch + 1, cluster_key = ? WHERE cluster_key = '' OR validator = ''",
          own.hex());
      // The file comes last. A key that an empty database does not know belongs to another cluster.
      if (isNew) {
        KeyFile.write(home.clusterKey(), key, Passphrase.read(config.passphraseFile()), random);
      }
      requireRegistered(Database.readSeat(session), home, own);
    } catch (SQLException e) {
      throw database.toOperatorError(e);
    }
  }

  /**
   * Fails with exit code 2 if this machine's cluster key, {@code own}, differs from the key that
   * the validator's machines have registered in the database.
   */
  static void requireRegistered(Seat seat, HomeLayout home, PublicKey own) throws SQLException {
    if (!seat.clusterKey().equals(own.hex())) {
      throw DatabaseFailures.unsuitableError(
          lenientFormat(
              "%s holds key %s, but the other machines use %s. Copy the file from one of them.",
              home.clusterKey(), own.hex(), seat.clusterKey()));
    }
  }

  /** Like {@link #read}, for commands that may not need the key. Any failure has exit code 2. */
  public static Supplier<KeyPair> lazyReader(NodeConfig config) {
    return () -> {
      try {
        return read(config);
      } catch (KeyFileException e) {
        throw OperatorError.usage(String.valueOf(e.getMessage()));
      }
    };
  }

  /**
   * Like {@link #lazyReader}, and refuses another cluster's key. With that key, a command would
   * take genuine rows for forged, and write MACs that no machine accepts.
   */
  static Supplier<KeyPair> lazyReaderOfRegistered(NodeConfig config, Seat seat) {
    return () -> {
      KeyPair key = lazyReader(config).get();
      try {
        if (!seat.validator().isEmpty()) {
          requireRegistered(seat, config.home(), key.publicKey());
        }
        return key;
      } catch (SQLException otherKey) {
        throw OperatorError.usage(String.valueOf(otherKey.getMessage()));
      }
    };
  }
}
