package org.alphadelta.signer.store;

import static org.alphadelta.signer.serve.SignerStage.ALPHA;
import static org.alphadelta.signer.serve.SignerStage.CERTIFICATE;
import static org.alphadelta.signer.serve.SignerStage.FIRST;
import static org.alphadelta.signer.serve.SignerStage.SOURCE;
import static org.alphadelta.signer.serve.SignerStage.TARGET;
import static org.alphadelta.signer.serve.SignerStage.transaction;
import static org.alphadelta.signer.serve.SignerStage.yes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.Records;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.condition.ConditionCode;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SigningStep;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.policy.SignerRejections;
import org.alphadelta.signer.serve.SignerStage;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.storage.signing.Recovery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two signers with directories of their own, which share a register in memory. */
abstract class TwoSigners {
  static final String BUSY = SignerMessage.Refused.BUSY;
  static final String OTHER_CONTENT = "sign-other-content";
  static final String ROLLED_BACK = ConditionCode.ETCD_ROLLED_BACK.label();
  static final String FORGED = ConditionCode.ETCD_FORGED.label();
  static final SignerMessage.Sign YES = yes(0, TARGET, TARGET);
  static final SignerMessage.Sign NO =
      transaction(1, new Payload.CastVote(CERTIFICATE.proposal(), Ballot.NO));

  final MemoryRegister register = new MemoryRegister();
  @TempDir Path directory;

  /** A built-in signer. */
  SignerStage first;

  /** A remote signer. */
  SignerStage second;

  @BeforeEach
  void start() throws IOException {
    SignerHome home = SharedHomes.create(directory, "first");
    try (StateStore store = SharedHomes.openForRecovery(home, register)) {
      StateMaintenance.declareNeverSigned(store);
    }
    first = open(home);
    first.approve(Permission.forGenesis(SOURCE.id()));
    SharedHomes.list(home, register, new SharedName("second", ""));
    second = open(SharedHomes.create(directory, "second"));
  }

  @AfterEach
  void stop() {
    first.close();
    second.close();
  }

  SignerStage open(SignerHome home) {
    return new SignerStage(home, SharedHomes.open(home, register), home.root().endsWith("first"));
  }

  SignerStage restart(SignerStage signer) {
    signer.close();
    return open(signer.home);
  }

  static String prevote(SignerStage signer, GenesisPair block) {
    return prevote(signer, SOURCE.alpha().header(), block);
  }

  static String prevote(SignerStage signer, GenesisHeader genesis, GenesisPair block) {
    signer.service.syncCommitteeAndReturnState(
        new SignerMessage.Recall(genesis, SOURCE.committee(), List.of(), Optional.empty()));
    Vote vote = new Vote(VoteType.PREVOTE, 1, 0, Optional.of(block.id().alpha()), FIRST);
    return SignerStage.code(
        signer.service.sign(
            new SignerMessage.SignConsensus(
                genesis.chain(),
                SignRequest.of(vote, Optional.empty(), List.of()),
                Optional.empty())));
  }

  static List<String> problems(SignerStage signer) {
    return signer.service.pong().etcd().orElseThrow().problems().stream()
        .filter(one -> !one.rejection().equals(SignerRejections.etcdMembersUnknown()))
        .map(SignerMessage.Refused::code)
        .filter(code -> !code.equals(ConditionCode.ETCD_SLOW.label()))
        .toList();
  }

  static SignerMessage.Sign typed(SignerMessage.Sign request) {
    return Records.with(request, "commandEndsMillis", Long.MAX_VALUE);
  }

  void recoverAtFirst() {
    first = recover(first);
    second.service.poll();
  }

  /** Accepts the risk, as on a chain that waits for this validator. */
  SignerStage recover(SignerStage signer) {
    signer.close();
    try (StateStore store = SharedHomes.openForRecovery(signer.home, register)) {
      Position start = new Position(1, 0, SigningStep.NONE);
      StateMaintenance.recover(
          store,
          Recovery.beforeAnyUpgrade(Map.of(ALPHA, start, StateStoreContract.DELTA, start)),
          List.of());
    }
    return open(signer.home);
  }

  Snapshot readShared() {
    return first.home.sharedValues().decode(register.values, Optional.empty()).orElseThrow();
  }
}
