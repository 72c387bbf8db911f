package org.alphadelta.chaos.attack;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Labeled;
import org.alphadelta.core.OperatorError;
import org.alphadelta.core.Sha256;
import org.alphadelta.core.Signer;
import org.alphadelta.core.chain.Address;
import org.alphadelta.core.chain.ChainId;
import org.alphadelta.core.chain.ChainKind;
import org.alphadelta.core.crypto.KeyPair;
import org.alphadelta.harness.ChainProbe;
import org.alphadelta.harness.Waiting;
import org.alphadelta.harness.WireClient;
import org.alphadelta.node.api.routes.BatchBody;
import org.alphadelta.operator.client.NodeHttpClient;
import org.alphadelta.protocol.genesis.GenesisPair;
import org.alphadelta.protocol.ledger.transaction.Payload.TransferPublic;
import org.alphadelta.protocol.ledger.transaction.SignedTransaction;
import org.alphadelta.protocol.wire.PeerMessage.TransactionGossip;
import org.alphadelta.protocol.wire.Wanted;

/**
 * A validator that tries to leave transfers stuck at an observer. It gives each relay of the
 * observer a <em>rival</em> of each account's next transfer, which has the same sequence number.
 * The relay then refuses that transfer, its <em>twin</em>, when the observer passes it on.
 *
 * <p>It attacks Alpha from connections of its own. The methods block, and throw {@link IOException}
 * or {@code OperatorError} if a node does not answer. Only {@link #close} is thread-safe.
 */
public final class RivalSender implements AutoCloseable {
  public enum How implements Labeled {
    /** The rivals stay valid. */
    LASTING,
    /** Each rival expires before a proposer would take it, and the next one replaces it. */
    EXPIRING,
    /** Like {@link #EXPIRING}, but the queues are gossiped, and only their ends are submitted. */
    CLAIMING
  }

  /** A node's peer port and public port. */
  public record Target(InetSocketAddress p2p, URI rest) {}

  /** The observer, and all its peers. */
  public record Victims(List<Target> relays, Target observer) {}

  /** Five queues of the default length fill the default quota of remote clients. */
  public static final int ACCOUNTS = 5;

  public static final int DEFAULT_QUEUE = 500;

  /** A node tells these subnets apart only if it trusts this machine as a proxy. */
  private static final String ATTACKER_ADDRESS = "192.0.2.1";

  private static final String BYSTANDER_ADDRESS = "198.51.100.1";

  private static final long FUNDS = 1_000_000_000L;
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration RENEWAL = Duration.ofMillis(50);

  private final GenesisPair genesis;
  private final Signer validator;
  private final List<Target> relays;
  private final Target observer;
  private final How how;
  private final int queue;
  private final List<KeyPair> accounts;
  private final KeyPair bystander;
  private final List<ChainProbe> atRelays;
  private final ChainProbe atObserver;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<WireClient> links = new CopyOnWriteArrayList<>();

  /** The sequence number that each account's rivals block. */
  private final Map<KeyPair, Long> blocked =
      new ConcurrentSkipListMap<>(Comparator.comparing(KeyPair::publicKey));

  private volatile boolean isClosed;

  /** Creates an attacker that keeps {@code queue} transfers of each account at the observer. */
  public RivalSender(GenesisPair genesis, Signer validator, Victims victims, How how, int queue) {
    this.genesis = genesis;
    this.validator = validator;
    this.relays = List.copyOf(victims.relays());
    this.observer = victims.observer();
    this.how = how;
    this.queue = queue;
    this.accounts = IntStream.range(0, ACCOUNTS).mapToObj(i -> deriveKey("account " + i)).toList();
    this.bystander = deriveKey("bystander");
    ChainId alpha = genesis.id().chain(ChainKind.ALPHA);
    this.atRelays =
        relays.stream()
            .map(relay -> new ChainProbe(NodeHttpClient.at(relay.rest()), alpha))
            .toList();
    this.atObserver = new ChainProbe(NodeHttpClient.at(observer.rest()), alpha);
  }

  private KeyPair deriveKey(String name) {
    return KeyPair.ofSeed(Sha256.plain(validator.publicKey().bytes(), Bytes.utf8(name)).bytes());
  }

  /** Funds the accounts from the validator's own, and connects as that validator. Call it first. */
  public void fundAndConnect() throws IOException {
    long sequence = readNextSequence(validator);
    List<SignedTransaction> funding = new ArrayList<>();
    for (KeyPair account : Iterables.concat(accounts, List.of(bystander))) {
      funding.add(
          Forgeries.signTransaction(
              genesis, validator, sequence++, new TransferPublic(account.publicKey(), FUNDS)));
    }
    submitToObserver(funding);
    if (!Waiting.until(
        PATIENCE, () -> nodeReportsStatus(atObserver, funding.getLast(), "included"))) {
      throw new IOException("no block has funded the attacker's accounts");
    }
    for (Target relay : relays) {
      connect(relay);
    }
    if (how == How.CLAIMING) {
      connect(observer);
    }
    if (how != How.LASTING) {
      repeatInBackground(this::gossipExpiringRivalsAndSleep);
    }
  }

  private void connect(Target node) throws IOException {
    WireClient link =
        WireClient.dial(
            new Socket(),
            node.p2p(),
            new Wanted.Pair(genesis.id()),
            deriveKey("node"),
            Optional.of(validator));
    links.add(link);
    repeatInBackground(link::next); // answers the pings
  }

  private interface Step {
    void run() throws IOException, InterruptedException;
  }

  private void repeatInBackground(Step step) {
    Thread.ofPlatform()
        .daemon()
        .name("rival-sender")
        .start(
            () -> {
              try {
                while (!isClosed) {
                  step.run();
                }
              } catch (IOException | InterruptedException | OperatorError ended) {
                // The node has closed the connection, so no twin stays stuck.
              }
            });
  }

  /** The relay takes the first of each two that is still valid. */
  private void gossipExpiringRivalsAndSleep() throws IOException, InterruptedException {
    long height = atRelays.getFirst().height();
    List<SignedTransaction> rivals = new ArrayList<>();
    blocked.forEach(
        (account, sequence) -> {
          rivals.add(signConflictingTransfer(account, sequence, height + 1));
          rivals.add(signConflictingTransfer(account, sequence, height + 2));
        });
    gossipToRelays(rivals);
    Thread.sleep(RENEWAL);
  }

  /** Blocks each account's next transfer, and fills its queue at the observer. */
  public void sendConflictingTransfers() throws IOException {
    for (KeyPair account : accounts) {
      long first = atObserver.account(account.publicKey()).value().orElseThrow().nextSequence();
      blocked.put(account, first);
      if (how == How.LASTING) {
        gossipToRelays(List.of(signConflictingTransfer(account, first, 0)));
      }
    }
    // A sentry never shows a rival, because it passes it on to its validator unstored.
    Waiting.until(Duration.ofSeconds(1), this::doAllRelaysHoldRivals);
    for (KeyPair account : accounts) {
      fillObserverMempool(account, blocked.getOrDefault(account, 0L) + queue);
    }
  }

  private boolean doAllRelaysHoldRivals() {
    return blocked.entrySet().stream()
        .allMatch(
            one ->
                atRelays.stream()
                    .allMatch(relay -> readNextSequence(relay, one.getKey()) > one.getValue()));
  }

  /** Returns how many twins of the last strike the observer holds, and no relay has taken. */
  public long countAccountsStuckAtObserver() {
    return accounts.stream()
        .filter(blocked::containsKey)
        .map(account -> signTransfer(account, blocked.getOrDefault(account, 0L)))
        .filter(twin -> nodeReportsStatus(atObserver, twin, "pending"))
        .filter(
            twin -> atRelays.stream().noneMatch(relay -> nodeReportsStatus(relay, twin, "pending")))
        .count();
  }

  private void fillObserverMempool(KeyPair account, long end) throws IOException {
    List<SignedTransaction> missing =
        LongStream.range(readNextSequence(account), end)
            .mapToObj(i -> signTransfer(account, i))
            .toList();
    if (how == How.CLAIMING && !missing.isEmpty()) {
      gossip(links.getLast(), missing);
      Waiting.until(Duration.ofSeconds(1), () -> readNextSequence(account) >= end);
      submitToObserver(List.of(missing.getLast()));
    } else {
      submitToObserver(missing);
    }
  }

  /**
   * Pays once from an account that takes no part in the attack, as a remote client of the observer.
   *
   * @return the time until the observer has the block, or empty if it has refused the transfer, or
   *     has no such block after 30 s
   */
  public Optional<Duration> measureHonestPaymentLatency() throws IOException {
    long start = System.nanoTime();
    SignedTransaction payment = signTransfer(bystander, readNextSequence(bystander));
    return tryPost("broadcast", payment.canonical(), BYSTANDER_ADDRESS)
            && Waiting.until(PATIENCE, () -> nodeReportsStatus(atObserver, payment, "included"))
        ? Optional.of(Duration.ofNanos(System.nanoTime() - start))
        : Optional.empty();
  }

  private SignedTransaction signTransfer(KeyPair from, long sequence) {
    return Forgeries.signTransaction(
        genesis, from, sequence, new TransferPublic(validator.publicKey(), 1));
  }

  private SignedTransaction signConflictingTransfer(
      KeyPair from, long sequence, long lastValidHeight) {
    return Forgeries.signTransaction(
        genesis,
        from,
        sequence,
        new TransferPublic(
            validator.publicKey(),
            2,
            Bytes.EMPTY,
            Bytes.EMPTY,
            lastValidHeight,
            false,
            Long.MAX_VALUE));
  }

  private long readNextSequence(Signer account) {
    return readNextSequence(atObserver, account);
  }

  private static long readNextSequence(ChainProbe node, Signer account) {
    return node.node()
        .get(
            "/network/alpha/mempool/account/"
                + new Address(node.chain().network(), account.publicKey()))
        .path("next_sequence")
        .asLong(0);
  }

  private static boolean nodeReportsStatus(
      ChainProbe node, SignedTransaction signed, String status) {
    return node.node()
        .getIfFound("/network/alpha/transaction/" + signed.id().hex())
        .filter(answer -> answer.path("status").asString("").equals(status))
        .isPresent();
  }

  private void gossipToRelays(List<SignedTransaction> rivals) throws IOException {
    for (int i = 0; i < relays.size(); i++) {
      gossip(links.get(i), rivals);
    }
  }

  private static void gossip(WireClient link, List<SignedTransaction> transfers)
      throws IOException {
    for (TransactionGossip batch : TransactionGossip.batches(transfers)) {
      link.send(batch);
    }
  }

  private void submitToObserver(List<SignedTransaction> transfers) throws IOException {
    for (List<SignedTransaction> batch : Lists.partition(transfers, BatchBody.MAX_TRANSACTIONS)) {
      tryPost("batch", BatchBody.encode(batch), ATTACKER_ADDRESS);
    }
  }

  /** Returns whether the request succeeded. A forwarded one gets the quota of remote clients. */
  private boolean tryPost(String route, Bytes body, String from) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(observer.rest().resolve("/network/transaction/" + route))
            .timeout(PATIENCE)
            .header("Content-Type", "application/octet-stream")
            .header("X-Forwarded-For", from)
            .POST(HttpRequest.BodyPublishers.ofByteArray(body.toArray()))
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode() / 100 == 2;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    isClosed = true;
    links.forEach(WireClient::close);
    http.shutdownNow();
  }
}
