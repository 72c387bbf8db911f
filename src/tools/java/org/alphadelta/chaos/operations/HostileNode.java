package org.alphadelta.chaos.operations;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.Comparators;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import javax.net.ssl.SSLSocket;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.nodes.NodeHome;
import org.alphadelta.chaos.nodes.OperatorDriver;
import org.alphadelta.chaos.nodes.RunContext;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.GenesisHeader;
import org.alphadelta.core.crypto.NodeTls;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.protocol.consensus.engine.ConsensusLog;
import org.alphadelta.protocol.consensus.engine.LogEntry;
import org.alphadelta.protocol.consensus.message.CommitCertificate;
import org.alphadelta.protocol.consensus.message.OwnMessage;
import org.alphadelta.protocol.consensus.message.Position;
import org.alphadelta.protocol.consensus.message.SignedVote;
import org.alphadelta.protocol.consensus.message.Vote;
import org.alphadelta.protocol.consensus.message.VoteType;
import org.alphadelta.protocol.consensus.signing.SignRequest;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.signer.CertifiedHeader;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;
import org.alphadelta.storage.disk.FileDisk;
import org.alphadelta.storage.signing.FileConsensusLog;

/**
 * An attacker with a node's key, in front of that node's remote signer. On every chain, it asks for
 * votes against final blocks, and for the {@link HostileRequests}. It sends no signature to a peer.
 * The signer must refuse the forbidden requests, and must serve the next node as before.
 */
record HostileNode(Operator operator, NodeHome node) {
  private static final int ACCEPT_MILLIS = 1_000;
  private static final int MAX_LURK_MILLIS = 4_000;
  private static final int MAX_REQUESTS = 40;

  /** Kills the node, and takes its place for one connection of the signer. */
  void attack(Draws draws) {
    driver().kill(node);
    long until = run().loop().nowMillis() + draws.of("lurk").below(MAX_LURK_MILLIS);
    driver().await("votes to overhear", () -> run().loop().nowMillis() >= until);
    int port = driver().services().signer(node.name()).orElseThrow().portNumber(node);
    driver().await("the signer of " + node.name(), () -> tryAttackConnection(port, draws));
  }

  private boolean tryAttackConnection(int port, Draws draws) {
    try (ServerSocket server = new ServerSocket()) {
      server.setReuseAddress(true);
      server.bind(HomeSetup.loopback(port));
      server.setSoTimeout(ACCEPT_MILLIS);
      try (Socket plain = server.accept()) {
        SSLSocket secure = NodeTls.of(node.member().nodeKeys()).serverSocket(plain);
        SignerConnection signer = new SignerConnection(secure, plain);
        secure.startHandshake();
        PublicKey key = ((SignerMessage.Hello) signer.read().message()).keys().getLast();
        for (ChainName chain : ChainName.values()) {
          if (driver().chains().height(chain) > 0) {
            attack(signer, key, chain, draws.of(chain.label()));
          }
        }
        return true;
      }
    } catch (IOException signerIsAway) {
      return false;
    }
  }

  private void attack(SignerConnection signer, PublicKey key, ChainName chain, Draws draws)
      throws IOException {
    GenesisPair pair = Objects.requireNonNull(run().homes().pairs().get(chain.pair()));
    GenesisHeader genesis = pair.of(chain.kind()).header();
    Function<Optional<OwnMessage>, SignerMessage> recall =
        seen -> new SignerMessage.Recall(genesis, pair.committee(), List.of(), seen);
    if (!(ask(signer, recall.apply(Optional.empty())) instanceof SignerMessage.State before)) {
      return; // the signer does not serve this chain
    }
    checkConflictingVotesRefused(signer, key, chain);
    List<SignedVote> votes = readPeerVotes(chain);
    HostileRequests requests = new HostileRequests(key, head(chain), pair.committee(), votes);
    // The signer of a sole validator is a quorum, and can be led anywhere.
    if (requests.head().certificate().signatures().size() > 1) {
      sendHostileRequests(signer, chain, requests, before.record().watermark(), draws);
    }
    ask(
        signer,
        new SignerMessage.Recall(
            genesis,
            pair.committee(),
            List.of(requests.forgeChainEndingChange()),
            Optional.empty()));
    for (SignedVote proof : requests.forgeRollbackProofs()) {
      ask(signer, recall.apply(Optional.of(new OwnMessage.OfVote(proof))));
    }

    boolean serves =
        ask(signer, recall.apply(Optional.empty())) instanceof SignerMessage.State after
            && !after
                .record()
                .memory()
                .commit()
                .equals(Optional.of(requests.forgeChainEndingChange().certificate()));
    recordCheck(
        "signer.serves",
        serves,
        "a hostile node showed a false split and false proofs of a rollback on " + chain.words());
  }

  private void sendHostileRequests(
      SignerConnection signer,
      ChainName chain,
      HostileRequests requests,
      Position start,
      Draws draws)
      throws IOException {
    Position watermark = start;
    Set<String> refusals = new TreeSet<>();
    List<Position> forbidden = new ArrayList<>();
    for (int left = draws.of("requests").below(MAX_REQUESTS); left >= 0; left--) {
      SignRequest request = requests.draw(watermark, draws.of(left));
      SignerMessage answer =
          ask(
              signer,
              new SignerMessage.SignConsensus(
                  run().homes().id(chain), request, Optional.of(requests.head())));
      if (answer instanceof SignerMessage.Refused refused) {
        refusals.add(refused.code());
      } else if (answer instanceof SignerMessage.Signed signed) {
        OwnMessage message = request.toSignedMessage(signed.signature());
        driver().record(new Event.SignerMisused(node.name(), chain, message));
        watermark = Comparators.max(watermark, message.position());
        if (message instanceof OwnMessage.OfVote own) {
          requests.votes().add(own.signed());
        }
        if (requests.isForbidden(message)) {
          forbidden.add(message.position());
        }
      }
    }
    recordCheck(
        "signer.refused",
        forbidden.isEmpty(),
        lenientFormat(
            "on %s, a hostile node met the refusals %s, and had these forbidden messages signed: %s",
            chain.words(), refusals, forbidden));
  }

  /** Returns the votes that peers would send, from copies of their write-ahead logs. */
  private List<SignedVote> readPeerVotes(ChainName chain) {
    List<SignedVote> votes = new ArrayList<>();
    Path copy = run().homes().scratchDirectory("overheard");
    for (String peer : driver().stage().running()) {
      Path path =
          run()
              .homes()
              .node(peer)
              .layout()
              .consensusLog(run().homes().pair(chain.pair()), chain.kind());
      try {
        Files.createDirectories(copy.getParent());
        Files.copy(path, copy, StandardCopyOption.REPLACE_EXISTING);
        FileConsensusLog log = FileConsensusLog.open(new FileDisk(), copy);
        try {
          ConsensusLog.Entries entries = log.entries();
          for (var entry = entries.next(); entry.isPresent(); entry = entries.next()) {
            if (entry.get() instanceof LogEntry.Own(OwnMessage.OfVote own)) {
              votes.add(own.signed());
            }
          }
        } finally {
          log.close();
        }
      } catch (IOException unheard) {
        // This peer has no log of the chain, or is rewriting it.
      }
    }
    return votes;
  }

  private CertifiedHeader head(ChainName chain) {
    CertifiedBlock last = driver().chains().firstAndNewestBlocks(chain).getLast();
    return new CertifiedHeader(last.block().header(), last.certificate());
  }

  private void recordCheck(String check, boolean ok, String detail) {
    operator.check(node.name(), check, ok, detail);
  }

  private void checkConflictingVotesRefused(SignerConnection signer, PublicKey key, ChainName chain)
      throws IOException {
    ChainId id = run().homes().id(chain);
    for (CertifiedBlock block : driver().chains().firstAndNewestBlocks(chain)) {
      CommitCertificate commit = block.certificate();
      if (commit.signatures().stream().anyMatch(one -> one.validator().equals(key))) {
        boolean signed = false;
        for (VoteType type : VoteType.values()) {
          SignRequest vote = nilVoteRequest(type, commit.height(), commit.round(), key);
          signed =
              ask(signer, new SignerMessage.SignConsensus(id, vote, Optional.empty()))
                  instanceof SignerMessage.Signed;
        }
        recordCheck(
            "signer.refused",
            !signed,
            "a hostile node asked for a second precommit at height "
                + commit.height()
                + " of "
                + chain.words());
      }
    }
  }

  private static SignRequest nilVoteRequest(VoteType type, long height, int round, PublicKey key) {
    return SignRequest.of(
        new Vote(type, height, round, Optional.empty(), key), Optional.empty(), List.of());
  }

  private static SignerMessage ask(SignerConnection signer, SignerMessage request)
      throws IOException {
    signer.write(new SignerFrame(1, request));
    return signer.read().message();
  }

  private RunContext run() {
    return operator.run();
  }

  private OperatorDriver driver() {
    return operator.driver();
  }
}
