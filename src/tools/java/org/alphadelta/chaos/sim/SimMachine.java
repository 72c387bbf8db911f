package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SeatWatch;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.consensus.message.Position;
import org.alphadelta.consensus.message.SigningStep;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.store.disk.DiskFailure;
import org.alphadelta.store.signing.Recovery;

/**
 * One of the machines on which a simulated clustered validator runs. The machine has its own disk
 * and follows the chains. It competes with the validator's other machines for the right to sign,
 * using the same code as a real node.
 */
final class SimMachine {
  /**
   * A machine that has acquired the right to sign for its validator, with its database session and
   * its access to the files that are kept in the database.
   */
  record Taken(SimMachine machine, SimSession session, SharedHome shared) {}

  private final World world;
  private final SimNode node;
  private final SimDatabase database;
  private final String name;
  private final SimulatedHome home;
  private final Map<ChainName, Long> stored = new EnumMap<>(ChainName.class);
  private Optional<SeatWatch> watch = Optional.empty();
  private final Map<ChainName, Long> heights = new EnumMap<>(ChainName.class);
  private long askedAt = -1;
  private long backAt;

  SimMachine(World world, SimNode node, SimDatabase database, String name) {
    this.world = world;
    this.node = node;
    this.database = database;
    this.name = name;
    this.home = new SimulatedHome(world.draws.of(node.name()).of(name));
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(world.time.now());
  }

  String name() {
    return name;
  }

  SimulatedHome home() {
    return home;
  }

  boolean runs() {
    return world.time.now() >= backAt && !home.isHeld();
  }

  /** Pauses the machine for the given time. */
  void pause(long millis) {
    backAt = world.time.now() + millis;
  }

  void crash(boolean powerLoss, long millis) {
    home.crash(powerLoss);
    watch = Optional.empty();
    askedAt = -1;
    pause(millis);
  }

  /** Returns the height of a chain that this machine has stored. */
  long stored(ChainName chain) {
    return stored.getOrDefault(chain, 0L);
  }

  void stores(ChainName chain, long height) {
    stored.put(chain, height);
  }

  /**
   * Polls the database that the validator's machines share, and returns the action that this
   * machine should take, such as taking over signing. The first call after a start also reads the
   * chain heights from this machine's disk.
   */
  Optional<SeatWatch.Call> look(boolean synchronousFailover) throws SQLException {
    if (watch.isEmpty()) {
      for (ChainHome chain : node.homes()) {
        stores(chain.name(), chain.follow(home.disk()));
      }
      watch =
          Optional.of(
              new SeatWatch(name, home.disk(), SimulatedHome.LAYOUT, this::nanos, what -> {}));
    }
    if (!database.answers()) {
      return Optional.empty();
    }
    Optional<SeatWatch.Call> call =
        watch
            .get()
            .look(database.view(name), synchronousFailover, poll -> database.vacancy())
            .call();
    database.beat(name);
    return call;
  }

  /**
   * Copies decided blocks up to height {@code served} to this machine's disk, as a non-signing
   * machine does to keep up.
   */
  void follow(ChainHome chain, long served) {
    ChainName of = chain.name();
    long alphaHeight = stored(ChainName.ALPHA);
    for (long height = stored(of) + 1; height <= served; height++) {
      Optional<CertifiedBlock> block =
          world.block(of, height).filter(found -> ChainHome.anchor(found) <= alphaHeight);
      if (block.isEmpty()) {
        return;
      }
      StoredBlock.append(home.disk(), chain.blocksFile(), StoredBlock.of(block.get()));
      stores(of, height);
    }
  }

  /**
   * Carries out the action that {@link #look} chose after polling the validator's shared database,
   * such as taking over signing. Returns a result only if this machine now has the right to sign
   * and can start the validator.
   */
  Optional<Taken> answer(SeatWatch.Call call) throws IOException {
    boolean hasSigner = node.remoteSigner().isPresent();
    Optional<Map<ChainId, Position>> last =
        call instanceof SeatWatch.Doubted doubted && !hasSigner
            ? askChains(doubted)
            : Optional.of(Map.of());
    if (last.isEmpty()) {
      return Optional.empty();
    }
    SimSession session = database.take(name);
    SharedHome shared = new SharedHome(home.disk(), SimulatedHome.LAYOUT, session);
    boolean signs = false;
    try {
      switch (call) {
        case SeatWatch.Free free -> {
          shared.copyHere();
          signs = shared.hasBlocks(this::storedBeside, true);
        }
        case SeatWatch.Remind remind when hasSigner -> shared.resumeWithSigner();
        case SeatWatch.Doubted doubted when hasSigner -> shared.resumeWithSigner();
        case SeatWatch.Remind remind -> shared.remind();
        case SeatWatch.Doubted doubted -> {
          shared.recover(new ValidatorId(node.key()), Recovery.beforeAnyUpgrade(last.get()));
          session.trust();
        }
      }
    } catch (SeatLost | DiskFailure | IOException e) {
      if (session.holds()) {
        throw e;
      }
    } finally {
      if (!signs) {
        session.close();
      }
    }
    return signs ? Optional.of(new Taken(this, session, shared)) : Optional.empty();
  }

  private long storedBeside(Path log) {
    return node.homes().stream()
        .filter(chain -> chain.blocksFile().equals(log.resolveSibling("blocks")))
        .mapToLong(chain -> stored(chain.name()))
        .sum();
  }

  /**
   * Plays the operator who runs {@code adn signer recover}. Returns the watermarks once the
   * validator's chains have made blocks without it.
   */
  private Optional<Map<ChainId, Position>> askChains(SeatWatch.Doubted doubted) {
    if (askedAt != doubted.sinceMillis()) {
      askedAt = doubted.sinceMillis();
      heights.clear();
    }

    Map<ChainId, Position> watermarks = new LinkedHashMap<>();
    boolean passed = true;
    for (ChainHome chain : node.homes()) {

      long safe = heights.computeIfAbsent(chain.name(), world::height) + 2;
      passed &= stored(chain.name()) >= safe;
      watermarks.put(chain.chain(), new Position(safe, Integer.MAX_VALUE, SigningStep.PRECOMMIT));
    }
    return passed ? Optional.of(watermarks) : Optional.empty();
  }
}
