package org.alphadelta.signer.client;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.alphadelta.core.Cid;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.SignerUnavailable;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.protocol.genesis.Genesis;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.genesis.GenesisParameters;
import org.alphadelta.protocol.genesis.Succession;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.genesis.UpgradeCertificates;
import org.alphadelta.signer.ChainList;
import org.alphadelta.signer.FileMessage;
import org.alphadelta.signer.SignerChannels;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.chain.ChainDirectory;
import org.alphadelta.storage.disk.Disk;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.disk.ReadOnlyDisk;
import org.alphadelta.storage.disk.StoreDamage;
import org.alphadelta.storage.genesis.CertificateStore;

/**
 * Sends the signer the upgrade certificates and genesis blocks that it lacks. It compares the
 * signer's inventory with the home's files, so it needs no memory across a restart, a rebuild or a
 * handover.
 *
 * <p>A certificate is sent only if this node has gone on to its target chains or later ones. The
 * operator of a validator that stays on the source chains is therefore asked nothing. If the signer
 * is ahead instead, the {@link UpgradeFetcher} brings its files.
 */
final class FileSender {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final Duration SHOW_WAIT = Duration.ofSeconds(2);

  /**
   * A refused file is sent again, so the pause after a pass is at least this many times its
   * duration.
   */
  private static final int PAUSE_FACTOR = 4;

  private record Shown(GenesisPair genesis, CompletableFuture<Boolean> sent) {}

  private final Disk disk = new ReadOnlyDisk();
  private final HomeLayout home;
  private final SignerChannels channels;
  private final BlockingQueue<Shown> shown = new ArrayBlockingQueue<>(1);

  /** The ids of the home's pairs, by directory name. */
  private final Map<String, GenesisPairId> stored = new ConcurrentHashMap<>();

  FileSender(HomeLayout home, SignerChannels channels) {
    this.channels = channels;
    this.home = home;
  }

  /** Offers a genesis that the home may not have yet, and waits a little for its delivery. */
  void queueGenesisAndAwaitDelivery(GenesisPair genesis) {
    Shown next = new Shown(genesis, new CompletableFuture<>());
    if (shown.offer(next)) {
      var unused =
          next.sent().completeOnTimeout(false, SHOW_WAIT.toMillis(), TimeUnit.MILLISECONDS).join();
    }
  }

  /**
   * Serves one connection on the calling thread, until it ends. Every signer gets the files, so
   * that the operator can review an upgrade at any of them.
   *
   * @param isCurrent tests whether this connection gets the node's requests
   */
  void sendMissingFilesWhileConnected(SignerSession session, BooleanSupplier isCurrent) {
    long pauseNanos = 0;
    try {
      while (session.isOpen()) {
        Optional<Shown> next = Optional.empty();
        if (isCurrent.getAsBoolean()) {
          next = Optional.ofNullable(shown.poll(pauseNanos, TimeUnit.NANOSECONDS));
        } else {
          LockSupport.parkNanos(pauseNanos);
        }
        long began = MonotonicClock.system().nanos();
        boolean isComplete = trySendMissingFiles(session, next.map(Shown::genesis), isCurrent);
        next.ifPresent(one -> one.sent().complete(isComplete));
        pauseNanos =
            Math.max(
                POLL.toNanos(),
                isComplete ? 0 : PAUSE_FACTOR * (MonotonicClock.system().nanos() - began));
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns false if a file was refused or could not be sent. */
  private boolean trySendMissingFiles(
      SignerSession session, Optional<GenesisPair> extra, BooleanSupplier isCurrent) {
    try {
      FileMessage.Inventory inventory = fetchInventory(session);
      List<UpgradeCertificate> due = certificatesToSend(new ChainList(inventory.served()), extra);
      boolean isComplete = true;
      for (UpgradeCertificate certificate : due) {
        isComplete &= send(session, FileMessage.Piece.of(certificate));
      }
      for (Genesis genesis :
          readWantedGeneses(due.isEmpty() ? inventory : fetchInventory(session), extra)) {
        isComplete &= send(session, FileMessage.Piece.of(genesis));
      }
      if (isCurrent.getAsBoolean()) {
        new UpgradeFetcher(session, channels)
            .publishMissedUpgrades(inventory, findNewestPair(extra));
      }
      return isComplete;
    } catch (SignerUnavailable | CompletionException away) {
      return false;
    } catch (StoreDamage | UncheckedIOException unreadable) {
      // A handover may be moving the file. The next pass tries again.
      LogCode.SIGNER_AWAITED.log("cannot read a file for the signer: {}", unreadable.getMessage());
      return false;
    }
  }

  private static FileMessage.Inventory fetchInventory(SignerSession session) {
    if (session.ask(new FileMessage.Poll()).join() instanceof FileMessage.Inventory inventory) {
      return inventory;
    }
    throw SignerSession.notConnectedError();
  }

  private static boolean send(SignerSession session, List<FileMessage.Piece> pieces) {
    for (FileMessage.Piece piece : pieces) {
      if (session.ask(piece).join() instanceof SignerMessage.Refused refused) {
        LogCode.SIGNER_AWAITED.log(
            "the signer has refused {}: {}",
            piece.isCertificate() ? "an upgrade certificate" : "a genesis",
            refused.rejection().sentence());
        return false;
      }
    }
    return true;
  }

  private Optional<GenesisPairId> findNewestPair(Optional<GenesisPair> extra) {
    return Stream.concat(readStoredPairIds(), extra.map(GenesisPair::id).stream())
        .max(GenesisPairId.BY_SUCCESSION);
  }

  private List<UpgradeCertificate> certificatesToSend(
      ChainList served, Optional<GenesisPair> extra) {
    Optional<GenesisPairId> goal =
        findNewestPair(extra).filter(newest -> !served.hasPairOrLater(newest));
    if (goal.isEmpty()) {
      return List.of();
    }
    return Succession.oldestFirst(new CertificateStore(disk, home).readAll()).stream()
        .filter(
            certificate -> {
              GenesisPairId target = UpgradeCertificates.successor(certificate.terms());
              return target.equals(goal.get())
                  || (goal.get().isLaterThan(target)
                      && served.hasChainOlderThan(target)
                      && !served.hasPairOrLater(target));
            })
        .toList();
  }

  private List<Genesis> readWantedGeneses(
      FileMessage.Inventory inventory, Optional<GenesisPair> extra) {
    return Stream.concat(
            inventory.lacking().stream().map(chain -> findGenesis(chain, extra)),
            inventory.proposed().stream()
                .map(
                    header ->
                        findGenesis(header.chain(), extra).or(() -> readProposedGenesis(header))))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<Genesis> findGenesis(ChainId chain, Optional<GenesisPair> extra) {
    Predicate<GenesisPairId> fits = pair -> pair.chain(chain.kind()).equals(chain);
    return extra
        .filter(pair -> fits.test(pair.id()))
        .or(
            () ->
                readStoredPairIds()
                    .filter(fits)
                    .findFirst()
                    .flatMap(pair -> new ChainDirectory(disk, home, pair).readGenesis()))
        .map(pair -> pair.of(chain.kind()));
  }

  private Optional<Genesis> readProposedGenesis(GenesisHeader header) {
    return disk.read(
            home.parameters(new Cid(header.parameters())), GenesisParameters.MAX_FILE_BYTES)
        .flatMap(bytes -> GenesisParameters.CODEC.decode(bytes).toOptional())
        .map(parameters -> new Genesis(header, parameters));
  }

  private Stream<GenesisPairId> readStoredPairIds() {
    List<String> names =
        home.pairNames(disk).stream()
            .filter(
                name -> disk.exists(home.chains().resolve(name).resolve(home.genesisFileName())))
            .toList();
    if (!stored.keySet().containsAll(names)) {
      ChainDirectory.readAllPairs(disk, home)
          .forEach(pair -> stored.put(pair.id().directory(), pair.id()));
    }
    stored.keySet().retainAll(names);
    return stored.values().stream();
  }
}
