package org.alphadelta.node.ipfs;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.Bytes;
import org.alphadelta.core.Cid;
import org.alphadelta.core.ExitCode;
import org.alphadelta.core.OperatorError;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores blocks on an IPFS node through Kubo's RPC API
 * (https://docs.ipfs.tech/reference/kubo/rpc/).
 *
 * <p>A failure is an {@link OperatorError}. The exit code is 5 if the API cannot be reached, and 3
 * if it refuses the request or computes another content id.
 */
public final class KuboClient {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_RESPONSE_BYTES = 64 * 1024;
  private static final int MAX_QUOTED_CHARACTERS = 200;

  /**
   * The hash is named because a node's setting Import.HashFunction changes the default. Kubo before
   * 0.40 takes a block above 1 MiB only with the last option.
   */
  private static final String OPTIONS =
      "cid-codec=raw&mhtype=sha2-256&pin=true&allow-big-block=true";

  private static final String ADDRESS_HINT =
      "Give --api the port of Addresses.API in Kubo's configuration, usually 5001.";

  private final IpfsUrl api;
  private final Optional<String> authorization;
  private final BoundedHttp http;

  /**
   * Creates a client, without connecting. Fails with exit code 2 if the secret is malformed.
   *
   * @param secret an AuthSecret as in Kubo's API.Authorizations: {@code bearer:TOKEN}, {@code
   *     basic:USER:PASSWORD}, {@code basic:BASE64}, or a token alone
   * @param environment the variables of the process
   */
  public KuboClient(IpfsUrl api, Optional<String> secret, Map<String, String> environment) {
    this.api = api;
    this.authorization = secret.map(KuboClient::authorization);
    this.http = BoundedHttp.of(List.of(api), TIMEOUT, environment);
  }

  /** Kubo 0.40.1 refuses a scheme in lower case, although its configuration spells it so. */
  private static String authorization(String secret) {
    String basic = secret.replaceFirst("^basic:", "");
    String header =
        basic.equals(secret)
            ? "Bearer " + secret.replaceFirst("^bearer:", "")
            : basic.contains(":") ? IpfsUrl.basicAuthorization(basic) : "Basic " + basic;
    if (!header.matches("[A-Za-z]+ [!-~][ -~]*")) {
      throw OperatorError.usage(
          "--api-secret-file: the first line must be bearer:TOKEN or basic:USER:PASSWORD.");
    }
    return header;
  }

  /** Stores and pins a file of at most 2 MiB as one raw block, and returns its content id. */
  public Cid put(Bytes content) throws InterruptedException {
    Cid cid = Cid.ofContent(content);
    // A server that refuses a large upload closes the connection, and its status is lost. A
    // request without a file learns that status first.
    post(cid, Bytes.EMPTY);
    // A file cannot contain its own hash, so the content id is a safe boundary.
    String head =
        "--"
            + cid
            + "\r\nContent-Disposition: form-data; name=\"data\"; filename=\"block\""
            + "\r\nContent-Type: application/octet-stream\r\n\r\n";
    BoundedHttp.Response response =
        post(
            cid, Bytes.join(List.of(Bytes.utf8(head), content, Bytes.utf8("\r\n--" + cid + "--"))));
    if (response.status() != 200) {
      throw OperatorError.no(
          lenientFormat(
              "The IPFS node at %s did not store %s (%s). See its log.",
              api, cid, findJsonField(response, "Message").orElse("status " + response.status())));
    }
    String stored = findJsonField(response, "Key").orElseThrow(this::wrongApiError);
    if (!stored.equals(cid.toString())) {
      throw OperatorError.no(
          lenientFormat(
              "The IPFS node at %s stored the file as %s instead of %s, so validators would not"
                  + " find it. Check that the node is Kubo, and that no proxy changes requests.",
              api, stored, cid));
    }
    return cid;
  }

  /** Posts a multipart body. Fails unless the response may be that of the command block/put. */
  private BoundedHttp.Response post(Cid boundary, Bytes body) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(api.resolve("/api/v0", "block/put", OPTIONS))
            .header("Content-Type", "multipart/form-data; boundary=" + boundary)
            .POST(BodyPublishers.ofByteArray(body.toArray()));
    authorization.ifPresent(value -> request.header("Authorization", value));
    return switch (http.send(
        request.build(), MAX_RESPONSE_BYTES, status -> status == 200 || status == 500)) {
      case BoundedHttp.Failed(Fault fault) -> throw unreachableError(fault);
      case BoundedHttp.Response response ->
          switch (response.status()) {
            case 401, 403 -> throw deniedError();
            case 301, 302, 303, 307, 308, 404, 405, 501 -> throw wrongApiError();
            default -> response;
          };
    };
  }

  private static Optional<String> findJsonField(BoundedHttp.Response response, String name) {
    try {
      return JsonMapper.shared()
          .readTree(response.body().utf8())
          .path(name)
          .stringValueOpt()
          .map(text -> Ascii.truncate(text, MAX_QUOTED_CHARACTERS, "..."));
    } catch (JacksonException notJson) {
      return Optional.empty();
    }
  }

  private OperatorError unreachableError(Fault fault) {
    return new OperatorError(
        ExitCode.UNREACHABLE,
        lenientFormat(
            "The IPFS node at %s %s. Check that 'ipfs daemon' runs. %s",
            api, fault.description(), ADDRESS_HINT));
  }

  private OperatorError wrongApiError() {
    return new OperatorError(
        ExitCode.UNREACHABLE,
        lenientFormat(
            "%s is not Kubo's RPC API. It may be the gateway, which cannot store files. %s",
            api, ADDRESS_HINT));
  }

  private OperatorError deniedError() {
    return OperatorError.no(
        lenientFormat(
            "The IPFS node at %s %s. Give --api-secret-file a file with an AuthSecret from its"
                + " API.Authorizations whose AllowedPaths cover /api/v0/block/put.",
            api, authorization.isPresent() ? "refused the secret" : "requires authorization"));
  }
}
