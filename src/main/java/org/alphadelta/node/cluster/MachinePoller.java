package org.alphadelta.node.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.alphadelta.core.Hash;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.PublicText;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.crypto.ValidatorKeys;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.chain.monitor.MemberHeights;
import org.alphadelta.node.cluster.machine.MachinePort;
import org.alphadelta.node.cluster.machine.MachineView;
import org.alphadelta.node.config.ClusterKeys;
import org.alphadelta.node.root.SeatStatus;
import org.alphadelta.node.runtime.Vitals;
import org.alphadelta.protocol.genesis.UpgradeCertificate;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.HomeLayout;

/**
 * A thread that runs on each machine of a clustered validator. It polls the database to see whether
 * the seat (the right to sign) is free, and writes this machine's heartbeat there.
 *
 * <p>It is safe to take the seat from a machine that only seemed dead, because the database refuses
 * that machine's next write.
 *
 * <p>The thread waits through every state of the database. It gives up only if the validator has
 * left the database, if another machine has this machine's name or node key, or if a local file
 * fails.
 */
public final class MachinePoller implements MachinePort, AutoCloseable {
  /** Precedes the reason in the heartbeat of a standby that is not ready. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final Duration LEAVING = Duration.ofSeconds(2);

  /**
   * Housekeeping runs on every fourth poll of the database. It refreshes the list of machines, and
   * deletes blocks that the database no longer needs.
   */
  private static final int POLLS_PER_HOUSEKEEPING = 4;

  /**
   * How long to wait for this machine's name to become free in the database. After a kill and
   * restart, the old process's last heartbeat still claims the name for a while. Only watched time
   * counts, so a freeze does not.
   */
  private static final Duration NAME_TIMEOUT = Duration.ofSeconds(10);

  /**
   * How long the validator's machines may report different database servers before that is shown as
   * a fault. Just after a database failover, some machines still report the old server.
   */
  private static final Duration SETTLING = Duration.ofSeconds(3);

  /**
   * How long this machine leaves the seat to others after it has lost it twice for the same reason,
   * with no signature in between.
   */
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);

  /** The database keeps no blocks for a machine that has been silent for this long. */
  private static final Duration ABSENCE = Duration.ofHours(1);

  /** The most reasons that are logged during one outage of the database. */
  private static final int MAX_REASONS = 20;

  /**
   * Says whether this process could run a signing node at all. No part may block.
   *
   * @param unreadable supplies why it could not replay the validator's journal
   * @param forgery supplies a sentence about a row that no machine of the validator wrote
   */
  public record Fitness(
      Vitals vitals, Supplier<Optional<String>> unreadable, Supplier<Optional<String>> forgery) {}

  /** Why this machine had to give the seat back, and its heights at that time. */
  private record Lack(String reason, Map<ChainId, Long> heights) {}

  /** The public keys of this machine. */
  public record Identity(PublicKey node, ValidatorKeys keys, PublicKey cluster) {
    ValidatorId validator() {
      return keys.identity();
    }
  }

  /** A loss of the seat, with the last signature before it. */
  private record Loss(String reason, String signed, long retryAtMillis) {}

  private final Database database;
  private final String name;
  private final Identity identity;
  private final HomeLayout home;
  private final SeatWatch watch;
  private final Fitness fitness;
  private final TakeoverRule rule;

  private final BiConsumer<LogCode, String> log;
  private final String process = UUID.randomUUID().toString();
  private final MonotonicClock clock = MonotonicClock.system();
  private final Heartbeats heartbeats = new Heartbeats(clock);
  private final Thread thread;
  private Optional<RuntimeException> failure = Optional.empty();
  private Optional<SeatWatch.Call> call = Optional.empty();
  private final Set<String> logged = new HashSet<>();
  private long troubledAt;
  private volatile String signed = "";
  private volatile Optional<Loss> loss = Optional.empty();
  private volatile Optional<Lack> lack = Optional.empty();
  private volatile Optional<String> diskFailure = Optional.empty();
  private Optional<Long> beatAt = Optional.empty();

  /** The heights of the last votes of this process's earlier terms. */
  private final Map<ChainId, Long> formerVotes = new ConcurrentHashMap<>();

  private volatile boolean firstVoteReported;
  private long named;
  private long heldEpoch;
  private SeatStatus.Roster roster = SeatStatus.Roster.UNKNOWN;
  private volatile SeatStatus status;
  private volatile Optional<String> server = Optional.empty();
  private volatile List<UpgradeCertificate> certificates = List.of();
  private volatile Optional<String> upgradeObstacle = Optional.empty();
  private final MemberHeights heights = new MemberHeights(clock);
  private volatile List<ListenAddress> addresses = List.of();
  private volatile Optional<Listed> self = Optional.empty();
  private volatile List<Listed> listed = List.of();
  private volatile List<MachineView> others = List.of();
  private volatile long polls;

  private volatile boolean leaving;

  /**
   * The signing machine's heights at the last two housekeepings. A standby is compared with the
   * older ones, because on a busy chain it is always a few blocks behind the newest.
   */
  private Map<Hash, Long> holderHeights = Map.of();

  private Map<Hash, Long> olderHolderHeights = Map.of();

  /**
   * Starts the thread that polls the validator's database. {@code log} receives a line when signing
   * becomes impossible, and another when it is possible again.
   */
  public MachinePoller(
      Database database,
      HomeLayout home,
      Identity identity,
      Fitness fitness,
      BiConsumer<LogCode, String> log) {
    this.database = database;
    this.fitness = fitness;
    this.rule = new TakeoverRule(database.machine());
    this.name = database.machine();
    this.identity = identity;
    this.home = home;
    this.watch =
        new SeatWatch(
            database,
            new FileDisk(),
            home,
            clock,
            line -> log.accept(LogCode.CLUSTER_DATABASE, line));
    this.log = log;

    this.status =
        new SeatStatus(
            name,
            Optional.empty(),
            0,
            0,
            0,
            0,
            Optional.of(PublicText.of("waiting for the first response from the database")),
            false,
            SeatStatus.Roster.UNKNOWN,
            Optional.empty(),
            Optional.empty());
    this.thread = Thread.ofPlatform().daemon().name("machines").start(this::run);
  }

  /** Returns the status of the seat (the right to sign) as of the last poll. */
  public SeatStatus status() {
    return status;
  }

  /** Returns the tracker that the node fills, and from which the heartbeats are made. */
  public MemberHeights heights() {
    return heights;
  }

  /** Returns the upgrade certificates that the holders have stored, unverified. */
  public List<UpgradeCertificate> certificates() {
    return certificates;
  }

  /** Forgets the duties and the troubles of the node's last term, which must have ended. */
  public void resetForNewTerm() {
    heights.votedHeightRanges().forEach((chain, voted) -> formerVotes.put(chain, voted.last()));
    heights.resetForNewTerm();
    firstVoteReported = false;
    lack = Optional.empty();
    diskFailure = Optional.empty();
  }

  /** Records why this standby could not continue the holder's upgrade, or that it could. */
  public void setUpgradeObstacle(Optional<String> reason) {
    upgradeObstacle = reason;
  }

  /** Returns whether a machine of the validator is running, as of the last poll. */
  public boolean isRunning(String machine) {
    return heartbeats.mayBeRunning(machine);
  }

  /** Records why this machine could not use the seat. It is not ready until its chains change. */
  public void markNotReady(String reason) {
    lack = Optional.of(new Lack(reason, heights.storedHeights()));
  }

  /** Records that a disk has failed in a takeover. This machine is not ready until one succeeds. */
  public void recordDiskFailure() {
    diskFailure = Optional.of("a disk failed in its last takeover; see its log, and restart it");
  }

  /** Records that this process is stopping, so that the seat is not handed to it. */
  public void markStopping() {
    leaving = true;
  }

  /**
   * Returns why this machine's keys cannot sign the next blocks, whether or not it holds the seat.
   */
  public Optional<String> whyKeysCannotSign() {
    return identity
        .keys()
        .findSigningObstacle(committees())
        .map(why -> name + " cannot sign: " + why.message().replaceFirst("[.]$", ""));
  }

  /** Returns the committees of the next blocks, unless this validator has been replaced. */
  public List<Committee> committees() {
    return heights.isValidatorKeyReplaced() ? List.of() : heights.committees();
  }

  /** Returns why this machine cannot sign or, as a standby, should not be handed the seat. */
  private Optional<String> whyNotReady(SeatPoll poll) {
    if (poll.seat().holder().equals(name) && poll.connected()) {
      return fitness
          .vitals()
          .whyStuck()
          .map(why -> name + " is stuck: " + why)
          .or(this::whyKeysCannotSign);
    }
    Optional<String> why =
        whyProcessUnfit()
            .or(() -> diskFailure)
            .or(() -> upgradeObstacle)
            .or(
                () ->
                    lack.filter(last -> last.heights().equals(heights.storedHeights()))
                        .map(Lack::reason))
            .or(() -> heights.whyNotReadyToVote(identity.keys(), olderHolderHeights));
    return whyKeysCannotSign().or(() -> why);
  }

  private Optional<String> whyCannotTakeSeat() {
    return fitness
        .unreadable()
        .get()
        .or(() -> diskFailure)
        .map(why -> name + " cannot take the seat: " + why);
  }

  private Optional<String> whyProcessUnfit() {
    return leaving
        ? Optional.of("it is stopping")
        : fitness.vitals().whyStuck().or(fitness.unreadable());
  }

  /**
   * Blocks until this machine has something to do, such as taking the seat (the right to sign) or
   * recovering from a database rollback.
   *
   * @throws OperatorError if this machine must not take part in the cluster
   */
  public synchronized SeatWatch.Call awaitNextAction() throws InterruptedException {
    call = Optional.empty();
    while (call.isEmpty()) {
      rethrowPollFailure();
      wait();
    }
    return call.get();
  }

  /**
   * Rethrows the error that stopped the polling thread, if any, such as a wrong cluster key or a
   * duplicate machine name.
   */
  public synchronized void rethrowPollFailure() {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /**
   * Records that this machine has lost the seat. Returns false if that has already happened for the
   * same reason since the last signature.
   */
  public boolean recordSeatLoss(String reason) {
    status = status.withSeatLost(); // The next poll may be waiting for a disk.
    boolean again =
        seatLossSinceLastSignature().filter(last -> last.reason().equals(reason)).isPresent();
    loss =
        Optional.of(
            new Loss(reason, signed, clock.millis() + (again ? RETRY_PAUSE.toMillis() : 0)));
    return !again;
  }

  private Optional<Loss> seatLossSinceLastSignature() {
    return loss.filter(last -> last.signed().equals(signed));
  }

  private MachineSession.Outlook buildSigningOutlook() {
    MemberHeights now = heights;
    Optional<Integer> hears = now.countActiveValidators(identity.keys());
    String obstacle = "";
    Optional<Loss> last = seatLossSinceLastSignature();
    Optional<String> unreadable = fitness.unreadable().get().filter(any -> !status.isHeldHere());
    if (unreadable.isPresent()) {
      obstacle = "cannot take the seat: " + unreadable.get();
    } else if (last.isPresent()) {
      obstacle = "lost the seat (" + last.get().reason() + ")";
    } else if (now.storedHeights().isEmpty()) {
      obstacle = "has not opened its chains";
    } else if (hears.isEmpty()) {
      obstacle = "does not find this validator in a committee";
    } else if (hears.get() == 0) {
      obstacle = "is connected to no other validator";
    }
    return new MachineSession.Outlook(now.alphaIntervalMillis(), obstacle);
  }

  /**
   * Returns an error message if another machine of this validator writes to a different database
   * server. With two primary servers, two machines could sign at the same time.
   */
  public Optional<PublicText> describeSecondPrimary() {
    MachineView own = view();
    return others.stream()
        .filter(own::usesOtherServerThan)
        .findFirst()
        .map(
            view ->
                PublicText.of(
                    "two database servers accept writes: machine %s is connected to a different server than machine %s",
                    PublicText.vouchFor(view.name()), PublicText.vouchFor(name)));
  }

  private void run() {
    try {
      while (true) {
        try (Connection open = database.openSession()) {
          runPollLoop(new MachineSession(open, name, process));
        } catch (SQLException e) {
          publishOutageStatus(database.describeOutage(e));
        }
        Thread.sleep(POLL_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      publishNextAction(Optional.empty(), Optional.of(e));
    }
  }

  private void runPollLoop(MachineSession session) throws SQLException {
    // The rollback check writes, so it must not run on the database of another validator.
    database.requireNoOtherValidator(Database.readSeat(session.open()), identity.validator().hex());
    // A heartbeat would only queue behind a commit that waits for a standby.
    Optional<String> stalled = Replication.read(session.open()).describeStall();
    if (stalled.isPresent()) {
      throw new SQLException(stalled.get(), DatabaseFailures.STALLED);
    }
    session.subscribeToSeatChanges();
    Optional<MachineSession.Outlook> published = Optional.empty();
    long agreed = clock.millis();
    for (long count = 0; !Thread.currentThread().isInterrupted(); count++) {
      long asked = clock.millis();
      SeatWatch.Seen seen =
          watch.pollAndDecide(
              session,
              database.failsOverSynchronously(),
              poll -> heartbeats.observeAndDescribeVacancy(poll, name));
      database.requireActiveValidator(seen.look().seat(), identity.validator().hex());
      ClusterKey.requireRegistered(seen.look().seat(), home, identity.cluster());
      database.endAbandonedSession(session.open(), seen.look());
      recordDatabaseServer(seen.look().server());
      polls = count;
      boolean contradicted = describeSecondPrimary().isPresent();
      agreed = contradicted ? agreed : asked;
      Optional<PublicText> second =
          asked - agreed > SETTLING.toMillis() ? describeSecondPrimary() : Optional.empty();
      long answerMillis = clock.millis() - asked;
      if (database.hasRemoteSigner() && heights.takeNewOwnVoteFlag()) {
        session.writeLastSignatureTime();
      }
      signed = seen.look().now().signed() + " " + seen.look().highestPerChain(MachineRow::votes);
      learnKeyReplacementFromHeartbeats(seen.look());
      Optional<String> trouble =
          second.map(PublicText::toString).or(() -> whyNotReady(seen.look()));
      Optional<SeatWatch.Call> next =
          decideNextAction(seen, trouble.isEmpty()).filter(any -> !contradicted);
      // A seat that was moved here need not wait for the writes below.
      boolean isUrgent =
          published.isPresent()
              && seen.look().isServerCheckedForRollback()
              && seen.look().offered().equals(name);
      if (isUrgent) {
        publishNextAction(next, Optional.empty());
        // The claim writes this machine's row too, so the heartbeat waits until it is due.
        if (next.isPresent() && asked - beatAt.orElseThrow() < POLL_INTERVAL.toMillis()) {
          session.awaitSeatChange(POLL_INTERVAL);
          continue;
        }
      }
      // Write the heartbeat only after the rollback check. On a new server, the other machines
      // wait for it before they take the seat.
      boolean own =
          checkNodeKeyUnique(seen.look())
              && tryWriteHeartbeat(session, seen.look(), trouble.orElse(""));
      updateStatusFromPoll(seen, answerMillis, second);
      MachineSession.Outlook outlook = buildSigningOutlook();
      if (own && !published.equals(Optional.of(outlook))) {
        session.writeSigningOutlook(outlook);
        published = Optional.of(outlook);
      }
      if (own && count % POLLS_PER_HOUSEKEEPING == 0) {
        refreshRosterAndPruneBlocks(session, seen.look());
      }
      if (!isUrgent) {
        publishNextAction(own ? next : Optional.empty(), Optional.empty());
      }
      awaitNextPoll(session, seen.look());
    }
    database.dropSpare();
    session.releaseMachineName();
  }

  private void recordDatabaseServer(String now) {
    if (!server.equals(Optional.of(now))) {
      database.dropSpare();
    }
    server = Optional.of(now);
  }

  private void awaitNextPoll(MachineSession session, SeatPoll poll) throws SQLException {
    long due = clock.millis() + POLL_INTERVAL.toMillis();
    if (isHeldByOther(poll)) {
      session.awaitSeatChangeOrHolderDisconnect(poll.seat().epoch(), POLL_INTERVAL);
    } else {
      session.awaitSeatChange(POLL_INTERVAL);
    }
    // A takeover is faster if the machines that have no part in it leave the database alone.
    long rest = due - clock.millis();
    if (rest > MachineSession.PROBE_INTERVAL.toMillis()
        && !poll.seat().holder().equals(name)
        && session.hasSeatGoneToOther(poll.seat().epoch())) {
      Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(rest));
    }
  }

  private boolean isHeldByOther(SeatPoll poll) {
    return poll.connected() && !poll.seat().holder().equals(name);
  }

  private Optional<SeatWatch.Call> decideNextAction(SeatWatch.Seen seen, boolean ready) {
    Seat seat = seen.look().seat();
    boolean othersReady =
        members(seen.look()).stream()
            .anyMatch(
                one ->
                    one.ready() && !one.name().equals(name) && !one.name().equals(seat.holder()));
    var own =
        new TakeoverRule.Standby(
            readiness(ready), othersReady, heights.storedHeightsWhereMember(identity.keys()));
    Optional<SeatWatch.Free> claim = rule.decideClaim(seen, own, heartbeats.watchedMillis());
    // A recovery needs this machine's files, but neither its keys nor the journal.
    return seen.call()
        .filter(any -> seat.doubt().exists() && fitness.vitals().whyStuck().isEmpty())
        .or(() -> claim)
        .filter(any -> loss.filter(last -> clock.millis() < last.retryAtMillis()).isEmpty());
  }

  private TakeoverRule.Readiness readiness(boolean ready) {
    if (whyProcessUnfit().isPresent()) {
      return TakeoverRule.Readiness.UNFIT;
    } else if (whyKeysCannotSign().isPresent()) {
      return TakeoverRule.Readiness.KEYLESS;
    }
    return ready ? TakeoverRule.Readiness.READY : TakeoverRule.Readiness.UNREADY;
  }

  private synchronized void publishNextAction(
      Optional<SeatWatch.Call> next, Optional<RuntimeException> failed) {
    call = next;
    failure = failed;
    notifyAll();
  }

  private void publishOutageStatus(PublicText reason) {
    SeatStatus last = status;
    roster = SeatStatus.Roster.UNKNOWN;
    server = Optional.empty();
    named = heartbeats.watchedMillis();
    publishStatus(
        new SeatStatus(
            name,
            last.holder(),
            last.epoch(),
            last.takeovers(),
            last.machines(),
            last.answerMillis(),
            Optional.of(reason),
            last.asynchronous(),
            roster,
            whyKeysCannotSign(),
            fitness.forgery().get()));
  }

  private void updateStatusFromPoll(
      SeatWatch.Seen seen, long answerMillis, Optional<PublicText> second) {
    SeatPoll look = seen.look();
    Seat seat = look.seat();
    // The row still names a killed holder until another machine takes the seat.
    Optional<String> holder =
        Optional.of(seat.holder())
            .filter(any -> !any.isEmpty() && look.connected() && seen.call().isEmpty());
    boolean taken = holder.filter(name::equals).isPresent() && seat.epoch() != heldEpoch;
    heldEpoch = taken ? seat.epoch() : heldEpoch;
    publishStatus(
        new SeatStatus(
            name,
            holder,
            seat.epoch(),
            status.takeovers() + (taken ? 1 : 0),
            (int) look.now().machines().stream().filter(heartbeats::mayBeRunning).count(),
            answerMillis,
            second.or(
                () ->
                    Optional.of(seat.doubt().reason())
                        .filter(why -> !why.isEmpty())
                        .map(PublicText::vouchFor)),
            database.failsOverSynchronously() && !look.synchronous(),
            roster,
            holder.filter(name::equals).isPresent()
                ? whyKeysCannotSign()
                : whyKeysCannotSign().or(this::whyCannotTakeSeat),
            fitness.forgery().get()));
  }

  /** Publishes the status, and logs each reason once until the database has settled again. */
  private void publishStatus(SeatStatus now) {
    if (now.trouble().isPresent()) {
      troubledAt = clock.millis();
      if (logged.size() < MAX_REASONS && logged.add(now.trouble().get().detailed())) {
        log.accept(LogCode.CLUSTER_DATABASE, "cannot sign: " + now.trouble().get().detailed());
      }
    } else if (!logged.isEmpty() && clock.millis() - troubledAt > SETTLING.toMillis()) {
      logged.clear();
      log.accept(LogCode.CLUSTER_DATABASE, "the database is usable again");
    }
    status = now;
  }

  /**
   * Writes this machine's heartbeat to the database. Returns false while another process is
   * registered under this machine's name.
   */
  private boolean tryWriteHeartbeat(MachineSession session, SeatPoll poll, String trouble)
      throws SQLException {
    long now = clock.millis();
    // No machine that has missed the start of a process is a witness.
    long elapsed = beatAt.map(last -> now - last).orElse(Witness.MAX_UNSEEN_MILLIS + 1);
    Optional<Long> silentAt =
        poll.findMachine(name).filter(any -> !heartbeats.mayBeRunning(name)).map(MachineRow::beat);
    var heartbeat =
        new MachineSession.Heartbeat(
            identity.node(),
            self,
            heights.storedHeights(),
            trouble,
            reportFirstVoteAndListLast(session),
            buildProgressReport());
    if (session.tryWriteHeartbeat(heartbeat, elapsed, silentAt)) {
      if (beatAt.isEmpty() && poll.seat().holder().equals(name)) {
        database.markAbandoned(poll.seat()); // an earlier process of this machine took it
      }
      beatAt = Optional.of(now);
      named = heartbeats.watchedMillis();
      return true;
    }
    if (heartbeats.watchedMillis() - named > NAME_TIMEOUT.toMillis()) {
      throw OperatorError.usage(
          ClusterKeys.MACHINE.key()
              + ": another running machine is already named "
              + name
              + ". Give each machine its own name.");
    }
    return false;
  }

  /** The chains after an upgrade do not show a replacement, so the heartbeats remember it. */
  private void learnKeyReplacementFromHeartbeats(SeatPoll poll) {
    if (poll.machines().stream()
        .map(row -> row.progress().replacedKey())
        .anyMatch(newestKey()::equals)) {
      heights.markValidatorKeyReplaced();
    }
  }

  private String newestKey() {
    return identity.keys().all().getLast().publicKey().hex();
  }

  private MachineRow.Progress buildProgressReport() {
    return new MachineRow.Progress(
        fitness.vitals().whyStuck().orElse(""),
        fitness.vitals().isDoingLongWork(),
        heights.describeIsolation(identity.keys()).isPresent(),
        heights.countActiveValidators(identity.keys()).orElse(0),
        heights.isClockWrong(),
        heights.isValidatorKeyReplaced() ? newestKey() : "",
        MachineSession.keyByGenesisHash(heights.votingDuties()));
  }

  /** Records the first Alpha vote after a takeover, and returns the heights of the last votes. */
  private Map<ChainId, Long> reportFirstVoteAndListLast(MachineSession session)
      throws SQLException {
    Map<ChainId, Long> last = new HashMap<>(formerVotes);
    for (var chain : heights.votedHeightRanges().entrySet()) {
      if (!firstVoteReported && chain.getKey().kind() == ChainKind.ALPHA) {
        firstVoteReported = true;
        session.writeHeightsMissedInTakeover(chain.getKey(), chain.getValue().first());
      }
      last.put(chain.getKey(), chain.getValue().last());
    }
    return last;
  }

  /**
   * Returns false while a starting process waits to see whether a machine with the same node key
   * runs, and fails if one does. If both have already sent heartbeats, the first name stays.
   */
  private boolean checkNodeKeyUnique(SeatPoll poll) {
    List<String> twins = poll.othersWithNodeKey(name, identity.node());
    for (String twin : twins) {
      if (heartbeats.hasRecentHeartbeat(twin) && (beatAt.isEmpty() || twin.compareTo(name) < 0)) {
        throw Database.sameNodeKeyError(home, twin);
      }
    }
    return beatAt.isPresent() || twins.stream().noneMatch(heartbeats::mayBeRunning);
  }

  private List<SeatStatus.Member> members(SeatPoll poll) {
    Map<String, Long> ahead = poll.holder().map(MachineRow::heights).orElse(Map.of());
    return poll.machines().stream()
        .map(
            row ->
                new SeatStatus.Member(
                    row.name(),
                    isRunning(row.name()),
                    Optional.of(row.trouble())
                        .filter(why -> !why.isEmpty() && isRunning(row.name())),
                    row.blocksBehind(ahead)))
        .toList();
  }

  private void refreshRosterAndPruneBlocks(MachineSession session, SeatPoll poll)
      throws SQLException {
    addresses = poll.machines().stream().flatMap(row -> row.address().stream()).toList();
    listed =
        poll.machines().stream()
            .filter(row -> isRunning(row.name()))
            .flatMap(
                row -> row.address().map(address -> new Listed(address, row.joined())).stream())
            .toList();
    roster = session.readRoster(members(poll));
    olderHolderHeights = holderHeights;
    holderHeights =
        poll.holder().map(MachineRow::heights).orElse(Map.of()).entrySet().stream()
            .collect(Collectors.toMap(chain -> Hash.ofHex(chain.getKey()), Map.Entry::getValue));
    if (!olderHolderHeights.keySet().containsAll(holderHeights.keySet())) {
      certificates = session.readCertificates();
    }
    if (status.isHeldHere()) {
      session.pruneSharedBlocks(heartbeats.machinesSilentFor(ABSENCE));
    } else if (isHeldByOther(poll) && heartbeats.hasSeatBeenStableBriefly()) {
      database.prepareSpareSession();
    }
  }

  @Override
  public MachineView view() {
    SeatStatus now = status;
    return new MachineView(name, server, now.epoch(), now.isHeldHere(), polls);
  }

  @Override
  public List<Listed> runningMachines() {
    return listed;
  }

  @Override
  public List<ListenAddress> addresses() {
    return addresses;
  }

  @Override
  public void publishOwnEntry(Listed now) {
    self = Optional.of(now);
  }

  @Override
  public void setOtherViews(List<MachineView> views) {
    others = views;
  }

  /**
   * Stops polling the database. Waits briefly for the polling thread to finish its local writes and
   * to deregister this machine from the database.
   */
  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread, LEAVING);
  }
}
