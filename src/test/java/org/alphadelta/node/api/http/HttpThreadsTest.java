package org.alphadelta.node.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.thread.ThreadPool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpThreadsTest {
  @ParameterizedTest
  @CsvSource({"21, false", "23, false", "24, true"})
  void usesVirtualThreadsOnlyWhereTheyAreNotPinned(String java, boolean isVirtual) {
    ThreadPool pool = HttpServer.createThreadPool(Runtime.Version.parse(java));
    LifeCycle.start(pool);
    Thread worker = CompletableFuture.supplyAsync(Thread::currentThread, pool).join();
    LifeCycle.stop(pool);

    assertThat(worker.isVirtual()).isEqualTo(isVirtual);
  }
}
