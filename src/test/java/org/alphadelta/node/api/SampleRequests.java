package org.alphadelta.node.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends the requests of {@code requests.txt} to a running node, and checks each response against
 * the OpenAPI schema of its route. A line of that file reads:
 *
 * <pre>{@code GET /v1/proposals/{proposal} status=404}</pre>
 *
 * <p>The caller supplies the placeholders in braces. The options are {@code status} (default: 200
 * for GET, 202 for POST), {@code body} (JSON) and {@code octets} (a binary body in hexadecimal).
 */
public final class SampleRequests {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{([a-z_]+)}");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final List<Example> examples;

  public record Example(String method, String target, Map<String, String> options) {
    static Example parse(String line) {
      String[] words = (line + " ").split(" ", 3);
      return new Example(words[0], words[1], parseOptions(words[2]));
    }

    boolean isAdmin() {
      return target.startsWith("/v1/admin/");
    }

    int status() {
      return Integer.parseInt(options.getOrDefault("status", method.equals("GET") ? "200" : "202"));
    }

    @Override
    public String toString() {
      return method + " " + target;
    }
  }

  private SampleRequests(List<Example> examples) {
    this.examples = List.copyOf(examples);
  }

  public static SampleRequests all() {
    try {
      return new SampleRequests(
          Resources.readLines(Resources.getResource(SampleRequests.class, "requests.txt"), UTF_8)
              .stream()
              .filter(line -> !line.startsWith("#"))
              .map(Example::parse)
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public List<Example> examples() {
    return examples;
  }

  public SampleRequests publicPort() {
    return only(example -> !example.isAdmin());
  }

  public SampleRequests adminPort() {
    return only(Example::isAdmin);
  }

  /** Returns only the GET examples. */
  public SampleRequests readOnly() {
    return only(example -> example.method().equals("GET"));
  }

  /** Returns the examples whose target is written exactly like this. */
  public SampleRequests at(String target) {
    return only(example -> example.target().equals(target));
  }

  /** Returns each successful example as a set of its own. */
  public List<SampleRequests> each() {
    return examples.stream()
        .filter(example -> example.status() < 300)
        .map(example -> new SampleRequests(List.of(example)))
        .toList();
  }

  /**
   * Sends every example and returns one line per mismatch or missing placeholder.
   *
   * @param token the admin token, for examples of the admin port
   */
  public List<String> differences(URI base, Optional<String> token, Map<String, String> values) {
    List<String> found = new ArrayList<>();
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (Example example : examples) {
        Set<String> open = placeholders(example);
        open.removeAll(values.keySet());
        if (open.isEmpty()) {
          compare(example, fetch(client, base, token, example, values), found);
        } else {
          found.add(example + ": no value for the placeholders " + open);
        }
      }
    }
    return found;
  }

  private static void compare(
      Example example, HttpResponse<Stream<String>> answer, List<String> found) {
    String body = body(answer);
    if (answer.statusCode() != example.status()) {
      found.add(example + ": status " + answer.statusCode() + ": " + body);
    } else {
      ApiSchemas.violations(answer, body)
          .forEach(violation -> found.add(example + ": " + violation));
    }
  }

  private static HttpResponse<Stream<String>> fetch(
      HttpClient client,
      URI base,
      Optional<String> token,
      Example example,
      Map<String, String> values) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(base.resolve(filled(example.target(), values))).timeout(TIMEOUT);
    token.ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
    Map<String, String> options = example.options();
    if (options.containsKey("body")) {
      request
          .header("Content-Type", "application/json")
          .POST(BodyPublishers.ofString(filled(options.get("body"), values)));
    } else if (options.containsKey("octets")) {
      byte[] octets = HexFormat.of().parseHex(filled(options.get("octets"), values));
      request
          .header("Content-Type", "application/octet-stream")
          .POST(BodyPublishers.ofByteArray(octets));
    } else {
      request.method(example.method(), BodyPublishers.noBody());
    }
    try {
      return client.send(request.build(), BodyHandlers.ofLines());
    } catch (IOException e) {
      throw new UncheckedIOException(example + " at " + base, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + example, e);
    }
  }

  /** Reads the body, but only the first lines of an event stream, which never ends. */
  private static String body(HttpResponse<Stream<String>> answer) {
    boolean isEndless = answer.headers().allValues("content-type").contains("text/event-stream");
    try (Stream<String> lines = answer.body()) {
      return lines.limit(isEndless ? 5 : Long.MAX_VALUE).collect(Collectors.joining("\n"));
    }
  }

  private SampleRequests only(Predicate<Example> wanted) {
    return new SampleRequests(examples.stream().filter(wanted).toList());
  }

  private static Map<String, String> parseOptions(String text) {
    Map<String, String> options = new TreeMap<>();
    for (String option : text.strip().split(" ", -1)) {
      int equals = option.indexOf('=');
      if (equals > 0) {
        options.put(option.substring(0, equals), option.substring(equals + 1));
      }
    }
    return options;
  }

  private static Set<String> placeholders(Example example) {
    String all =
        example.target()
            + example.options().getOrDefault("body", "")
            + example.options().getOrDefault("octets", "");
    return PLACEHOLDER.matcher(all).results().map(m -> m.group(1)).collect(Collectors.toSet());
  }

  static String filled(String template, Map<String, String> values) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(place -> Matcher.quoteReplacement(values.getOrDefault(place.group(1), "")));
  }
}
