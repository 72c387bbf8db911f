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
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.etcd.Register;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.state.ValidatorState;

/**
 * What a signer with a shared state does apart from answering. It reads the state, so that an idle
 * signer notices trouble too. It lists its keys for a rotation, exchanges {@link SharedFiles}, and
 * reports on etcd to its nodes.
 */
public final class EtcdWatch {
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(1);
  private static final Duration INSPECTION_INTERVAL = Duration.ofSeconds(5);

  /** A compacted etcd needs far less than this share of its quota. */
  private static final int NEAR_QUOTA_PERCENT = 50;

  private final String name;
  private final SharedStateStore store;
  private final SharedFiles files;
  private final InstantSource wall;
  private final MonotonicClock clock = MonotonicClock.system();
  private long nextRefreshMillis = clock.millis();
  private long nextInspectionMillis = clock.millis();
  private volatile Register.Members members = new Register.Members(0, 0, 0, 0);

  public EtcdWatch(String name, SignerHome home, SharedStateStore store) {
    this.name = name;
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
      var own = new ValidatorState.ListedSigner(name, keys);
      if (!store.readValidator().signers().contains(own)) {
        StateTransaction.run(store, state -> state.tryList(own));
      }
      if (clock.millis() >= nextInspectionMillis) {
        members = store.register().inspect();
        nextInspectionMillis = clock.millis() + INSPECTION_INTERVAL.toMillis();
      }
      files.exchange(copiesLock);
    } catch (StateStore.Busy | Register.Unavailable notNow) {
      // The report names the obstacle, and the next poll tries again.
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
      problems.add(SignerRejections.etcdSlow(SharedStateStore.SLOW));
    }
    Register.Members last = members;
    if (store.isFull()) {
      problems.add(SignerRejections.etcdFull());
    } else if (last.quotaBytes() > 0
        && last.usedBytes() > last.quotaBytes() / 100 * NEAR_QUOTA_PERCENT) {
      problems.add(SignerRejections.etcdNearQuota(last));
    }
    if (last.healthy() < last.total()) {
      problems.add(SignerRejections.etcdMemberLost(last));
    }
    store
        .register()
        .expiry()
        .flatMap(end -> end.describeIfNear(wall.instant()))
        .ifPresent(
            text -> problems.add(Rejection.of(ConditionCode.EXPIRY_NEAR.label(), text + ".")));
    return new SignerMessage.EtcdReport(
        name,
        state.stream()
            .flatMap(known -> known.signers().stream())
            .map(ValidatorState.ListedSigner::name)
            .toList(),
        last.total(),
        problems.stream().map(SignerMessage.Refused::of).toList());
  }
}
