package org.alphadelta.operator.recovery;

import static org.alphadelta.Records.with;
import static org.alphadelta.protocol.ledger.SplitChains.PAIR;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.cli.Shell;
import org.alphadelta.cli.StubServer;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.chain.Header;
import org.alphadelta.node.config.PinFile;
import org.alphadelta.operator.client.ProofCase;
import org.alphadelta.operator.client.ProofCase.Head;
import org.alphadelta.operator.client.ProofCase.Node;
import org.alphadelta.operator.client.RemoteGenesis;
import org.alphadelta.protocol.genesis.Pins;
import org.alphadelta.protocol.genesis.Trust;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.block.Block;
import org.alphadelta.protocol.ledger.block.CertifiedBlock;
import org.alphadelta.protocol.ledger.block.SignedHistory;
import org.alphadelta.protocol.ledger.proof.SplitProof;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heights for a watermark, from an honest node and from one with keys that have left. */
@Tag("slow")
class CertifiedHeightsTest {
  private static final PublicKey OWN = PAIR.committee().keys().getFirst();

  @Test
  void theHeightOfDepartedKeysIsDroppedAlthoughTheyAnswerFirst(@TempDir Path directory)
      throws Exception {
    Path pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(PAIR)));
    StringWriter notes = new StringWriter();
    PrintWriter out = new PrintWriter(notes, true);
    Shell shell = new Shell(out, out, Map.of(), Optional.empty(), new SecureRandom());
    try (StubServer byzantine = new StubServer();
        StubServer honest = new StubServer()) {
      var heights =
          new CertifiedHeights(
              List.of(
                  Node.at(99, same -> same).serve(byzantine),
                  Node.at(25, ProofCase::real).serve(honest)),
              RemoteGenesis.Root.read(pins),
              PAIR.committee().keys().subList(0, 1),
              RemoteGenesis.Own.NONE,
              shell);

      assertThat(heights.pollTipsUntilConclusive(Duration.ZERO))
          .map(ChainTip::height)
          .containsExactly(25L, 25L);
      assertThat(notes.toString()).contains(byzantine.url(), Trust.REPLACED);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a new block precedes every upgrade, 15000, false, true, true",
    "a block from the future may be old, 3600000, false, false, false",
    "a proposer may have dated its block ahead, 9000, false, false, false",
    "the remaining validators' new blocks say nothing about the new chains, 15000, true, true, false"
  })
  void onlyANewBlockBelowTheSplitOpensLaterChains(
      String promise,
      long aheadMillis,
      boolean splits,
      boolean isSafe,
      boolean opensLaterChains,
      @TempDir Path directory)
      throws Exception {
    Path pins = Files.writeString(directory.resolve("pins.json"), PinFile.format(Pins.of(PAIR)));
    PrintWriter out = new PrintWriter(new StringWriter(), true);
    Shell shell = new Shell(out, out, Map.of(), Optional.empty(), new SecureRandom());
    long timeMillis = System.currentTimeMillis() + aheadMillis;
    try (StubServer server = new StubServer()) {
      var node = node(25, timeMillis, splits).serve(server);
      var heights =
          new CertifiedHeights(
              List.of(node),
              RemoteGenesis.Root.read(pins),
              List.of(OWN),
              RemoteGenesis.Own.NONE,
              shell);
      assertThat(heights.pollTipsUntilConclusive(Duration.ZERO))
          .noneMatch(ChainTip::hasSafeWatermark);

      node(26, isSafe ? System.currentTimeMillis() + aheadMillis : timeMillis, splits)
          .serve(server);
      ChainTip alpha = heights.pollTipsUntilConclusive(Duration.ZERO).getFirst();

      assertThat(alpha.height()).isEqualTo(26);
      assertThat(alpha.hasSafeWatermark()).as(promise).isEqualTo(isSafe);
      assertThat(
              heights
                  .toRecovery(Map.of(alpha.chain(), alpha.chooseWatermark(true)))
                  .precedesAnyUpgrade())
          .as(promise)
          .isEqualTo(opensLaterChains);
    }
  }

  /** Returns a node that shows no upgrade certificate, whether or not its chains have split. */
  private static Node node(long height, long timeMillis, boolean splits) {
    return new Node(
        head(ProofCase.ALPHA, height, timeMillis, splits),
        head(ProofCase.DELTA, height, timeMillis, splits),
        List.of());
  }

  private static Head head(SignedHistory founded, long height, long timeMillis, boolean splits) {
    SignedHistory five = founded.to(1, 2, 3, 4, 5);
    SignedHistory remaining = five.to(1, 2, 3, 4);
    SignedHistory signers = splits ? remaining : five;
    Header header = with(signers.block(height).block().header(), "timeMillis", timeMillis);
    Header activation =
        with(remaining.changes().getLast().header(), "upgrade", Optional.of(PAIR.id().alpha()));
    return new Head(
        certified(with(header, "proposer", PAIR.committee().keys().getLast()), signers),
        five.changes(),
        SplitProof.of(
                certified(activation, five),
                remaining.committee(),
                ProofCase.state(header.chain().kind()))
            .filter(any -> splits));
  }

  private static CertifiedBlock certified(Header header, SignedHistory signers) {
    return TestChains.certify(
        header.chain(),
        new Block(header, signers.model().transactions()),
        signers.committee().keys().stream().filter(key -> !key.equals(OWN)).toList());
  }
}
