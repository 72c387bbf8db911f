package org.alphadelta.node.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.alphadelta.node.p2p.budget.CostOwner;
import org.alphadelta.node.p2p.budget.PeerMemory;
import org.alphadelta.node.runtime.CostAccount;
import org.alphadelta.protocol.wire.Destination;
import org.alphadelta.protocol.wire.FrameKind;
import org.alphadelta.protocol.wire.PeerClass;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds up the maxima of {@code docs/reference/memory.md}, against the heaps that we ship. */
class DefaultHeapTest {
  private static final Path BASE = Path.of(System.getProperty("adn.basedir", "."));
  private static final String HEAP = "-Xmx(\\d+)m";

  private static List<Integer> numbers(String file, String regex) throws IOException {
    return Pattern.compile(regex, Pattern.MULTILINE)
        .matcher(Files.readString(BASE.resolve(file)))
        .results()
        .map(found -> Integer.valueOf(found.group(1)))
        .toList();
  }

  /** One survivor space is always empty. */
  private static int heapMib() throws IOException {
    int ratio = numbers("conf/jvm.options", "^node .*:SurvivorRatio=(\\d+) ").getFirst();
    return defaultMib() - youngMib() / (ratio + 2);
  }

  private static int youngMib() throws IOException {
    return numbers("conf/jvm.options", "^node .*-Xmn(\\d+)m").getFirst();
  }

  private static int defaultMib() throws IOException {
    return numbers("conf/jvm.options", "^node .*" + HEAP).stream()
        .min(Integer::compare)
        .orElseThrow();
  }

  private static int percent() throws IOException {
    return numbers("conf/adn.conf", "memory-percent = (\\d+)").getFirst();
  }

  @Test
  void allMaximaFitAtTheSameTime() throws IOException {
    String page = "docs/reference/memory.md";
    List<Integer> rows = numbers(page, "^\\| [^*|][^|]*\\| (\\d+) \\|");
    List<Integer> sums = numbers(page, "^\\| \\*\\*sum\\*\\* \\| \\*\\*(\\d+)\\*\\*");
    int all = rows.stream().mapToInt(Integer::intValue).sum();

    assertThat(sums).hasSize(2);
    assertThat(sums.getFirst()).isEqualTo(heapMib() * percent() / 100);
    assertThat(sums.getFirst() + sums.getLast()).isEqualTo(all);
    assertThat(all).isLessThan(defaultMib() - youngMib());
  }

  @ParameterizedTest
  @EnumSource(names = {"MEMBER", "UNTRUSTED"})
  void theWorstFrameOfEveryKindHasRoom(PeerClass sender) throws IOException {
    PeerMemory.Holder holder =
        new HeapShare((long) heapMib() << 20, percent(), 64)
            .createBudget(() -> 0)
            .registerHolder(
                new CostOwner(sender, CostAccount.single(1)), PeerMemory.Kind.CONNECTION, () -> {});

    for (FrameKind kind : FrameKind.values()) {
      boolean ofConsensus = kind.isFor(Destination.CONSENSUS);
      if (sender == PeerClass.MEMBER || !ofConsensus) {
        assertThat(kind.memoryBytes(kind.maxBytes()))
            .as("%s", kind)
            .isLessThanOrEqualTo(holder.maxFrameBytes(ofConsensus));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "adn.service",
        "adn-archive.service",
        "kubernetes/single/statefulset.yaml",
        "kubernetes/clustered/statefulset.yaml"
      })
  void noDeploymentLowersTheHeap(String file) throws IOException {
    int least = defaultMib();
    assertThat(numbers("deploy/" + file, HEAP)).allMatch(mib -> mib >= least);
  }
}
