package org.alphadelta.operator.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.alphadelta.Records;
import org.alphadelta.cli.Cli;
import org.alphadelta.cli.StandardOutput;
import org.alphadelta.cli.Typed;
import org.alphadelta.node.runtime.Pairs;
import org.alphadelta.protocol.genesis.GenesisGenerator;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.governance.Actors;
import org.alphadelta.protocol.ledger.TestChains;
import org.alphadelta.protocol.ledger.state.Account;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.storage.disk.FileDisk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A payer types the same {@code adn tx transfer} again, after it has ended without a result. */
@Tag("slow")
class UnfinishedPaymentTest extends WalletFixture {
  private static final String PAY = "--amount 250 --wait";

  @ParameterizedTest
  @CsvSource({"key, true", "key, false", "home, true", "home, false"})
  void aRepeatAfterATimeoutPaysOnceAndTheNextIsANewPayment(String signer, boolean isPaidMeanwhile) {
    SignedTransaction first = timeOut(signer);
    if (isPaidMeanwhile) {
      node.chains().alphaBlock(first);
    } else {
      // The first attempt still waits somewhere, and the node counts it.
      node.available = Optional.of(new Account(640, 1));
    }

    Cli.Outcome repeat = node.pay(signer, PAY).exitsWith(0);

    assertThat(repeat.out()).contains(first.id().hex());
    assertThat(repeat.err()).contains("resuming");
    assertThat(node.received()).isEqualTo(250);
    assertThat(node.pay(signer, PAY).exitsWith(0).err()).doesNotContain("resuming");
    assertThat(node.received()).isEqualTo(500);
  }

  @Test
  void theAttemptIsNotedBeforeItIsSent() {
    List<Path> notes = new ArrayList<>();
    node.onOffer(
        signed -> {
          notes.addAll(listNotes());
          node.chains().alphaBlock(signed);
        });
    node.pay("key", PAY).exitsWith(0);
    assertThat(notes).hasSize(1);
    assertThat(node.state.resolve("adn/payments")).isEmptyDirectory();
  }

  @Test
  void exitCodeZeroWithoutWaitingEndsTheAttempt() {
    node.pay("key", "--amount 250").exitsWith(0);
    node.pay("key", "--amount 250").exitsWith(0);
    assertThat(node.received()).isEqualTo(500);
  }

  @Test
  void aResultThatCannotBePrintedLeavesTheAttemptOpen() throws IOException {
    Writer closed = Writer.nullWriter();
    closed.close();
    payInto(new PrintWriter(closed), PAY);
    assertThat(node.received()).isEqualTo(250);

    node.pay("key", PAY).exitsWith(0);
    assertThat(node.received()).isEqualTo(250);
  }

  /** The reader is {@code head -1}, or a mistyped {@code jq}, or an interrupted {@code ssh}. */
  @ParameterizedTest
  @CsvSource({"1, 0, 500", "0, 4, 250"})
  void aPipeMustTakeTheFirstLineOfTheResult(int linesRead, int exitCode, long received) {
    int actual = payInto(new Pipe(linesRead), PAY);

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.received()).isEqualTo(received);
    assertThat(actual).isEqualTo(exitCode);
  }

  @Test
  void aProofThatNobodyHasReadLeavesTheAttemptOpen() {
    SignedTransaction first = timeOut("key");
    node.chains().alphaBlock(first);
    typeInto(new Pipe(0), "tx show --wait " + first.id().hex());

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.received()).isEqualTo(250);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAttemptAfterTheSplitIsResumedOnTheOldChain(boolean isIncluded) {
    String options = "--amount 250 --after-split --timeout 1s";
    node.split(true);
    node.isLosing = true;
    assertThat(payInto(new Pipe(0), options)).isEqualTo(4);
    SignedTransaction first = node.offered.getLast();
    if (isIncluded) {
      node.chains().alphaBlock(first);
    } else {
      node.chains().alphaBlock();
      node.available = Optional.of(new Account(640, 1));
      node.held = Optional.of(first);
    }

    Cli.Outcome repeat = node.pay("key", options).exitsWith(isIncluded ? 3 : 0);

    assertThat(repeat.out()).contains(first.id().hex(), isIncluded ? "after-split" : "pending");
    assertThat(node.offered).containsOnly(first);
  }

  @Test
  void aKeptOrderIsNotCalledUnpaidWhenItsNodeStopsAnswering() {
    node.onOffer(
        signed -> {
          includeRival();
          node.hasKeys = false;
        });

    Cli.Outcome failed = node.pay("home", PAY + " --idempotency-key rent --timeout 2s");

    assertThat(failed.exitsWith(4).err()).doesNotContain(PaymentChecks.UNPAID);
  }

  /** A pipe whose reader leaves after some lines. */
  private static final class Pipe extends PrintWriter implements StandardOutput.MayBePipe {
    private int linesLeft;

    Pipe(int lines) {
      super(Writer.nullWriter());
      linesLeft = lines;
    }

    @Override
    public void println(String line) {
      if (linesLeft-- <= 0) {
        setError();
      }
    }

    @Override
    public boolean isPipe() {
      return true;
    }
  }

  @ParameterizedTest
  @CsvSource({"--wait, 500", "'', 250"})
  void onlyAProofByTxShowEndsTheAttempt(String option, long received) {
    SignedTransaction first = timeOut("key");
    node.chains().alphaBlock(first);
    node.type("tx show " + first.id().hex() + " " + option).exitsWith(0);

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.received()).isEqualTo(received);
  }

  @Test
  void aLookupByIdDoesNotNeedTheOtherChain() {
    SignedTransaction first = timeOut("key");
    node.chains().alphaBlock(first);
    node.isDeltaOpen = false;

    node.type("tx show --wait " + first.id().hex()).exitsWith(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--amount 251 --wait", PAY + " --memo a", PAY + " --sequence 1"})
  void anotherPaymentLeavesTheAttemptOpen(String other) {
    node.chains().alphaBlock(timeOut("key"));
    node.pay("key", other).exitsWith(0);
    long both = node.received();
    assertThat(both).isGreaterThanOrEqualTo(500);

    node.pay("key", PAY).exitsWith(0);
    assertThat(node.received()).isEqualTo(both);
  }

  @Test
  void theAttemptOfARunningCommandIsNotTaken() throws Exception {
    CompletableFuture<SignedTransaction> sent = new CompletableFuture<>();
    node.isLosing = true;
    node.onOffer(sent::complete);
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      Future<Cli.Outcome> running = threads.submit(() -> node.pay("key", PAY));
      sent.get(30, TimeUnit.SECONDS);
      assertThat(node.pay("key", PAY + " --timeout 0").exitsWith(4).err())
          .doesNotContain("resuming");
      node.isLosing = false;
      running.get().exitsWith(0);
    }
    node.pay("key", PAY).exitsWith(0);
    assertThat(node.received()).isEqualTo(500);
  }

  @Test
  void anAttemptThatARivalHasReplacedIsSignedAgain() {
    timeOut("key");
    includeRival();

    node.pay("key", PAY).exitsWith(0);

    assertThat(node.offeredNumbers()).containsExactly(0L, 1L);
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void aNewSignatureObeysTheFeeLimitOfTheRepeat() {
    timeOut("key");
    includeRival();

    node.pay("key", PAY + " --max-fee 10").exitsWith(3);

    assertThat(node.received()).isZero();
  }

  @Test
  void anAttemptWhoseBlockIsPrunedIsNotSignedAgain() {
    node.hasIndex = false;
    node.chains().alphaBlock(timeOut("key"));
    node.chains().alphaTo(12);
    node.oldestBlock = 10;

    node.pay("key", PAY + " --timeout 0").exitsWith(4);

    assertThat(node.received()).isEqualTo(250);
    assertThat(listNotes()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "true, true, 0, 250",
    "false, true, 0, 250",
    "true, false, 0, 0",
    "false, false, 3, 0"
  })
  void anAttemptIsResumedAfterAnUpgrade(
      boolean isPaid, boolean inherits, int exitCode, long onNewChain) {
    SignedTransaction first = timeOut("key");
    if (isPaid) {
      node.chains().alphaBlock(first);
    }
    node.upgrade(inherits);

    node.pay("key", PAY).exitsWith(exitCode);

    assertThat(node.received()).isEqualTo(onNewChain);
    assertThat(listNotes()).isEmpty();
  }

  @Test
  void aNodeThatIsBehindTheAttemptsChainSendsNothing() {
    node.upgrade(true);
    timeOut("key");
    node.stored.removeLast();

    node.pay("key", PAY).isRefused(4, listNotes().getFirst().toString());
    assertThat(node.offeredNumbers()).hasSize(1);
  }

  @Test
  void anAttemptOnAnotherNetworkOfThatNameIsLeftAlone() {
    timeOut("key");
    GenesisPair other =
        GenesisGenerator.generatePair(
            Records.with(ScriptedNode.FIRST.alpha().parameters(), "deltaMinAlphaBlocks", 2L),
            Records.with(ScriptedNode.FIRST.delta().parameters(), "deltaMinAlphaBlocks", 2L),
            Optional.empty());
    node.stored.set(0, new ScriptedNode.Generation(other, Pairs.chains(other)));

    assertThat(node.pay("key", PAY).exitsWith(0).err()).doesNotContain("resuming");
    assertThat(listNotes()).hasSize(1);
  }

  @Test
  void aDamagedNoteIsNotTakenForNone() throws IOException {
    node.chains().alphaBlock(timeOut("key"));
    Path note = Files.writeString(listNotes().getFirst(), "0a");

    node.pay("key", PAY).isRefused(4, note.toString());
    assertThat(node.received()).isEqualTo(250);
  }

  @Test
  void aRefusalOfTheOwnNodeLeavesNoAttempt() {
    node.pay("home", "--amount 5000").isRefused(3, "insufficient-balance");
    assertThat(listNotes()).isEmpty();
  }

  @Test
  void aUserWithoutAHomeGetsOnlyAPrivateSpareFolder() throws IOException {
    Path spare = directory.resolve("spare");
    var folders = new NoteFolders(Optional.of(node.key.resolve("impossible")), spare);
    Path note = Files.writeString(folders.createFolder().resolve("a.attempt"), "");
    assertThat(folders.listNotes("*")).containsExactly(note);
    assertThat(new NoteFolders(Optional.of(node.state), spare).listNotes("*"))
        .containsExactly(note);

    Files.setPosixFilePermissions(spare, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThat(folders.listNotes("*")).isEmpty();
    assertThatThrownBy(folders::createFolder).hasMessageContaining("XDG_STATE_HOME");
  }

  private int payInto(PrintWriter out, String options) {
    return typeInto(
        out, "tx transfer --chain alpha --to %s --key %s " + options, ScriptedNode.TO, node.key);
  }

  private int typeInto(PrintWriter out, String line, Object... values) {
    return node.user()
        .root(out, new PrintWriter(Writer.nullWriter()))
        .execute(Typed.words(line + " --node " + node.url(), values));
  }

  private void includeRival() {
    node.chains()
        .alphaBlock(
            TestChains.sign(node.chains().alpha, ScriptedNode.KEY, TestChains.pay(Actors.v(8), 1)));
  }

  /** Returns the attempt of a command that has given up. No block holds it. */
  private SignedTransaction timeOut(String signer) {
    node.isLosing = true;
    node.pay(signer, PAY + " --timeout 0").exitsWith(4);
    node.isLosing = false;
    return node.offered.getLast();
  }

  private List<Path> listNotes() {
    Path folder = node.state.resolve("adn/payments");
    return new FileDisk()
        .list(folder).stream()
            .filter(name -> name.endsWith(".attempt"))
            .map(folder::resolve)
            .toList();
  }
}
