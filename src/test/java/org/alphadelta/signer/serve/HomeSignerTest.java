package org.alphadelta.signer.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Signer;
import org.alphadelta.core.SignerRefused;
import org.alphadelta.core.chain.GenesisPairId;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.operator.backup.SignStates;
import org.alphadelta.protocol.consensus.signing.SignRecord;
import org.alphadelta.protocol.consensus.signing.SignState;
import org.alphadelta.protocol.governance.Ballot;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.state.StateTransaction;
import org.alphadelta.signer.store.HomeSigning;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.disk.FormatFile;
import org.alphadelta.storage.disk.HomeLayout;
import org.alphadelta.storage.signing.SigningOrigin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HomeSignerTest {
  private static final GenesisPairId PAIR =
      new GenesisPairId(NetworkId.TESTNET, 0, Requests.ALPHA.genesis(), Requests.DELTA.genesis());

  @TempDir private Path root;
  private HomeSigning state;
  private HomeSigner signer;
  private Signer key;

  @BeforeEach
  void create() {
    state =
        new HomeSigning(new FileDisk(), new HomeLayout(root), List.of(Requests.KEY.publicKey()));
    new FormatFile(state.home()).writeIfAbsent(state.disk());
    new SigningOrigin(state.disk(), state.home(), state.validator()).declareNeverSigned();
    open();
    assertThat(signer.tryCreate(PAIR, false)).isTrue();
  }

  private void open() {
    signer = new HomeSigner(state);
    key = signer.guard(Requests.KEY);
  }

  @AfterEach
  void close() {
    signer.close();
  }

  private void vote(Signer with, long sequence, Ballot ballot) {
    Bytes message =
        Requests.transaction(sequence, new Payload.CastVote(Requests.PROPOSAL, ballot)).message();
    assertThat(with.request(message, Optional.of(Requests.SUBMISSION.canonical())).poll())
        .contains(Requests.KEY.sign(message));
  }

  private Signer typed() {
    return key.forCommand(Duration.ofSeconds(1));
  }

  @Test
  void onlyACommandCastsAVote() {
    assertThatThrownBy(() -> vote(key, 0, Ballot.YES)).isInstanceOf(SignerRefused.class);
    vote(typed(), 0, Ballot.NO);
    assertThatThrownBy(() -> vote(key, 1, Ballot.YES)).isInstanceOf(SignerRefused.class);
  }

  @Test
  void aYesIsFinalAndIsSignedAgainAfterARestart() {
    vote(typed(), 0, Ballot.YES);
    close();
    open();
    vote(key, 5, Ballot.YES);
    assertThatThrownBy(() -> vote(typed(), 6, Ballot.NO)).hasMessageContaining("final");
  }

  @Test
  void aYesOfAnEarlierReleaseIsSignedAgainWithoutACommand() {
    close();
    Hash yes = Permission.yesId(Requests.ALPHA, Requests.PROPOSAL);
    try (StateStore store = state.open()) {
      StateTransaction.run(
          store,
          next -> {
            next.edit(draft -> draft.signed.put(yes, Permission.forSignedYes(yes, "Yes")));
            return true;
          });
    }
    open();
    vote(key, 0, Ballot.YES);
  }

  @Test
  void attestsOneGenesisOfAGeneration() {
    var rival = new GenesisPairId(NetworkId.TESTNET, 0, Requests.hash("rival"), PAIR.delta());
    var unused = key.sign(Requests.attestation(PAIR, Requests.KEY).message());
    assertThatThrownBy(() -> key.sign(Requests.attestation(rival, Requests.KEY).message()))
        .isInstanceOf(SignerRefused.class);
  }

  @Test
  void theKeySignsNoVoteOfConsensusPastTheGuard() {
    assertThatThrownBy(() -> key.sign(Requests.vote(Requests.ALPHA, 1, "block").message()))
        .isInstanceOf(SignerRefused.class);
  }

  @Test
  void storesALastSignableHeightInTheRealState() throws IOException {
    SignState stub = signer.open(Requests.ALPHA);
    stub.store(stub.load().orElseThrow().withLastSignableHeight(9));
    assertThat(SignStates.readAll(state.home()).values())
        .contains(SignRecord.initial(Requests.ALPHA, state.validator()).withLastSignableHeight(9));
  }
}
