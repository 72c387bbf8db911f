package org.alphadelta.chaos.engine;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Runs independent simulations on all cores. */
public final class Parallel {
  private Parallel() {}

  /** Runs the task for each index below {@code count} and returns the results in index order. */
  public static <T> List<T> map(int count, IntFunction<T> task) {
    try (ExecutorService pool =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      List<CompletableFuture<T>> runs =
          IntStream.range(0, count)
              .mapToObj(i -> CompletableFuture.supplyAsync(() -> task.apply(i), pool))
              .toList();
      return runs.stream().map(CompletableFuture::join).toList();
    }
  }
}
