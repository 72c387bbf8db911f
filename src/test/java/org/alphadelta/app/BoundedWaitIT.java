package org.alphadelta.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.alphadelta.NotInMainnetBuild;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Hash;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.HomeSetup;
import org.alphadelta.harness.LiveMember;
import org.alphadelta.harness.LiveNetwork;
import org.alphadelta.harness.Simulated;
import org.alphadelta.harness.Terminal;
import org.alphadelta.harness.Waiting;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.ledger.transaction.Transaction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Blocks have 64 KiB, and 64 senders each keep four large transfers waiting. */
@Simulated
@Tag("full")
@NotInMainnetBuild
class BoundedWaitIT {
  private static final int SENDERS = 64;

  /** The first row of the table in docs/reference/rest.md. */
  private static final int BOUND = 12;

  private final List<KeyPair> keys =
      IntStream.rangeClosed(0, SENDERS)
          .mapToObj(i -> KeyPair.ofSeed(Sha256.plain(Bytes.utf8("payer " + i)).bytes()))
          .toList();
  private final long[] sequences = new long[SENDERS + 1];
  private final Hash[][] lastFour = new Hash[SENDERS + 1][4];

  @TempDir private Path directory;

  @Test
  void aClientIsServedAtAValidatorAnObserverAndASentry() throws IOException {
    LiveNetwork network =
        LiveNetwork.found(
            directory,
            4,
            keys.stream().map(KeyPair::publicKey).toList(),
            Terminal.words(
                "--block-interval-ms 4000 --min-block-interval-ms 2000 --max-block-bytes 65536"));
    LiveMember validator = network.members().getFirst();
    LiveMember hidden = network.members().getLast();
    LiveMember observer = observer(network, "observer");
    LiveMember sentry = observer(network, "sentry");
    set(sentry, "guarded-peers = [\"" + hidden.nodeKeys().publicKey().hex() + "\"]");
    set(hidden, "peers = []");
    String address = sentry.nodeKeys().publicKey().hex() + "@127.0.0.1:" + sentry.p2pPort();
    set(hidden, "sentries = [\"" + address + "\"]");
    network.members().forEach(network::start);
    List.of(observer, sentry).forEach(network::start);
    await(() -> height(observer) > 2 && height(sentry) > 2);
    ChainId alpha = network.pair().chain(ChainKind.ALPHA);

    for (LiveMember node : List.of(validator, observer, sentry)) {
      // An observer does not hold the transfers that entered elsewhere.
      await(
          () ->
              Stream.of(lastFour)
                  .flatMap(Stream::of)
                  .allMatch(id -> id == null || isIncluded(node, id)));
      refill(node, alpha);
      long accepted = height(node);
      Hash payment = pay(node, alpha, SENDERS);
      while (!isIncluded(node, payment)) {
        long height = height(node);
        assertThat(height).as(node.name()).isLessThan(accepted + BOUND);
        refill(node, alpha);
        await(() -> height(node) > height);
      }
    }
  }

  private LiveMember observer(LiveNetwork network, String name) throws IOException {
    LiveMember node = network.newcomer(name, List.of("--observer"));
    HomeSetup.QUIET.importGenesis(directory.resolve("genesis"), node.home());
    set(node, "peers = [\"127.0.0.1:" + network.members().getFirst().p2pPort() + "\"]");
    return node;
  }

  private void refill(LiveMember node, ChainId chain) {
    for (int sender = 0; sender < SENDERS; sender++) {
      while (sequences[sender] < 4
          || isIncluded(node, lastFour[sender][(int) (sequences[sender] % 4)])) {
        pay(node, chain, sender);
      }
    }
  }

  private Hash pay(LiveMember node, ChainId chain, int sender) {
    KeyPair key = keys.get(sender);
    var memo = Bytes.of(new byte[TransferPublic.MAX_MEMO_BYTES]);
    var transfer = new TransferPublic(keys.getFirst().publicKey(), 1, memo);
    SignedTransaction signed =
        SignedTransaction.sign(
            new Transaction(chain, key.publicKey(), sequences[sender], transfer), key);
    node.node()
        .post("/network/transaction/broadcast", "application/octet-stream", signed.canonical());
    lastFour[sender][(int) (sequences[sender]++ % 4)] = signed.id();
    return signed.id();
  }

  private static boolean isIncluded(LiveMember node, Hash id) {
    return node.ask("/network/alpha/transaction/" + id.hex())
        .filter(answer -> answer.path("status").asString().equals("included"))
        .isPresent();
  }

  private static long height(LiveMember node) {
    return node.height(ChainKind.ALPHA);
  }

  private static void set(LiveMember node, String setting) throws IOException {
    Files.writeString(
        node.home().resolve("config/adn.conf"), "\nadn.p2p." + setting, StandardOpenOption.APPEND);
  }

  private static void await(BooleanSupplier done) {
    assertThat(Waiting.until(Duration.ofMinutes(2), done::getAsBoolean)).isTrue();
  }
}
