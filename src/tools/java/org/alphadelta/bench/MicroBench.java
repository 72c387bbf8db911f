package org.alphadelta.bench;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.alphadelta.consensus.Driver;
import org.alphadelta.consensus.DriverInput;
import org.alphadelta.consensus.SignedVote;
import org.alphadelta.consensus.VoteKeeper;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.crypto.KeyPair;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Execution;
import org.alphadelta.ledger.ExecutionResult;
import org.alphadelta.ledger.Payload;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.Transaction;
import org.alphadelta.ledger.TransactionPool;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code adn bench micro}: what the parts of agreement and of a block cost, without a network. */
@Command(
    name = "micro",
    description = {
      "Measures single parts in this process, in nanoseconds: a step of the driver and one counted",
      "vote with 4 and with 100 validators; a transfer's signature, its check by the mempool, its",
      "execution, its share of the new state root, and its bytes written and read in a block."
    },
    mixinStandardHelpOptions = true)
final class MicroBench extends Benchmark {
  private static final List<Integer> COMMITTEES = List.of(4, 100);
  private static final int ACCOUNTS = 100_000;
  private static final int TRANSFERS = 1_000;
  private static final int MOST_MILLIS = 60_000;

  @Option(
      names = "--millis",
      description =
          "How long to measure each part, after a warm-up of the same length (default:"
              + " ${DEFAULT-VALUE}).")
  private int millis = 2_000;

  @Override
  Optional<String> mistake() {
    return outside("--millis", List.of(millis), 1, MOST_MILLIS);
  }

  @Override
  ObjectNode measure() {

    ObjectNode json = new JsonMapper().createObjectNode();
    Stopwatch watch = new Stopwatch(millis);
    for (int size : COMMITTEES) {
      agreement(watch, new BenchHeight(size), json);
    }
    signature(watch, json);
    block(watch, json);
    return json;
  }

  private static void agreement(Stopwatch watch, BenchHeight height, ObjectNode json) {
    List<DriverInput> inputs = height.inputs();
    json.set(
        "driver_step_" + height.validators(),
        watch.time(
            inputs.size(),
            () -> {
              Driver driver = height.driver();
              for (DriverInput input : inputs) {
                driver = driver.step(input).driver();
              }
              return driver;
            }));
    List<SignedVote> votes = height.prevotes();
    json.set(
        "vote_counted_" + height.validators(),
        watch.time(
            votes.size(),
            () -> {
              VoteKeeper keeper = VoteKeeper.of(height.committee());
              for (SignedVote vote : votes) {
                keeper = keeper.add(vote, Optional.of(0)).keeper();
              }
              return keeper;
            }));
  }

  private static void signature(Stopwatch watch, ObjectNode json) {
    KeyPair sender = KeyPair.ofSeed(Bytes.of(new byte[KeyPair.SEED_LENGTH]));
    ChainHead head = ChainHead.genesis(BenchChain.origin(1));
    Payload payment = new Payload.TransferPublic(BenchChain.key(0), 1);
    SignedTransaction signed =
        SignedTransaction.sign(
            new Transaction(head.chain(), sender.publicKey(), 0, payment), sender);
    SignatureVerifier verifier = Ed25519.verifier();
    json.set("signature", watch.time(1, () -> signed.verify(verifier)));
  }

  private static void block(Stopwatch watch, ObjectNode json) {
    ChainHead head = ChainHead.genesis(BenchChain.origin(ACCOUNTS));
    BlockContext context = head.next(Optional.empty());
    List<SignedTransaction> transfers =
        BenchChain.transfers(head, TRANSFERS, ACCOUNTS, new Random(1));
    TransactionPool pool = new TransactionPool(TRANSFERS, head.state(), context);
    TransactionPool.Source source = new TransactionPool.Source("bench", true);
    json.set("pool_check", watch.time(TRANSFERS, () -> pool.check(transfers, source)));
    json.set("execution", watch.time(TRANSFERS, () -> execute(head, context, transfers)));
    SortedMap<PublicKey, Account> changed = new TreeMap<>();
    transfers.forEach(one -> changed.put(one.transaction().sender(), new Account(1, 1)));
    json.set(
        "root",
        watch.time(
            changed.size(), () -> head.state().with(changed, head.state().governance()).root()));
    Block block = BenchChain.block(head, transfers);
    Bytes bytes = block.canonical();
    json.set("encoding", watch.time(TRANSFERS, block::canonical));
    json.set("decoding", watch.time(TRANSFERS, () -> Block.CODEC.decode(bytes).orThrow()));
  }

  private static ExecutionResult.Done execute(
      ChainHead head, BlockContext context, List<SignedTransaction> transfers) {
    if (Execution.execute(head.state(), context, transfers, BenchChain.TRUSTING)
        instanceof ExecutionResult.Done done) {
      return done;
    }
    throw new IllegalStateException("a transfer that does not apply");
  }
}
