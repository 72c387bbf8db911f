package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolver.LookupPolicy;
import java.net.spi.InetAddressResolverProvider;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.alphadelta.harness.Waiting;
import org.junit.jupiter.api.Test;

class NameCacheTest {
  private static final InetAddress OLD = InetAddresses.forString("127.0.0.2");
  private static final InetAddress NEW = InetAddresses.forString("127.0.0.3");

  private final AtomicInteger lookups = new AtomicInteger();
  private final NameCache cache = new NameCache(new NameServer(), () -> this.nanos);
  private volatile CompletableFuture<List<InetAddress>> answer =
      CompletableFuture.completedFuture(List.of(OLD));
  private long nanos;

  private final class NameServer implements InetAddressResolver {
    @Override
    public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
        throws UnknownHostException {
      lookups.incrementAndGet();
      List<InetAddress> found = answer.join();
      if (found.isEmpty()) {
        throw new UnknownHostException(host);
      }
      return found.stream();
    }

    @Override
    public String lookupByAddress(byte[] address) throws UnknownHostException {
      throw new UnknownHostException();
    }
  }

  private List<InetAddress> resolve(String name) throws UnknownHostException {
    return cache.lookupByName(name, LookupPolicy.of(LookupPolicy.IPV4)).toList();
  }

  private List<InetAddress> resolveLater() {
    nanos += NameCache.FRESH.toNanos();
    try {
      return resolve("a.test");
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void keepsTheLastAddressWhileTheServerFailsAndThenFollowsAMove() {
    resolveLater();
    answer = CompletableFuture.completedFuture(List.of());
    assertThat(resolveLater()).containsExactly(OLD);
    assertThatThrownBy(() -> resolve("new.test")).isInstanceOf(UnknownHostException.class);

    answer = CompletableFuture.completedFuture(List.of(NEW));

    assertThat(Waiting.until(Duration.ofMinutes(1), () -> resolveLater().contains(NEW))).isTrue();
  }

  @Test
  void waitsForNoServerThatHangsAndTakesItsLateAnswer() {
    resolveLater();
    answer = new CompletableFuture<>();
    for (int call = 0; call < 100; call++) {
      assertThat(resolveLater()).containsExactly(OLD);
    }
    assertThat(lookups).hasValueLessThanOrEqualTo(2);

    answer.complete(List.of(NEW));

    assertThat(Waiting.until(Duration.ofMinutes(1), () -> resolveLater().contains(NEW))).isTrue();
  }

  @Test
  void gossipedNamesTakeLimitedRoomAndDisplaceNoNameInUse() throws UnknownHostException {
    answer = CompletableFuture.completedFuture(Collections.nCopies(4_000, OLD));
    for (int name = 0; name < 2 * NameCache.MAX_NAMES; name++) {
      assertThat(resolve(name + ".test")).hasSize(NameCache.MAX_ADDRESSES);
      resolve("etcd.test");
    }
    answer = CompletableFuture.completedFuture(List.of());

    assertThat(resolve("etcd.test")).isNotEmpty();
    assertThatThrownBy(() -> resolve("0.test")).isInstanceOf(UnknownHostException.class);
  }

  @Test
  void theJdkFindsIt() {
    assertThat(ServiceLoader.load(InetAddressResolverProvider.class).findFirst())
        .containsInstanceOf(NameCache.Provider.class);
  }
}
