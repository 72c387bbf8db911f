package org.alphadelta.signer.serve;

import static org.alphadelta.signer.serve.Requests.KEY;
import static org.alphadelta.signer.serve.Requests.NEXT;
import static org.alphadelta.signer.serve.Requests.hash;
import static org.alphadelta.signer.serve.Requests.sign;
import static org.alphadelta.signer.serve.Requests.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.Signature;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.chain.Committee;
import org.alphadelta.core.chain.Member;
import org.alphadelta.core.chain.NetworkId;
import org.alphadelta.core.chain.Role;
import org.alphadelta.core.crypto.Ed25519;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.Waiting;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.alphadelta.protocol.wire.Endpoint;
import org.alphadelta.protocol.wire.ListenAddress;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.signer.policy.Permission;
import org.alphadelta.signer.state.StateMaintenance;
import org.alphadelta.signer.state.StateStore;
import org.alphadelta.signer.store.HeldKey;
import org.alphadelta.signer.store.SignerHome;
import org.alphadelta.signer.store.SignerLog;
import org.alphadelta.signer.store.SignerSettings;
import org.alphadelta.storage.signing.SigningFolder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A hostile node against a signer with real files and sockets. */
class HostileNodeTest {
  private static final String SIGNED = "signed";
  private static final Committee FOUNDERS =
      Committee.of(List.of(new Member(KEY.publicKey(), Role.GOVERNOR)));
  private static final GenesisPair PAIR = Pairs.testnet(FOUNDERS, 1000);
  private static final ChainId ALPHA = PAIR.id().chain(ChainKind.ALPHA);
  private static final KeyPair LINK = KeyPair.ofSeed(hash("link").bytes());
  private static final KeyPair NODE = KeyPair.ofSeed(hash("node").bytes());

  @TempDir private Path directory;
  private SignerHome home;
  private SigningService service;
  private Approvals approvals;

  @BeforeEach
  void start() throws IOException {
    home = SignerHome.of(directory);
    create();
    service = open();
    approvals.approve(Permission.forGenesis(PAIR.id()), SignerStage.LIFETIME);
    service.applyApprovalsAndListMissingFiles();
    service.syncCommitteeAndReturnState(
        new SignerMessage.Recall(PAIR.alpha().header(), FOUNDERS, List.of(), Optional.empty()));
  }

  @AfterEach
  void stop() {
    service.close();
  }

  private void create() {
    HeldKey key =
        new HeldKey(KEY.publicKey(), new HeldKey.InFile(Path.of("unused"), Optional.empty()));
    home.write(new SignerSettings(NetworkId.TESTNET, List.of(key)));
    try (StateStore store = home.openState()) {
      StateMaintenance.declareNeverSigned(store);
    }
    approvals = new Approvals(home);
  }

  private SigningService open() throws IOException {
    SigningService opened = new SigningService(home);
    opened.addKey(KEY);
    return opened;
  }

  private static String outcome(SignerMessage.Sign request, SignerMessage answer) {
    if (answer instanceof SignerMessage.Signed(Signature signature)) {
      assertThat(Ed25519.verifier().verify(request.key(), request.message(), signature)).isTrue();
      return SIGNED;
    }
    return ((SignerMessage.Refused) answer).code();
  }

  private static SignerMessage.SignConsensus prevote(ChainId chain, String block) {
    Vote vote = new Vote(VoteType.PREVOTE, 1, 0, Optional.of(hash(block)), KEY.publicKey());
    return new SignerMessage.SignConsensus(
        chain, SignRequest.of(vote, Optional.empty(), List.of()), Optional.empty());
  }

  @Test
  void madeUpChainsLeaveNoState() throws IOException {
    for (int generation = 1; generation <= SignerMessage.MAX_AWAITING + 2; generation++) {
      ChainId chain = new ChainId(NetworkId.TESTNET, generation, ChainKind.ALPHA, ALPHA.genesis());
      assertThat(outcome(vote(chain, 1, "a"), service.sign(prevote(chain, "a"))))
          .isEqualTo("signer-no-state");
    }
    assertThat(approvals.listPending()).isEmpty();
    assertThat(new SigningFolder(home.layout()).readEntries()).hasSize(2);
  }

  @Test
  void aSecondSignerCannotUseTheDirectory() {
    assertThatThrownBy(this::open).isInstanceOf(OperatorError.class);
  }

  @Test
  void twoMachinesShareOneWatermark() throws IOException {
    try (Machine first = new Machine();
        Machine second = new Machine()) {
      SignerConnection one = first.accept(NODE);
      SignerConnection two = second.accept(NODE);
      one.write(new SignerFrame(1, prevote(ALPHA, "a")));
      two.write(new SignerFrame(1, prevote(ALPHA, "b")));
      assertThat(
              List.of(
                  outcome(vote(ALPHA, 1, "a"), one.read().message()),
                  outcome(vote(ALPHA, 1, "b"), two.read().message())))
          .containsOnlyOnce(SIGNED);
      assertThat(new SignerLog(home).readEntries())
          .extracting(SignerLog.Entry::event)
          .as("a lost race")
          .doesNotContain(SignerLog.Event.REFUSED);
      one.write(new SignerFrame(2, sign(Bytes.EMPTY)));
      assertThat(one.read().message()).isInstanceOf(SignerMessage.Refused.class);
      assertThat(new SignerLog(home).readEntries())
          .extracting(SignerLog.Entry::event)
          .containsOnlyOnce(SignerLog.Event.REFUSED);

      service.addKey(NEXT);
      assertThat(one.read().message())
          .isEqualTo(
              new SignerMessage.Hello(
                  SignerMessage.VERSION, List.of(KEY.publicKey(), NEXT.publicKey())));
    }
  }

  @Test
  @Tag("full")
  @Timeout(60)
  void aNodeThatReadsNothingHoldsUpNoSiblingAndIsDialledAgain() throws IOException {
    for (int sequence = 0; sequence < SignerMessage.MAX_AWAITING; sequence++) { // makes pongs large
      service.sign(
          sign(
              new Transaction(
                      ALPHA,
                      KEY.publicKey(),
                      sequence,
                      new Payload.TransferPublic(NEXT.publicKey(), 1))
                  .signingBytes()));
    }
    try (Machine frozen = new Machine()) {
      SignerConnection full = frozen.accept(NODE);
      for (int i = 0; i < 2000; i++) {
        full.write(
            new SignerFrame(1, i % 20 == 0 ? prevote(ALPHA, "a") : new SignerMessage.Ping(true)));
      }
      CompletableFuture<SignerConnection> again =
          CompletableFuture.supplyAsync(
              () -> assertDoesNotThrow(() -> frozen.accept(NODE)),
              task -> Thread.ofPlatform().start(task));
      try (Machine sibling = new Machine()) {
        SignerConnection healthy = sibling.accept(NODE);
        assertThat(
                Waiting.until(
                    Duration.ofSeconds(30),
                    () ->
                        assertDoesNotThrow(
                            () -> {
                              healthy.write(new SignerFrame(1, prevote(ALPHA, "a")));
                              assertThat(healthy.read().message())
                                  .isInstanceOf(SignerMessage.Signed.class);
                              return again.isDone();
                            })))
            .isTrue();
        assertThat(again).isCompleted();
      }
    }
  }

  @Test
  void saysNothingToAnotherNodeKey() throws IOException {
    try (Machine machine = new Machine()) {
      assertThatThrownBy(() -> machine.accept(NEXT)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void dialsAgainAfterAProtocolError() throws IOException {
    try (Machine machine = new Machine()) {
      SignerConnection first = machine.accept(NODE);
      first.write(new SignerFrame(1, SignerMessage.Pong.EMPTY));
      assertThatThrownBy(first::read).isInstanceOf(IOException.class);
      SignerConnection second = machine.accept(NODE);
      second.write(new SignerFrame(2, new SignerMessage.Ping(true)));
      assertThat(second.read()).isEqualTo(new SignerFrame(2, SignerMessage.Pong.EMPTY));
    }
  }

  @Test
  void aVoteIsSignedWhileEndpointsOverflowTheirQueue() throws IOException {
    Endpoint endpoint =
        new Endpoint(
            NetworkId.TESTNET,
            KEY.publicKey(),
            NODE.publicKey(),
            Optional.of(new ListenAddress("node", 1)),
            1,
            List.of());
    SignerMessage.Sign flood = sign(endpoint.signingBytes());
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    service.addKey(
        new Signer() {
          @Override
          public PublicKey publicKey() {
            return KEY.publicKey();
          }

          @Override
          public Signature sign(Bytes message) {
            assertThat(!message.equals(flood.message()) || released.join()).isTrue();
            return KEY.sign(message);
          }
        });
    try (Machine machine = new Machine()) {
      try {
        SignerConnection connection = machine.accept(NODE);
        for (int i = 0; i < NodeSession.MAX_QUEUED + 2; i++) {
          connection.write(new SignerFrame(1, flood));
        }
        assertThat(outcome(flood, connection.read().message()))
            .isEqualTo(SignerMessage.Refused.BUSY);
        connection.write(new SignerFrame(2, prevote(ALPHA, "a")));
        SignerFrame answer = connection.read();
        while (answer.id() != 2) {
          answer = connection.read();
        }
        assertThat(outcome(vote(ALPHA, 1, "a"), answer.message())).isEqualTo(SIGNED);
      } finally {
        released.complete(true);
      }
    }
  }

  /** A node's signer port, and the dialer that expects {@link #NODE} there. */
  private final class Machine implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Exception> failure = new CompletableFuture<>();
    private final List<Socket> sockets = new ArrayList<>();
    private final NodeDialer dialer;

    Machine() throws IOException {
      ListenAddress address = ListenAddress.of((InetSocketAddress) port.getLocalSocketAddress());
      dialer =
          new NodeDialer(
              new NodeDialer.Node(NODE.publicKey(), address), LINK, service, failure::complete);
      dialer.start();
    }

    SignerConnection accept(KeyPair nodeKey) throws IOException {
      Socket plain = port.accept();
      sockets.add(plain);
      SignerConnection connection =
          new SignerConnection(NodeTls.of(nodeKey).serverSocket(plain), plain);
      assertThat(connection.read().message()).isInstanceOf(SignerMessage.Hello.class);
      return connection;
    }

    @Override
    public void close() throws IOException {
      dialer.close();
      port.close();
      for (Socket socket : sockets) {
        socket.close();
      }
      assertThat(failure).isNotDone();
    }
  }
}
