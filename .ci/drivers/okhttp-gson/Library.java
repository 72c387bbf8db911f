import org.openapitools.client.ApiClient;
import org.openapitools.client.JSON;

/** The generator's default Java client. */
final class Library {
  static ApiClient client(String url, String token) {
    return new ApiClient().setBasePath(url).addDefaultHeader("Authorization", "Bearer " + token);
  }

  static Object read(String json, Class<?> model) {
    return JSON.deserialize(json, model);
  }

  static String write(Object value) {
    return JSON.serialize(value);
  }
}
