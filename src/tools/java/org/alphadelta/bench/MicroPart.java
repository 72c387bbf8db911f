package org.alphadelta.bench;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.alphadelta.consensus.message.SignedVote;
import org.alphadelta.consensus.round.Driver;
import org.alphadelta.consensus.round.DriverInput;
import org.alphadelta.consensus.round.VoteKeeper;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.PublicKey;
import org.alphadelta.core.SignatureVerifier;
import org.alphadelta.crypto.Ed25519;
import org.alphadelta.ledger.Account;
import org.alphadelta.ledger.Block;
import org.alphadelta.ledger.BlockContext;
import org.alphadelta.ledger.ChainHead;
import org.alphadelta.ledger.Execution;
import org.alphadelta.ledger.ExecutionResult;
import org.alphadelta.ledger.SignedTransaction;
import org.alphadelta.ledger.pool.Share;
import org.alphadelta.ledger.pool.TransactionPool;
import org.alphadelta.store.leveldb.NativeLibrary;

/** The operations that {@code adn bench micro} times. */
enum MicroPart {
  DRIVER_STEP_4,
  VOTE_COUNTED_4,
  DRIVER_STEP_100,
  VOTE_COUNTED_100,
  SIGNATURE,
  POOL_CHECK,
  EXECUTION,
  ROOT,
  ENCODING,
  DECODING;

  private static final int TRANSFERS = 1_000;

  /**
   * The code that a microbenchmark times. One run of {@code call} performs the measured operation
   * {@code times} times.
   */
  record Work(int times, Supplier<?> call) {}

  /**
   * Valid transfers and the large chain state to which they apply. The microbenchmarks share one
   * instance, because building it takes a second.
   */
  private record Transfers(ChainHead head, BlockContext context, List<SignedTransaction> all) {
    private static final int ACCOUNTS = 100_000;
    private static final Transfers SHARED = build();

    private static Transfers build() {
      ChainHead head = ChainHead.genesis(BenchChain.origin(ACCOUNTS));
      return new Transfers(
          head,
          head.next(Optional.empty()),
          BenchChain.transfers(head, TRANSFERS, ACCOUNTS, new Random(1)));
    }

    Work poolCheck() {
      TransactionPool pool =
          new TransactionPool(TRANSFERS, head.state(), context, (dropped, reason) -> {});
      TransactionPool.Source source =
          new TransactionPool.Source("bench", true, new Share(Share.Kind.VALIDATOR, "bench"));
      return new Work(TRANSFERS, () -> pool.check(all, source));
    }

    ExecutionResult.Done execute() {
      if (Execution.execute(head.state(), context, all, BenchChain.TRUSTING)
          instanceof ExecutionResult.Done done) {
        return done;
      }
      throw new IllegalStateException("a benchmark transfer failed to execute");
    }

    Work root() {
      SortedMap<PublicKey, Account> changed = new TreeMap<>();
      all.forEach(one -> changed.put(one.transaction().sender(), new Account(1, 1)));
      return new Work(
          changed.size(), () -> head.state().with(changed, head.state().governance()).root());
    }

    Block block() {
      return BenchChain.block(head, all);
    }
  }

  Work prepare() {
    return switch (this) {
      case DRIVER_STEP_4 -> steps(new BenchHeight(4));
      case VOTE_COUNTED_4 -> votes(new BenchHeight(4));
      case DRIVER_STEP_100 -> steps(new BenchHeight(100));
      case VOTE_COUNTED_100 -> votes(new BenchHeight(100));
      case SIGNATURE -> signature();
      case POOL_CHECK -> Transfers.SHARED.poolCheck();
      case EXECUTION -> new Work(TRANSFERS, Transfers.SHARED::execute);
      case ROOT -> Transfers.SHARED.root();
      case ENCODING -> new Work(TRANSFERS, Transfers.SHARED.block()::canonical);
      case DECODING -> {
        Bytes bytes = Transfers.SHARED.block().canonical();
        yield new Work(TRANSFERS, () -> Block.CODEC.decode(bytes).orThrow());
      }
    };
  }

  private static Work steps(BenchHeight height) {
    List<DriverInput> inputs = height.inputs();
    return new Work(
        inputs.size(),
        () -> {
          Driver driver = height.driver();
          for (DriverInput input : inputs) {
            driver = driver.step(input).driver();
          }
          return driver;
        });
  }

  private static Work votes(BenchHeight height) {
    List<SignedVote> votes = height.prevotes();
    return new Work(
        votes.size(),
        () -> {
          VoteKeeper keeper = VoteKeeper.of(height.committee());
          for (SignedVote vote : votes) {
            keeper = keeper.add(vote, Optional.of(0)).keeper();
          }
          return keeper;
        });
  }

  private static Work signature() {
    SignedTransaction signed =
        new Senders(ChainHead.genesis(BenchChain.origin(1)).chain(), Senders.accounts(1), 1)
            .next(FloorBench.TRANSACTION_BYTES)
            .orElseThrow()
            .signed();
    NativeLibrary.unpack(Ed25519::loadNative);
    SignatureVerifier verifier = Ed25519.verifier();
    PublicKey sender = signed.transaction().sender();
    Bytes message = signed.transaction().signingBytes();
    return new Work(1, () -> verifier.verify(sender, message, signed.signature()));
  }
}
