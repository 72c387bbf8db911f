import tools.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.openapitools.client.ApiClient;

/** The Java client that uses the JDK's HTTP client and Jackson. */
final class Library {
  private static final ObjectMapper MAPPER = new ApiClient().getObjectMapper();

  static ApiClient client(String url, String token) {
    ApiClient client = new ApiClient();
    client.updateBaseUri(url);
    return client.setRequestInterceptor(r -> r.header("Authorization", "Bearer " + token));
  }

  static Object read(String json, Class<?> model) throws IOException {
    return MAPPER.readValue(json, model);
  }

  static String write(Object value) throws IOException {
    return MAPPER.writeValueAsString(value);
  }
}
