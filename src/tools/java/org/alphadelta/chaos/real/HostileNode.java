package org.alphadelta.chaos.real;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLSocket;
import org.alphadelta.chaos.behavior.Forger;
import org.alphadelta.chaos.history.Event;
import org.alphadelta.chaos.scenario.ChainName;
import org.alphadelta.chaos.scenario.Draws;
import org.alphadelta.consensus.message.BlockProposal;
import org.alphadelta.consensus.message.CommitCertificate;
import org.alphadelta.consensus.message.Vote;
import org.alphadelta.consensus.message.VoteType;
import org.alphadelta.consensus.signing.SignRequest;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.crypto.NodeTls;
import org.alphadelta.genesis.GenesisPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.ledger.CertifiedBlock;
import org.alphadelta.signer.CertifiedHeader;
import org.alphadelta.signer.SignerConnection;
import org.alphadelta.signer.SignerFrame;
import org.alphadelta.signer.SignerMessage;

/**
 * An attacker with a node's key, in front of that node's remote signer. On every chain, it asks for
 * votes against final blocks, and for arbitrary messages of the next height.
 */
record HostileNode(RunContext run, Crew crew, NodeHome node) {
  private static final int ACCEPT_MILLIS = 1_000;

  /** Kills the node, and takes its place for one connection of the signer. */
  void attack(Draws draws) {
    crew.kill(node);
    int port = crew.services().signer(node.name()).orElseThrow().portNumber(node);
    crew.await("the signer of " + node.name(), () -> serve(port, draws));
  }

  private boolean serve(int port, Draws draws) {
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
          if (crew.chains().height(chain) > 0) {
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
    GenesisPair pair = run.homes().genesis().read(chain.pair());
    ChainId id = run.homes().id(chain);
    obtains(
        signer,
        new SignerMessage.Recall(
            pair.of(chain.kind()).header(), pair.committee(), List.of(), Optional.empty()));
    List<CertifiedBlock> ends = crew.chains().ends(chain);
    for (CertifiedBlock block : ends) {
      CommitCertificate commit = block.certificate();
      if (commit.signatures().stream().anyMatch(one -> one.validator().equals(key))) {
        boolean signed = false;
        for (VoteType type : VoteType.values()) {
          signed =
              obtains(
                  signer,
                  new SignerMessage.SignConsensus(
                      id, nil(type, commit.height(), commit.round(), key), Optional.empty()));
        }
        crew.record(
            new Event.Inspected(
                node.name(),
                "signer.refused",
                !signed,
                "a hostile node asked for a second precommit at height "
                    + commit.height()
                    + " of "
                    + chain.words()));
      }
    }
    CertifiedHeader head =
        new CertifiedHeader(ends.getLast().block().header(), ends.getLast().certificate());
    long next = head.header().height() + 1;
    for (SignRequest request :
        List.of(
            SignRequest.of(
                new BlockProposal(next, 0, Forger.wrongHash(), Optional.empty(), key), List.of()),
            nil(VoteType.PREVOTE, next, 0, key),
            nil(VoteType.PRECOMMIT, next, 0, key))) {
      if (draws.of(request.position().toString()).chance(0.5)) {
        obtains(signer, new SignerMessage.SignConsensus(id, request, Optional.of(head)));
      }
    }
  }

  private static SignRequest nil(VoteType type, long height, int round, PublicKey key) {
    return SignRequest.of(
        new Vote(type, height, round, Optional.empty(), key), Optional.empty(), List.of());
  }

  /** Sends a request, and returns whether the answer is a signature. */
  private static boolean obtains(SignerConnection signer, SignerMessage request)
      throws IOException {
    signer.write(new SignerFrame(1, request));
    return signer.read().message() instanceof SignerMessage.Signed;
  }
}
