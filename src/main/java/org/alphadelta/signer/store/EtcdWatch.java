package org.alphadelta.signer.store;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.MonotonicClock;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Rejection;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.MemberStates;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.ValidatorState;

/**
 * What a signer with a shared state does apart from answering. It reads the state, so that an idle
 * signer notices trouble too. It lists its keys for a rotation, follows etcd's members, replaces a
 * slow leader, exchanges {@link SharedFiles}, and reports on etcd to its nodes.
 */
public final class EtcdWatch {
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
  private static final Duration INSPECTION_INTERVAL = Duration.ofSeconds(2);

  /** An inspection that is older than this says nothing. */
  private static final Duration INSPECTION_LIFETIME = Duration.ofSeconds(15);

  /** A compacted etcd needs far less than this share of its quota. */
  private static final int NEAR_QUOTA_PERCENT = 50;

  private record Inspection(MemberStates members, long millis) {}

  private final SharedName self;
  private final SharedStateStore store;
  private final SharedFiles files;
  private final InstantSource wall;
  private final MonotonicClock clock = MonotonicClock.system();
  private long nextRefreshMillis = clock.millis();
  private long nextInspectionMillis = clock.millis();
  private final MemberHistory history = new MemberHistory();
  private volatile Optional<Inspection> inspection = Optional.empty();

  public EtcdWatch(SignerHome home, SharedStateStore store) {
    this.self = home.readSettings().sharedName().orElseThrow();
    this.store = store;
    this.wall = home.clock();
    this.files = new SharedFiles(home, store);
  }

  /**
   * Does what is due. It may block for seconds, and only one thread may call it.
   *
   * @param keys those with which this signer can sign
   * @param copiesLock guards the genesis copies
   */
  public void poll(List<PublicKey> keys, Object copiesLock) {
    if (store.obstacle().isEmpty() && clock.millis() < nextRefreshMillis) {
      return;
    }
    nextRefreshMillis = clock.millis() + REFRESH_INTERVAL.toMillis();
    store.refresh();
    try {
      var own = new ValidatorState.ListedSigner(self.name(), keys);
      store.changeRoster(known -> enter(own, known));
      if (inspection.isEmpty() || clock.millis() >= nextInspectionMillis) {
        inspect();
      }
      files.exchange(copiesLock);
    } catch (StateStore.Busy | Register.Unavailable notNow) {
      // The report names the obstacle, and the next poll tries again.
      inspection = store.obstacle().isPresent() ? Optional.empty() : inspection;
    }
  }

  /** This adds a signer only beside those of release 0.5.0. Otherwise the store has an obstacle. */
  private SharedStateStore.Listing enter(ValidatorState.ListedSigner own, Snapshot known) {
    ValidatorState state = known.validator().state();
    ValidatorState next = state.edit(draft -> draft.signers.put(own.name(), own));
    return new SharedStateStore.Listing(
        next.signers().size() <= SignerMessage.MAX_SIGNERS ? next : state,
        known.roster().with(self));
  }

  private void inspect() {
    MemberStates members = history.add(store.inspectAndFollow(), store.countSlowCalls());
    inspection = Optional.of(new Inspection(members, clock.millis()));
    nextInspectionMillis = clock.millis() + INSPECTION_INTERVAL.toMillis();
    if (history.takeTurnToMoveLeader(clock.millis())) {
      LogCode.SIGNER_ETCD_LEADER_MOVED.log(
          "etcd has been slow under its leader {}, so another member is asked to lead",
          members.leader().orElseThrow());
      store.register().moveLeader();
    }
  }

  /** Does not block. {@code state} is empty if the store has an obstacle. */
  public SignerMessage.EtcdReport report(Optional<ValidatorState> state) {
    List<Rejection> problems = new ArrayList<>();
    store
        .obstacle()
        .or(() -> state.flatMap(ValidatorState::suspension))
        .filter(why -> ConditionCode.ofSigner(why.code()).isPresent())
        .ifPresent(problems::add);
    if (store.isSlow()) {
      problems.add(SignerRejections.etcdSlow(Register.SLOW));
    }
    Optional<MemberStates> last =
        (store.obstacle().isEmpty() ? inspection : Optional.<Inspection>empty())
            .filter(one -> clock.millis() - one.millis() < INSPECTION_LIFETIME.toMillis())
            .map(Inspection::members);
    if (store.isFull()) {
      problems.add(SignerRejections.etcdFull());
    } else {
      last.filter(all -> all.quotaBytes() > 0)
          .filter(all -> all.usedBytes() > all.quotaBytes() / 100 * NEAR_QUOTA_PERCENT)
          .ifPresent(all -> problems.add(SignerRejections.etcdNearQuota(all)));
    }
    if (last.isEmpty() && store.obstacle().isEmpty()) {
      problems.add(SignerRejections.etcdMembersUnknown());
    }
    int signers = state.map(known -> known.signers().size()).orElse(0);
    last.flatMap(all -> SignerRejections.etcdMemberLost(all, signers)).ifPresent(problems::add);
    store
        .register()
        .expiry()
        .flatMap(end -> end.describeIfNear(wall.instant()))
        .ifPresent(
            text -> problems.add(Rejection.of(ConditionCode.EXPIRY_NEAR.label(), text + ".")));
    return new SignerMessage.EtcdReport(
        self.name(),
        state.stream()
            .flatMap(known -> known.signers().stream())
            .map(ValidatorState.ListedSigner::name)
            .toList(),
        last.map(MemberStates::total)
            .orElseGet(
                () -> store.lastRoster().etcd().map(list -> list.members().size()).orElse(0)),
        problems.stream().map(SignerMessage.Refused::of).toList());
  }
}
