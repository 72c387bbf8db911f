package org.alphadelta.actor.peer;

import static org.alphadelta.FewDescriptorsProcess.say;
import static org.alphadelta.FewDescriptorsProcess.takeAll;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * A process with a peer port. It uses up all file descriptors when it reads a byte from standard
 * input, and releases them at the next byte.
 */
final class FewDescriptors {
  private FewDescriptors() {}

  public static void main(String[] args) throws IOException {
    try (ListeningNode node =
        new ListeningNode(
            Path.of(args[0]), new HeapShare(150L << 20, 40, 64), ListeningNode.Patience.USUAL)) {
      // Log once, so that the logging classes are loaded while descriptors are available.
      LoggerFactory.getLogger(FewDescriptors.class).warn("ready");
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
}
