package org.alphadelta.node.api.http;

import static org.alphadelta.FewDescriptorsProcess.say;
import static org.alphadelta.FewDescriptorsProcess.takeAll;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;

/**
 * A process with an HTTP port. It uses up all remaining file descriptors when it reads a byte from
 * stdin.
 */
public final class ExhaustedHttpPort {
  private ExhaustedHttpPort() {}

  public static void main(String[] args) throws IOException {
    HttpServer server =
        HttpServer.listen(
                "127.0.0.1",
                0,
                new HttpGateway(
                    new RouteTable(
                        List.of(HttpOperation.get("/livez", "", call -> Answer.ok(Map.of())))),
                    authorization -> Optional.empty()),
                new ConnectionEviction(20, 20))
            .serve();
    // Load the logging classes now. Loading from a class directory needs a file descriptor.
    LogCode.LIBRARY_OUTPUT.log("ready");
    LogAppender.flush();
    say("port " + server.port());
    System.in.read();
    // Wait until no connection is left whose descriptor the port could reuse.
    await().until(() -> server.countConnections() == 0);
    List<InputStream> taken = takeAll();
    System.in.read();
    say("had " + taken.size());
  }
}
