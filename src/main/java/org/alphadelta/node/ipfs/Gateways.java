package org.alphadelta.node.ipfs;

import static com.google.common.base.Strings.lenientFormat;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.protocol.genesis.GenesisParameters;

/**
 * Fetches parameter files as raw blocks from IPFS gateways
 * (https://specs.ipfs.tech/http-gateways/trustless-gateway/). A gateway can only waste time: at
 * most the timeout for each file.
 */
public final class Gateways {
  /** No gateway, which is the default. */
  public static final Gateways NONE = new Gateways(List.of(), Duration.ZERO, Map.of());

  private final List<IpfsUrl> urls;
  private final BoundedHttp http;

  /** The answer of one gateway. */
  private sealed interface Answer {}

  /** A file that matches its content id, and the gateway that sent it. */
  public record Fetched(IpfsUrl gateway, Cid cid, Bytes content) implements Answer {}

  /** A gateway did not supply a file. */
  public record Failure(IpfsUrl gateway, Cid cid, Fault fault) implements Answer {
    /** Returns one line without a full stop. It holds no credentials and no text of the gateway. */
    public String sentence() {
      return lenientFormat(
          "the IPFS gateway %s %s (parameter file %s)", gateway, fault.description(), cid);
    }
  }

  /**
   * Creates a client, without connecting. Fails with exit code 2 if a gateway uses https and {@code
   * SSL_CERT_FILE} names an unusable file.
   *
   * @param timeout the time that one gateway gets for one file
   * @param environment the variables of the process
   */
  public Gateways(List<IpfsUrl> urls, Duration timeout, Map<String, String> environment) {
    this.urls = urls.stream().distinct().toList();
    this.http = BoundedHttp.of(urls, timeout, environment);
  }

  public boolean isEmpty() {
    return urls.isEmpty();
  }

  /**
   * Asks each gateway once, in order, until one sends the file. Returns empty if none does. Blocks,
   * so an actor must not call it.
   *
   * @param failures receives each failure as it happens, on the caller's thread
   */
  public Optional<Fetched> fetch(Cid cid, Consumer<Failure> failures) throws InterruptedException {
    for (IpfsUrl gateway : urls) {
      switch (fetchFrom(gateway, cid)) {
        case Fetched fetched -> {
          return Optional.of(fetched);
        }
        case Failure failure -> failures.accept(failure);
      }
    }
    return Optional.empty();
  }

  private Answer fetchFrom(IpfsUrl gateway, Cid cid) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(gateway.resolve("/ipfs", cid.toString(), "format=raw"))
            .header("Accept", "application/vnd.ipld.raw")
            .header("Accept-Encoding", "identity");
    gateway.authorization().ifPresent(value -> request.header("Authorization", value));
    return switch (http.send(
        request.build(), GenesisParameters.MAX_FILE_BYTES, status -> status == 200)) {
      case BoundedHttp.Failed(Fault fault) -> new Failure(gateway, cid, fault);
      case BoundedHttp.Response response ->
          response.status() == 200 && cid.matches(response.body())
              ? new Fetched(gateway, cid, response.body())
              : new Failure(gateway, cid, classifyResponse(response));
    };
  }

  private static Fault classifyResponse(BoundedHttp.Response response) {
    if (response.status() != 200) {
      return Fault.ofStatus(response.status());
    }
    String encoding = response.headers().firstValue("Content-Encoding").orElse("identity");
    return encoding.equalsIgnoreCase("identity") ? Fault.WRONG_CONTENT : Fault.COMPRESSED;
  }
}
