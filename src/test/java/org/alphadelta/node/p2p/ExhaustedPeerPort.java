package org.alphadelta.node.p2p;

import static org.alphadelta.FewDescriptorsProcess.say;
import static org.alphadelta.FewDescriptorsProcess.takeAll;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.alphadelta.core.log.LogAppender;
import org.alphadelta.core.log.LogCode;
import org.alphadelta.node.p2p.mesh.Peers;

/**
 * A process with a peer port. It uses up all file descriptors when it reads a byte from standard
 * input, and releases them at the next byte.
 */
final class ExhaustedPeerPort {
  private ExhaustedPeerPort() {}

  public static void main(String[] args) throws Exception {
    loadClasses();
    try (ListeningNode node = new ListeningNode(Path.of(args[0]), ListeningNode.Patience.USUAL)) {
      // Log once, so that the logging classes are loaded while descriptors are available.
      LogCode.LIBRARY_OUTPUT.log("ready");
      LogAppender.flush();
      say("port " + node.port);
      System.in.read();
      List<InputStream> taken = takeAll();
      System.in.read();
      for (InputStream one : taken) {
        one.close();
      }
      say("free");
      System.in.read();
    }
  }

  /** Loads the classes that a connection may need, because class files cannot be opened later. */
  private static void loadClasses() throws Exception {
    Path classes = Path.of(Peers.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    if (!Files.isDirectory(classes)) {
      return; // a jar stays open
    }
    for (String folder : List.of("node/p2p", "core", "protocol/wire")) {
      try (Stream<Path> files = Files.walk(classes.resolve("org/alphadelta").resolve(folder))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
          String name = classes.relativize(file).toString().replace(".class", "").replace('/', '.');
          Class.forName(name, false, Peers.class.getClassLoader());
        }
      }
    }
  }
}
