package org.alphadelta.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.alphadelta.protocol.wire.ListenAddress;
import org.junit.jupiter.api.Test;

class JoinRuleTest {
  private static final ListenAddress A = new ListenAddress("a", 1);
  private static final ListenAddress B = new ListenAddress("b", 1);
  private static final ListenAddress C = new ListenAddress("c", 1);

  private static JoinRule of(
      ListenAddress self, List<ListenAddress> running, ListenAddress... joined) {
    return new JoinRule(
        self,
        running.stream()
            .map(at -> new MachineDirectory.Listed(at, List.of(joined).contains(at)))
            .toList());
  }

  @Test
  void theLowestMachineThatRunsFoundsACluster() {
    assertThat(of(B, List.of(C, B)).seeds()).containsExactly(B, C);
    assertThat(of(C, List.of(C, B)).seeds()).containsExactly(B);
  }

  @Test
  void doesNotFoundASecondClusterOrFoundWithoutTheDatabase() {
    assertThat(of(A, List.of(A, B), B).seeds()).containsExactly(B);
    assertThat(of(A, List.of()).seeds()).isEmpty();
  }

  @Test
  void exactlyOneOfTwoClustersYields() {
    assertThat(of(A, List.of(A, B, C), A, B, C).mustDissolve(Set.of(A))).isTrue();
    assertThat(of(B, List.of(A, B, C), A, B, C).mustDissolve(Set.of(B, C))).isFalse();
    assertThat(of(A, List.of(A, B), A, B).mustDissolve(Set.of(A))).isFalse();
    assertThat(of(B, List.of(A, B), A, B).mustDissolve(Set.of(B))).isTrue();
  }
}
