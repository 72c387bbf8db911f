import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.openapitools.client.ApiException;
import org.openapitools.client.api.DefaultApi;
import org.openapitools.client.model.Problem;

/**
 * Drives a generated Java client. GeneratedClient.java describes the lines that it reads and
 * writes. Each of the generator's HTTP libraries has its own {@code Library}.
 */
final class Driver {
  public static void main(String[] arguments) {
    DefaultApi api = new DefaultApi(Library.client(arguments[0], arguments[1]));
    PrintStream out = new PrintStream(System.out, true, UTF_8);
    Scanner in = new Scanner(System.in, UTF_8);
    while (in.hasNextLine()) {
      JsonObject answer = new JsonObject();
      try {
        Object value = run(api, JsonParser.parseString(in.nextLine()).getAsJsonObject());
        answer.add("value", JsonParser.parseString(Library.write(value)));
      } catch (Exception e) {
        answer.addProperty("error", e + ", caused by " + e.getCause());
      }
      out.println(answer);
    }
  }

  private static Object run(DefaultApi api, JsonObject order) throws Exception {
    if (!order.has("operation")) {
      return model(order);
    }
    List<Object> arguments = new ArrayList<>();
    order.getAsJsonArray("path").forEach(value -> arguments.add(value.getAsString()));
    if (order.has("model")) {
      arguments.add(model(order));
    }
    for (JsonElement query : order.getAsJsonArray("query")) {
      JsonElement value = query.getAsJsonObject().get("value");
      arguments.add(value.isJsonNull() ? null : value.getAsString());
    }
    Class<?>[] types =
        arguments.stream().map(a -> a == null ? String.class : a.getClass()).toArray(Class[]::new);
    Method method = DefaultApi.class.getMethod(order.get("operation").getAsString(), types);
    try {
      return method.invoke(api, arguments.toArray());
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof ApiException refusal && refusal.getCode() >= 400) {
        return Library.read(refusal.getResponseBody(), Problem.class);
      }
      throw e;
    }
  }

  private static Object model(JsonObject order) throws Exception {
    String name = Problem.class.getPackageName() + "." + order.get("model").getAsString();
    return Library.read(order.get("json").getAsString(), Class.forName(name));
  }
}
