package org.alphadelta.node.p2p;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.net.spi.InetAddressResolver;
import java.net.spi.InetAddressResolverProvider;
import java.security.Security;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.alphadelta.core.MonotonicClock;

/**
 * Resolves the names of the whole process, and keeps a name's last addresses while the name server
 * fails or hangs. Signing thus needs no name server, and a name that moves is still followed.
 *
 * <p>The JDK's {@code networkaddress.cache.stale.ttl} would keep them too. But a caller would then
 * wait for each look-up that hangs, and the names that peers gossip could fill the heap.
 *
 * <p>Thread-safe.
 */
public final class NameCache implements InetAddressResolver {
  /** The least recently used name is forgotten. */
  static final int MAX_NAMES = 1_024;

  static final int MAX_ADDRESSES = 32;

  /** The client of etcd asks at each call, so the name server is spared for this long. */
  static final Duration FRESH = Duration.ofSeconds(1);

  /**
   * How long after the start of a look-up a caller waits for it, if the name has resolved before.
   */
  private static final Duration PATIENCE = Duration.ofMillis(50);

  /** The JDK finds this class through {@code META-INF/services}. */
  public static final class Provider extends InetAddressResolverProvider {
    @Override
    public InetAddressResolver get(Configuration configuration) {
      return new NameCache(configuration.builtinResolver(), MonotonicClock.system());
    }

    @Override
    public String name() {
      return "adn";
    }
  }

  private record Question(String host, int characteristics) {}

  private final InetAddressResolver system;
  private final MonotonicClock clock;
  private final Cache<Question, Answer> answers =
      CacheBuilder.newBuilder().concurrencyLevel(1).maximumSize(MAX_NAMES).build();

  NameCache(InetAddressResolver system, MonotonicClock clock) {
    this.system = system;
    this.clock = clock;
  }

  /**
   * Turns off the JVM's own caches of answers (30 s) and of failures (10 s), which would hide a
   * name's move. It has an effect only before the process's first look-up.
   */
  public static void replaceJvmCache() {
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    if (System.getProperty("jdk.net.hosts.file") == null) {
      Security.setProperty("networkaddress.cache.ttl", "0");
    } else {
      // The JDK then uses no other resolver. A file neither hangs nor holds gossiped names.
      Security.setProperty("networkaddress.cache.ttl", String.valueOf(FRESH.toSeconds()));
      Security.setProperty("networkaddress.cache.stale.ttl", String.valueOf(Integer.MAX_VALUE));
    }
  }

  @Override
  public Stream<InetAddress> lookupByName(String host, LookupPolicy policy)
      throws UnknownHostException {
    Question question = new Question(host, policy.characteristics());
    Answer answer = answers.getIfPresent(question);
    if (answer != null) {
      return answer.refreshAndGet().stream();
    }
    List<InetAddress> first = askSystem(question);
    answers.put(question, new Answer(question, first));
    return first.stream();
  }

  @Override
  public String lookupByAddress(byte[] address) throws UnknownHostException {
    return system.lookupByAddress(address);
  }

  private List<InetAddress> askSystem(Question question) throws UnknownHostException {
    return system
        .lookupByName(question.host(), LookupPolicy.of(question.characteristics()))
        .limit(MAX_ADDRESSES)
        .toList();
  }

  /** The last addresses of a name. At most one look-up of it runs, on a thread of its own. */
  private final class Answer {
    private final Question question;
    private volatile List<InetAddress> addresses;
    private CountDownLatch lookup = new CountDownLatch(0);
    private long askedNanos = clock.nanos();

    Answer(Question question, List<InetAddress> addresses) {
      this.question = question;
      this.addresses = addresses;
    }

    /** The lock is held for no longer than every caller would wait anyway. */
    synchronized List<InetAddress> refreshAndGet() {
      if (lookup.getCount() == 0 && clock.nanos() - askedNanos >= FRESH.toNanos()) {
        CountDownLatch next = new CountDownLatch(1);
        Thread.ofPlatform().daemon().name("adn-lookup").start(() -> refresh(next));
        lookup = next;
        askedNanos = clock.nanos();
        var unused = Uninterruptibles.awaitUninterruptibly(next, PATIENCE);
      }
      return addresses;
    }

    private void refresh(CountDownLatch done) {
      try {
        addresses = askSystem(question);
      } catch (UnknownHostException failed) {
        // Java cannot tell a name that is gone from a server that is. TLS refuses a wrong host.
      } finally {
        done.countDown();
      }
    }
  }
}
