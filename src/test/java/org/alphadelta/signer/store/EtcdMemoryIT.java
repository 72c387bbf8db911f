package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.alphadelta.core.Hash;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.ValidatorId;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.Role;
import org.alphadelta.harness.EtcdCluster;
import org.alphadelta.harness.Memory;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.PolkaCertificate;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteSignature;
import org.alphadelta.protocol.consensus.signing.HeightMemory;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.ledger.proof.CommitteeChange;
import org.alphadelta.signer.etcd.EtcdAccess;
import org.alphadelta.signer.etcd.EtcdClient;
import org.alphadelta.signer.etcd.EtcdRegister;
import org.alphadelta.signer.guard.GuardState;
import org.alphadelta.signer.state.StateStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the peak resident memory of a real member, while a signer stores the votes of one of 100
 * validators as fast as it can. Each certificate has all 100 signatures.
 */
@Tag("full")
@Tag("long")
class EtcdMemoryIT {
  private static final int VALIDATORS = 100;
  private static final long LIMIT_MIB = 400;

  /** At the default timing. A height has two votes on each of two chains. */
  private static final int HEIGHTS_PER_MINUTE = 30;

  /** The log is then just short of 20,000 entries, so a restart has the most to read. */
  private static final int MINUTES = 164;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Random random = new Random(1);
  private final List<PublicKey> keys =
      Stream.generate(() -> PublicKey.of(drawBytes(PublicKey.LENGTH))).limit(VALIDATORS).toList();
  private final CommitteeChange change =
      new CommitteeChange(
          CERTIFICATE.activation(),
          CommitCertificate.of(1, 0, CERTIFICATE.activation().hash(), drawSignatures()),
          Committee.of(keys.stream().map(key -> new Member(key, Role.GOVERNOR)).toList()));
  @TempDir private Path directory;

  /** A cluster of 0.5.0 keeps the larger number. */
  @ParameterizedTest
  @ValueSource(ints = {10_000, 1_000})
  @Timeout(900)
  void aMemberStaysWithinItsMemory(int snapshotCount) throws IOException {
    assumeTrue(EtcdCluster.isOnPath("etcd"), "needs etcd");
    Map<String, Long> peaks = new LinkedHashMap<>();
    try (EtcdCluster etcd = EtcdCluster.start(directory.resolve("etcd"), 1)) {
      etcd.kill(0);
      Path settings = etcd.folder().resolve("e0/etcd.yml");
      Files.writeString(
          settings,
          Files.readString(settings).replaceFirst("(snapshot-count: )\\d+", "$1" + snapshotCount));
      etcd.startAll();
      EtcdAccess access = EtcdAccess.read(etcd.folder());
      SignerHome home = SharedHomes.create(directory, "s1");
      SharedHomes.initialize(home, EtcdRegister.connect(access));

      try (var store = new SharedStateStore(EtcdRegister.connect(access), home, Optional.empty())) {
        var client = new EtcdClient(access);
        for (int minute = 1; minute <= MINUTES; minute++) {
          voteForAMinute(store, client, access.endpoints().getFirst(), minute);
          if (minute == 60 || minute == MINUTES) {
            peaks.put("after " + minute + " minutes", readPeakMib(etcd));
          }
        }
      }
      etcd.kill(0);
      etcd.startAll();
      peaks.put("after a restart", readPeakMib(etcd));
    }
    System.out.println("snapshot-count " + snapshotCount + ", in MiB: " + peaks);
    assertThat(peaks.values()).allMatch(mib -> mib > 0 && mib <= LIMIT_MIB);
  }

  /** Also compacts, as the member would by itself if the minute were real. */
  private void voteForAMinute(StateStore store, EtcdClient client, URI member, int minute) {
    String revision =
        client
            .call(member, "/v3/maintenance/status", EtcdClient.request(), PATIENCE)
            .at("/header/revision")
            .asString();
    for (int i = 0; i < HEIGHTS_PER_MINUTE; i++) {
      vote(store, ALPHA, minute * HEIGHTS_PER_MINUTE + i);
      vote(store, StateStoreContract.DELTA, minute * HEIGHTS_PER_MINUTE + i);
    }
    var unused =
        client.call(
            member, "/v3/kv/compaction", EtcdClient.request().put("revision", revision), PATIENCE);
  }

  private void vote(StateStore store, ChainId chain, long height) {
    Hash block = change.header().hash();
    var parent = CommitCertificate.of(height - 1, 0, block, drawSignatures());
    var polka = PolkaCertificate.of(height, 0, block, drawSignatures());
    var decided = new CommitCertificate(height, 0, block, List.of());
    HeightMemory memory =
        store(store, chain, polka.prevoteOf(FIRST), HeightMemory.EMPTY.forHeightAfter(parent));
    var unused = store(store, chain, decided.precommitOf(FIRST), memory.withLock(polka));
  }

  private HeightMemory store(StateStore store, ChainId chain, Vote vote, HeightMemory memory) {
    OwnMessage signed = new OwnMessage.OfVote(new SignedVote(vote, drawSignature()));
    Optional<GuardState> before = store.readChain(chain);
    SignRecord record =
        before
            .map(GuardState::record)
            .orElseGet(() -> SignRecord.initial(chain, new ValidatorId(FIRST)))
            .withSigned(signed)
            .with(memory.with(signed));
    assertThat(
            store.commit(
                new StateStore.Reads(store.readValidator(), Map.of(chain, before)),
                new StateStore.Writes(
                    Optional.empty(), List.of(new GuardState(record, Optional.of(change))))))
        .isTrue();
    return record.memory();
  }

  private static long readPeakMib(EtcdCluster etcd) throws IOException {
    return Memory.of(etcd.pid(0).orElseThrow()).mostMib();
  }

  private List<VoteSignature> drawSignatures() {
    return keys.stream().map(key -> new VoteSignature(key, drawSignature())).toList();
  }

  private Signature drawSignature() {
    return Signature.of(drawBytes(Signature.LENGTH));
  }

  private byte[] drawBytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
