package org.alphadelta.chaos.sim;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.alphadelta.actor.chain.MemberHeights;
import org.alphadelta.cluster.SeatLost;
import org.alphadelta.cluster.SeatWatch;
import org.alphadelta.cluster.SharedHome;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.store.disk.DiskFailure;

/**
 * One of the machines on which a simulated clustered validator runs. The machine has its own disk
 * and follows the chains. It competes with the validator's other machines for the right to sign,
 * using the same code as a real node.
 */
final class OldSimMachine {
  /**
   * A machine that has acquired the right to sign for its validator, with its database session and
   * its access to the files that are kept in the database.
   */
  record Taken(OldSimMachine machine, OldSimSession session, SharedHome shared) {}

  private final SimWorld world;
  private final HonestNode node;
  private final OldSimDatabase database;
  private final String name;
  private final OldNodeHome home;
  private final Map<SimWorld, Long> stored = new LinkedHashMap<>();
  private Optional<SeatWatch> watch = Optional.empty();
  private MemberHeights heights;
  private long askedAt = -1;
  private long backAt;

  OldSimMachine(SimWorld world, HonestNode node, OldSimDatabase database, String name) {
    this.world = world;
    this.node = node;
    this.database = database;
    this.name = name;
    this.home = new OldNodeHome(world);
    this.heights = new MemberHeights(this::nanos);
  }

  private long nanos() {
    return TimeUnit.MILLISECONDS.toNanos(world.time.now());
  }

  OldNodeHome home() {
    return home;
  }

  boolean runs() {
    return world.time.now() >= backAt;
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
  long stored(SimWorld chain) {
    return stored.getOrDefault(chain, 0L);
  }

  void stores(SimWorld chain, long height) {
    stored.put(chain, height);
  }

  /**
   * Polls the database that the validator's machines share, and returns the action that this
   * machine should take, such as taking over signing. The first call after a start also reads the
   * chain heights from this machine's disk.
   */
  Optional<SeatWatch.Call> look(boolean synchronousFailover) throws SQLException {
    if (watch.isEmpty()) {
      for (HonestChain chain : node.chains()) {
        stores(chain.world(), chain.home().follow(home.disk()));
      }
      watch =
          Optional.of(
              new SeatWatch(name, home.disk(), OldNodeHome.LAYOUT, this::nanos, this::note));
    }
    if (!database.answers()) {
      return Optional.empty();
    }
    Optional<SeatWatch.Call> call =
        watch.get().look(database.view(name), synchronousFailover).call();
    database.beat(name);
    return call;
  }

  /**
   * Copies decided blocks up to height {@code served} to this machine's disk, as a non-signing
   * machine does to keep up. Stops at the first height at which the validator is not in the
   * committee.
   */
  void follow(HonestChain chain, long served) {
    SimWorld of = chain.world();
    for (long height = stored(of) + 1; height <= served && isMember(of, height); height++) {
      Optional<CertifiedBlock> block =
          of.oracle
              .store()
              .block(height)
              .filter(found -> chain.isAnchored(found, alpha -> stored(alpha.world())));
      if (block.isEmpty()) {
        return;
      }
      StoredBlock.append(home.disk(), chain.home().blocksFile(), StoredBlock.of(block.get()));
      stores(of, height);
    }
  }

  private boolean isMember(SimWorld of, long height) {
    return of.oracle
        .committee(height)
        .filter(all -> all.contains(world.key(node.index())))
        .isPresent();
  }

  /**
   * Carries out the action that {@link #look} chose after polling the validator's shared database,
   * such as taking over signing. Returns a result only if this machine now has the right to sign
   * and can start the validator.
   */
  Optional<Taken> answer(SeatWatch.Call call) throws IOException {
    Optional<Map<ChainId, Long>> last =
        call instanceof SeatWatch.Doubted doubted ? askMembers(doubted) : Optional.of(Map.of());
    if (last.isEmpty()) {
      return Optional.empty();
    }
    OldSimSession session = database.take(name);
    SharedHome shared = new SharedHome(home.disk(), OldNodeHome.LAYOUT, session);
    boolean signs = false;
    try {
      switch (call) {
        case SeatWatch.Free free -> {
          shared.copyHere();
          signs = shared.hasBlocks(this::storedBeside, true);
          note(signs ? "takes the seat" : "gives up the seat because it lacks blocks");
        }
        case SeatWatch.Remind remind -> {
          shared.remind();
          note("has restored the signing state that the database lost");
        }
        case SeatWatch.Doubted doubted -> {
          shared.forbid(world.key(node.index()), last.get());
          note("forbids signatures up to " + last.get().values());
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
    return node.chains().stream()
        .filter(chain -> chain.home().blocksFile().equals(log.resolveSibling("blocks")))
        .mapToLong(chain -> stored(chain.world()))
        .sum();
  }

  /**
   * Estimates the greatest height at which this validator may have signed, after its database has
   * lost writes. The estimate is based on the heights of a random subset of the other validators.
   * Returns one height for each chain, or empty until enough validators have responded.
   */
  private Optional<Map<ChainId, Long>> askMembers(SeatWatch.Doubted doubted) {
    if (askedAt != doubted.sinceMillis()) {
      askedAt = doubted.sinceMillis();
      heights = new MemberHeights(this::nanos);
    }
    List<SimWorld> all = node.chains().stream().map(HonestChain::world).toList();
    int generation = isMember(world, stored(world) + 1) ? 0 : 1;
    for (SimWorld of : all.stream().filter(any -> any.chain.generation() <= generation).toList()) {
      Optional<Committee> next = of.oracle.committee(stored(of) + 1);
      if (next.isEmpty()) {
        return Optional.empty();
      }
      heights.stored(of.chain, next.get(), stored(of));
      for (int peer = 0; peer < of.peers.size(); peer++) {
        if (peer != node.index() && of.peers.get(peer).runs() && world.random.nextBoolean()) {
          heights.heard(of.chain, of.key(peer), of.observer.height(peer));
        }
      }
    }
    return heights.lastSigned(
        world.key(node.index()),
        all.stream().map(of -> of.chain).filter(id -> id.generation() == generation).toList());
  }

  void note(String what) {
    world.note(node.index(), () -> name + " " + what);
  }
}
