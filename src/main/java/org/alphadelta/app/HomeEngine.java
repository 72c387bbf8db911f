package org.alphadelta.app;

import org.alphadelta.core.Bytes;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.config.NodeConfig;
import org.alphadelta.node.config.NodeConfig.NodeRole;
import org.alphadelta.operator.access.HomeFiles;
import org.alphadelta.storage.disk.AtomicFile;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.FreeSpaceCheck;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.leveldb.LevelEngine;
import org.alphadelta.storage.leveldb.NativeLibrary;

/**
 * Settles the LevelDB engine of a starting node, before anything opens a database
 * (docs/design.md#leveldb-engine).
 */
final class HomeEngine {
  private HomeEngine() {}

  /**
   * Loads the engine, and records in the home whether it is the Java engine.
   *
   * @throws OperatorError if the native library cannot be loaded, or a mainnet validator has none
   */
  static void loadAndRecordLevelDbEngine(Disk disk, NodeConfig config) {
    LevelEngine engine = requireEngineFor(config, HomeFiles.readCurrentNetwork(config));
    HomeLayout home = config.home();
    NativeLibrary.preferDirectory(home.temporary());
    try {
      engine.load();
    } catch (OperatorError failure) {
      FreeSpaceCheck space = FreeSpaceCheck.at(home.temporary());
      throw space
          .findShortage()
          .or(space::probeInodeShortage)
          .map(full -> new OperatorError(ExitCode.NO_ROOM, full))
          .orElse(failure);
    }
    writeOrDeleteJavaMarker(disk, home, engine);
  }

  /** Returns this process's engine, and fails with exit code 2 if it may not run the network. */
  static LevelEngine requireEngineFor(NodeConfig config, NetworkId network) {
    LevelEngine engine = LevelEngine.current();
    if (engine == LevelEngine.JAVA
        && network == NetworkId.MAINNET
        && config.role() == NodeRole.VALIDATOR) {
      throw OperatorError.usage(
          "A mainnet validator does not run on LevelDB's Java engine, which is only for development. Use Linux on x86-64 or arm64, and do not set "
              + LevelEngine.PROPERTY
              + ".");
    }
    return engine;
  }

  private static void writeOrDeleteJavaMarker(Disk disk, HomeLayout home, LevelEngine engine) {
    AtomicFile record = new AtomicFile(disk, home.javaEngineMarker());
    if (engine == LevelEngine.JAVA) {
      if (!disk.exists(home.javaEngineMarker())) {
        record.replace(Bytes.utf8("java\n"));
      }
      LogCode.STORAGE_JAVA_ENGINE.log(
          "using LevelDB's Java engine, which is only for development. A mainnet validator needs Linux on x86-64 or arm64.");
    } else if (disk.exists(home.javaEngineMarker())) {
      LogCode.STORAGE_JAVA_ENGINE.log(
          "this home last ran on LevelDB's Java engine. The native engine takes over, and repairs each database when it first opens it.");
      record.delete();
    }
  }
}
