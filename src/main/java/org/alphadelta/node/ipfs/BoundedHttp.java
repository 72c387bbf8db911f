package org.alphadelta.node.ipfs;

import com.google.common.base.Throwables;
import java.io.ByteArrayOutputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.crypto.PemTls;

/**
 * Sends HTTP requests to untrusted servers. It follows no redirect, unpacks nothing, and keeps no
 * connection.
 *
 * @param timeout covers a whole exchange, from the name lookup to the last byte. The JDK's own
 *     request timeout ends with the headers, so it would not stop a body that drips.
 */
record BoundedHttp(Duration timeout, Optional<SSLContext> tls) {
  /** The variable that names a PEM file with more certificate authorities, as for OpenSSL. */
  private static final String AUTHORITIES = "SSL_CERT_FILE";

  sealed interface Outcome {}

  record Response(int status, HttpHeaders headers, Bytes body) implements Outcome {}

  record Failed(Fault fault) implements Outcome {}

  /** Returns a client for these servers. Fails with exit code 2 if SSL_CERT_FILE is unusable. */
  static BoundedHttp of(List<IpfsUrl> servers, Duration timeout, Map<String, String> environment) {
    return new BoundedHttp(
        timeout,
        Optional.ofNullable(environment.get(AUTHORITIES))
            .filter(file -> !file.isEmpty() && servers.stream().anyMatch(IpfsUrl::isHttps))
            .map(file -> PemTls.clientTrusting(new PemTls.Source(AUTHORITIES, Path.of(file)))));
  }

  /**
   * Sends a request and waits for the outcome. The connection is closed on return.
   *
   * @param maxBytes the size of the largest acceptable body
   * @param hasBody tests by the status whether to read the body; if not, it counts as empty
   */
  Outcome send(HttpRequest request, int maxBytes, IntPredicate hasBody)
      throws InterruptedException {
    HttpClient.Builder builder =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER);
    tls.ifPresent(builder::sslContext);
    HttpClient client = builder.build();
    CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    try {
      var unused =
          client
              .sendAsync(
                  request,
                  head ->
                      BodySubscribers.fromSubscriber(
                          new Body(head, maxBytes, hasBody.test(head.statusCode()), outcome)))
              .whenComplete(
                  (response, failure) -> {
                    if (failure != null) {
                      outcome.complete(classifyFailure(failure));
                    }
                  });
      return outcome.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException late) {
      return new Failed(Fault.TOO_SLOW);
    } catch (ExecutionException failure) {
      return classifyFailure(failure);
    } finally {
      client.shutdownNow();
    }
  }

  private static Failed classifyFailure(Throwable failure) {
    List<Throwable> causes = Throwables.getCausalChain(failure);
    if (causes.stream().anyMatch(SSLException.class::isInstance)) {
      return new Failed(Fault.TLS);
    }
    boolean isUnreachable = causes.stream().anyMatch(ConnectException.class::isInstance);
    return new Failed(isUnreachable ? Fault.UNREACHABLE : Fault.BROKEN);
  }

  /** Collects a body, and completes the outcome as soon as that is known. */
  private static final class Body implements Flow.Subscriber<List<ByteBuffer>> {
    private final HttpResponse.ResponseInfo head;
    private final int maxBytes;
    private final boolean isWanted;
    private final CompletableFuture<Outcome> outcome;
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();

    Body(
        HttpResponse.ResponseInfo head,
        int maxBytes,
        boolean isWanted,
        CompletableFuture<Outcome> outcome) {
      this.head = head;
      this.maxBytes = maxBytes;
      this.isWanted = isWanted;
      this.outcome = outcome;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      if (!isWanted) {
        onComplete();
      } else if (head.headers().firstValueAsLong("Content-Length").orElse(0) > maxBytes) {
        outcome.complete(new Failed(Fault.TOO_LARGE));
      } else {
        subscription.request(Long.MAX_VALUE);
      }
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
      for (ByteBuffer buffer : buffers) {
        if (buffer.remaining() > maxBytes - content.size()) {
          outcome.complete(new Failed(Fault.TOO_LARGE));
          return;
        }
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        content.writeBytes(bytes);
      }
    }

    @Override
    public void onError(Throwable failure) {
      outcome.complete(new Failed(Fault.BROKEN));
    }

    @Override
    public void onComplete() {
      outcome.complete(
          new Response(head.statusCode(), head.headers(), Bytes.of(content.toByteArray())));
    }
  }
}
